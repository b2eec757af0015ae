/**
 * The records that the DECISION application publishes: decisions with the results of their gates, and the states of
 * services.
 */
@NullMarked
package io.evenkeel.core.decision.event;

import org.jspecify.annotations.NullMarked;
