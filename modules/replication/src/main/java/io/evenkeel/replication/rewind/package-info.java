/** Makes a cluster that has taken writes a copy again, and recovers the writes that this undoes. */
@NullMarked
package io.evenkeel.replication.rewind;

import org.jspecify.annotations.NullMarked;
