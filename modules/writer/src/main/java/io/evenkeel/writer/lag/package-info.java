/**
 * Reads the lag and state of queued indices for the gates. This runs in {@code evenkeel run}, so it works even if no
 * writer is running (decision 0063).
 */
@NullMarked
package io.evenkeel.writer.lag;

import org.jspecify.annotations.NullMarked;
