/**
 * Decides whether an index has all writes up to the offsets of its consumer group. A lag of 0 does not prove that: the
 * cluster may have lost its disks since.
 */
@NullMarked
package io.evenkeel.writer.checkpoint;

import org.jspecify.annotations.NullMarked;
