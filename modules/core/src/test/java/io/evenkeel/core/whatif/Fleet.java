package io.evenkeel.core.whatif;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionRules;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.decision.policy.Placement;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of DECISION for a fleet, built from the transitions that HEALTH would publish. */
final class Fleet {

    static final ClusterId PRIMARY = new ClusterId("primary");
    static final ClusterId STANDBY = new ClusterId("standby");
    static final DecisionPolicy.Service SEARCH = new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, STANDBY);
    static final Duration INTERVAL = Duration.ofSeconds(30);

    private final List<Vantage> vantages;
    private DecisionPolicy policy = DecisionPolicy.defaults("r1", List.of(SEARCH))
            .withArmed(true)
            .with(SafetyPolicy.defaults().with(FactUse.OPTIONAL));
    private final DecisionState state = new DecisionState(_ -> 0);
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private long version = 1;

    Fleet(Vantage... vantages) {
        this.vantages = List.of(vantages);
    }

    /** Three zones, each with a vantage and with a master and a data node of each cluster. */
    static Fleet inThreeZones() {
        var fleet = new Fleet(new Vantage("va", "za"), new Vantage("vb", "zb"), new Vantage("vc", "zc"));
        return fleet.cluster(PRIMARY, "za", "zb", "zc")
                .cluster(STANDBY, "za", "zb", "zc")
                .later(600)
                .trafficChecked(List.of());
    }

    Fleet cluster(ClusterId id, String... zones) {
        for (int i = 0; i < zones.length; i++) {
            node(id, "m" + (i + 1), zones[i], NodeState.UP);
            node(id, "d" + (i + 1), zones[i], NodeState.UP);
        }
        vantages.forEach(vantage -> vantage(id, vantage.name(), VantageState.VOTING));
        return is(id, ClusterState.HEALTHY);
    }

    Fleet trafficChecked(List<String> problems) {
        return apply(new DecisionInput.TrafficChecked(
                new TrafficCheck(SEARCH.id(), Duration.ZERO, "primary", "primary", true, problems, List.of())));
    }

    Fleet with(Placement placement, @Nullable MetricPolicy metric) {
        var service = new DecisionPolicy.Service(SEARCH.id(), PRIMARY, STANDBY, null, placement, metric);
        policy = DecisionPolicy.defaults("r1", List.of(service)).withArmed(policy.armed()).with(policy.safety());
        return this;
    }

    /** Gives the service a queued index, of which the standby lacks the writes of this time. */
    Fleet queued(Duration lag) {
        var service = SEARCH.with(List.of(new WriteQueue("products", Duration.ofSeconds(30))));
        policy = DecisionPolicy.defaults("r1", List.of(service)).withArmed(true).with(policy.safety());
        return apply(new DecisionInput.QueueRead(new QueueReading(SEARCH.id(), STANDBY, "products", Duration.ZERO,
                new QueueReading.Backlog(7, now.minus(lag), 0), false, null, null)));
    }

    Fleet services(List<DecisionPolicy.Service> services) {
        policy = DecisionPolicy.defaults("r1", services).withArmed(policy.armed()).with(policy.safety());
        return later(1);
    }

    Fleet dryRun() {
        policy = policy.withArmed(false);
        return this;
    }

    Fleet later(int seconds) {
        now = now.plusSeconds(seconds);
        return apply(new DecisionInput.HealthProgressed(new HealthProgress(0, now))).apply(new DecisionInput.Ticked());
    }

    Fleet node(ClusterId cluster, String name, String zone, NodeState to) {
        boolean master = name.startsWith("m");
        var target = new NodeTarget(new NodeId(cluster, name), "i-" + cluster + "-" + name, "http://127.0.0.1:9200",
                zone, List.of(master ? "master" : "data"), master ? null : "group", vantages,
                NodeTarget.Phase.EXPECTED);
        var cause = to == NodeState.DOWN
                ? new Cause(List.of(FailureReason.CONNECT_REFUSED), true, Consequence.REPLACE)
                : Cause.NONE;
        return apply(new DecisionInput.NodeChanged(new NodeTransition(target, NodeState.JOINING, to, now, version++, 0,
                now, cause, "told", List.of(), List.of(), "r1")));
    }

    Fleet is(ClusterId cluster, ClusterState to) {
        var votes = vantages.stream()
                .map(vantage -> new Vote(vantage.name(), vantage.zone(),
                        to == ClusterState.FAILED ? Vote.State.DOWN : Vote.State.UP, 3))
                .toList();
        return apply(new DecisionInput.ClusterChanged(new ClusterTransition(cluster, ClusterState.UNKNOWN, to, now,
                version++, 0, now, "told", Voters.of(3, 3), votes, List.of(), "r1")));
    }

    Fleet vantage(ClusterId cluster, String name, VantageState to) {
        var known = vantages.stream().filter(vantage -> vantage.name().equals(name)).findFirst().orElseThrow();
        return apply(new DecisionInput.VantageChanged(
                new VantageTransition(cluster, known, VantageState.JOINING, to, now, version++, 0, "told", "r1")));
    }

    Fleet hold(String subject) {
        return apply(new DecisionInput.OverrideSet(new OperatorOverride.Hold(
                new OperatorOverride.Terms("1", Subject.parse(subject), Author.verified("alex"), "upgrade", now,
                        new Expiry.At(now.plus(Duration.ofHours(4)))),
                false)));
    }

    /** The members that the elected master of the primary lists. */
    Fleet members(String... names) {
        var ages = new TreeMap<FactGroup, Duration>();
        ages.put(FactGroup.MEMBERSHIP, Duration.ZERO);
        var none = ClusterFacts.none(PRIMARY);
        return apply(new DecisionInput.FactsRead(
                new ClusterFacts(PRIMARY, "agent", ages, new Membership(new TreeSet<>(List.of(names)), new TreeSet<>()),
                        none.copies(), none.allocation(), none.shutdowns(), none.disks(), none.scalingGroups()),
                now));
    }

    /** The disks of the primary's data nodes. */
    Fleet disks(Map<String, NodeDisk> disks) {
        var ages = new TreeMap<FactGroup, Duration>();
        ages.put(FactGroup.DISKS, Duration.ZERO);
        var none = ClusterFacts.none(PRIMARY);
        return apply(new DecisionInput.FactsRead(new ClusterFacts(PRIMARY, "agent", ages, none.membership(),
                none.copies(), none.allocation(), none.shutdowns(), new TreeMap<>(disks), none.scalingGroups()), now));
    }

    private Fleet apply(DecisionInput input) {
        DecisionRules.apply(state, policy, input, now);
        return this;
    }

    DecisionState state() {
        return state;
    }

    DecisionPolicy policy() {
        return policy;
    }

    Instant now() {
        return now;
    }

    Timeline without(String subject) {
        return without(subject, Duration.ofMinutes(10));
    }

    Timeline without(String subject, Duration horizon) {
        var policies = new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(), policy);
        return WhatIf.of(new DecisionSnapshot(state, policies, now),
                AssumedLoss.of(Subject.parse(subject), state, policies.decision()), _ -> INTERVAL, horizon);
    }
}
