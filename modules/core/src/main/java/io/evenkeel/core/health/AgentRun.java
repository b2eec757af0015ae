package io.evenkeel.core.health;

import io.evenkeel.core.probe.ProbeSource;

/**
 * One run of an agent process. All its results share this.
 *
 * @param vantage name of the vantage, the unit that votes
 * @param zone the vantage's zone
 * @param agent the process, for people
 * @param bootId new at every start of the agent
 */
public record AgentRun(String vantage, String zone, String agent, String bootId) {

    static AgentRun of(ProbeSource source) {
        return new AgentRun(source.vantage(), source.zone(), source.agent(), source.bootId());
    }

    boolean sent(ProbeSource source) {
        return bootId.equals(source.bootId()) && agent.equals(source.agent());
    }

    ProbeSource source(long counter) {
        return new ProbeSource(vantage, zone, agent, bootId, counter);
    }
}
