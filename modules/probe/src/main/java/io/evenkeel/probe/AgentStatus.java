package io.evenkeel.probe;

import io.evenkeel.probe.schedule.Lateness;

/**
 * Counters of an agent since its start, and its current state.
 *
 * @param targets nodes and clusters that it probes now
 * @param shares number of shares, of the 12 of its vantage, that it has now
 * @param probes finished probes
 * @param failures probes that found an unhealthy node or cluster
 * @param sent results that Kafka acknowledged
 * @param dropped results that were too old to send, or for which the queue was full
 * @param undelivered results that Kafka did not accept
 * @param skipped probes that were due and not made: the one before was still running, or the agent was stopped or
 *     failed
 * @param lateness how late probes started
 * @param idleConnections connections to nodes that wait for the next probe
 */
public record AgentStatus(String vantage, String agent, String bootId, int targets, int shares, long probes,
        long failures, long sent, long dropped, long undelivered, long skipped, Lateness lateness,
        int idleConnections) {}
