/** Typical inputs and outputs of the rules, for the tests of all modules. */
@NullMarked
package io.evenkeel.core.testing;

import org.jspecify.annotations.NullMarked;
