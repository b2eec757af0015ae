package io.evenkeel.core.operator;

/**
 * A value on the {@code overrides} topic: an override or its release. Its key is {@code kind/subject#id}, with the kind
 * in lower case.
 */
public sealed interface OverrideRecord permits OperatorOverride, OverrideRelease {

    String key();
}
