/** The thresholds and times by which HEALTH judges nodes and clusters. */
@NullMarked
package io.evenkeel.core.health.policy;

import org.jspecify.annotations.NullMarked;
