/**
 * Reads the facts that the gates of the DECISION application need about a cluster: members, shard copies, allocation,
 * disks and Auto Scaling groups. Start at {@link FactReader}.
 */
@NullMarked
package io.evenkeel.probe.facts;

import org.jspecify.annotations.NullMarked;
