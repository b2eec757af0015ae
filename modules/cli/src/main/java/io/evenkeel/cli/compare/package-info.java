/**
 * {@code evenkeel compare}. The command {@code queue repair} uses the same selection of indices and the same report.
 */
@NullMarked
package io.evenkeel.cli.compare;

import org.jspecify.annotations.NullMarked;
