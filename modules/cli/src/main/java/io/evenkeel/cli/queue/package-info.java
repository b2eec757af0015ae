/** The {@code evenkeel queue} commands, which concern only indices that are written through the queue. */
@NullMarked
package io.evenkeel.cli.queue;

import org.jspecify.annotations.NullMarked;
