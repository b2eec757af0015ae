/** Stores and reads the dead letters of queued writes. */
@NullMarked
package io.evenkeel.writer.rejected;

import org.jspecify.annotations.NullMarked;
