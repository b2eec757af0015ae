/**
 * Operations in progress, with their cause, their current step and its deadline. These records are stored as JSON in
 * the state of the DECISION application.
 */
@NullMarked
package io.evenkeel.core.decision.operation;

import org.jspecify.annotations.NullMarked;
