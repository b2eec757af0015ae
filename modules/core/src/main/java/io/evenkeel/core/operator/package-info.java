/**
 * How operators control Evenkeel. An override ({@link io.evenkeel.core.operator.OperatorOverride}) lasts until it
 * expires or is released, and an operator command ({@link io.evenkeel.core.operator.OperatorCommand}) is applied once.
 * {@link io.evenkeel.core.operator.OverridesInForce} decides which overrides apply.
 */
@NullMarked
package io.evenkeel.core.operator;

import org.jspecify.annotations.NullMarked;
