/**
 * Simulates a loss by running the rules of the HEALTH and DECISION applications ahead on a copy of the current state.
 * Start at {@link io.evenkeel.core.whatif.WhatIf}.
 */
@NullMarked
package io.evenkeel.core.whatif;

import org.jspecify.annotations.NullMarked;
