/** Samples for the unit tests of this module and of its users. */
@NullMarked
package io.evenkeel.events.testing;

import org.jspecify.annotations.NullMarked;
