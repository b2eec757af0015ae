/** Rebuilds the indices of a cluster from a snapshot and the topics: first a plan, then its steps. */
@NullMarked
package io.evenkeel.writer.restore;

import org.jspecify.annotations.NullMarked;
