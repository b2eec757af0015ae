/** {@code evenkeel watch}: its options and its report. */
@NullMarked
package io.evenkeel.cli.watch;

import org.jspecify.annotations.NullMarked;
