/** Replays past records, to explain a state. */
@NullMarked
package io.evenkeel.topology.replay;

import org.jspecify.annotations.NullMarked;
