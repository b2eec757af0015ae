/** The commands {@code drill} and {@code report}. */
@NullMarked
package io.evenkeel.cli.drill;

import org.jspecify.annotations.NullMarked;
