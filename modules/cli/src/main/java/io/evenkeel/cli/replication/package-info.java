/** The commands for replicated indices: {@code replicate}, {@code rewind} and {@code rewind recover}. */
@NullMarked
package io.evenkeel.cli.replication;

import org.jspecify.annotations.NullMarked;
