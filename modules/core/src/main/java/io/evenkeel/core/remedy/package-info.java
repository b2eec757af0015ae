/** What a person can do next, and the command line for it. */
@NullMarked
package io.evenkeel.core.remedy;

import org.jspecify.annotations.NullMarked;
