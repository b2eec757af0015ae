/** What a drill publishes about itself. */
@NullMarked
package io.evenkeel.core.drill;

import org.jspecify.annotations.NullMarked;
