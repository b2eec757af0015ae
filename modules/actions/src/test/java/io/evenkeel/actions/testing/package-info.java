/** In-memory fakes for the ports of {@code actions}, for the tests of all modules. */
@NullMarked
package io.evenkeel.actions.testing;

import org.jspecify.annotations.NullMarked;
