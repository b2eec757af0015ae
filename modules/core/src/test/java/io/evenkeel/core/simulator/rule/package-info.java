/** The safety rules as invariants that are checked after each event of a simulation. */
@NullMarked
package io.evenkeel.core.simulator.rule;

import org.jspecify.annotations.NullMarked;
