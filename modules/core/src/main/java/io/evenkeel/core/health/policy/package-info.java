/** The thresholds and durations that the HEALTH application uses to evaluate nodes and clusters. */
@NullMarked
package io.evenkeel.core.health.policy;

import org.jspecify.annotations.NullMarked;
