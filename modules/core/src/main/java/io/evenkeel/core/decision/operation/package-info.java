/** Operations in progress: what caused them, their step and its deadline. They are stored as JSON. */
@NullMarked
package io.evenkeel.core.decision.operation;

import org.jspecify.annotations.NullMarked;
