/** Fakes for the unit tests of this module and of its users. */
@NullMarked
package io.evenkeel.admin.testing;

import org.jspecify.annotations.NullMarked;
