/**
 * Reads the lag and state of queued indices for the gates. This runs in {@code evenkeel run}, so it works even if no
 * writer is running.
 */
@NullMarked
package io.evenkeel.writer.lag;

import org.jspecify.annotations.NullMarked;
