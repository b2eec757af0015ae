/** The commands for queued writes: {@code writer} and {@code restore}. */
@NullMarked
package io.evenkeel.cli.writer;

import org.jspecify.annotations.NullMarked;
