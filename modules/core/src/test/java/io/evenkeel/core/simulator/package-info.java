/**
 * The deterministic simulator: runs the rules of core in worlds with random faults, in virtual time. Start with
 * {@link io.evenkeel.core.simulator.Simulation}. docs/understand/architecture.md lists what is simulated.
 */
@NullMarked
package io.evenkeel.core.simulator;

import org.jspecify.annotations.NullMarked;
