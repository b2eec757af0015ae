/** {@code evenkeel what-if}. */
@NullMarked
package io.evenkeel.cli.whatif;

import org.jspecify.annotations.NullMarked;
