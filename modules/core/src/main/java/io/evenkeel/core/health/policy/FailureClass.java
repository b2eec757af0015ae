package io.evenkeel.core.health.policy;

/**
 * How a policy treats one kind of failure.
 *
 * @param threshold how many of them make the vote of a vantage DOWN
 * @param mayFollow the strongest action that may follow
 */
public record FailureClass(Threshold threshold, Consequence mayFollow) {}
