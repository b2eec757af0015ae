/** Times, as they appear in texts for people. */
@NullMarked
package io.evenkeel.core.text;

import org.jspecify.annotations.NullMarked;
