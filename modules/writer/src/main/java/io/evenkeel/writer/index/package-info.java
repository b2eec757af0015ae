/** Checks whether an index can safely take queued writes. */
@NullMarked
package io.evenkeel.writer.index;

import org.jspecify.annotations.NullMarked;
