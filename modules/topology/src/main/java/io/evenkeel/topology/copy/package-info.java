/**
 * Copies all inputs of the DECISION and ALERT applications into one partition, so that every process sees them in the
 * same order.
 */
@NullMarked
package io.evenkeel.topology.copy;

import org.jspecify.annotations.NullMarked;
