/**
 * Lets only the active cluster run a lifecycle policy. {@link LifecycleSync} notes the policy of each index in the
 * target, and {@link LifecycleSwitch} acts on those notes when the traffic moves.
 */
@NullMarked
package io.evenkeel.replication.lifecycle;

import org.jspecify.annotations.NullMarked;
