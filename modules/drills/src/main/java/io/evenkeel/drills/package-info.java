/**
 * Drills: the checks before a fault, the fault and its undo, and the way back. Start at
 * {@link io.evenkeel.drills.DrillRunner}.
 */
@NullMarked
package io.evenkeel.drills;

import org.jspecify.annotations.NullMarked;
