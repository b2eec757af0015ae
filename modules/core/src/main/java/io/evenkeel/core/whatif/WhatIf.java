package io.evenkeel.core.whatif;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionOutput;
import io.evenkeel.core.decision.DecisionRules;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.KnownFacts;
import io.evenkeel.core.health.HealthOutput;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.whatif.Timeline.Decided;
import io.evenkeel.core.whatif.Timeline.Event;
import io.evenkeel.core.whatif.Timeline.Moved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Simulates what Evenkeel would decide if a node, a cluster, a zone or a Region were lost now.
 *
 * <p>
 * The simulation generates the probe results that the remaining vantage points would report. It feeds them to the real
 * rules of the HEALTH application, and their outputs to the real rules of DECISION. It advances by one second for the
 * first two minutes, and then in steps of up to 5 s. Action requests get no outcome, so they stay in flight.
 *
 * <p>
 * Each simulation uses a new instance, and works on a copy of the state.
 */
public final class WhatIf {

    /** The interval at which the simulated agents read the facts of each cluster. */
    private static final Duration FACTS_EVERY = Duration.ofSeconds(30);

    /** The simulation advances by one second for this long, and afterward by up to {@link #STRIDE} seconds. */
    private static final Duration EXACT = Duration.ofMinutes(2);
    private static final long STRIDE = 5;

    private final DecisionSnapshot present;
    private final AssumedLoss loss;
    private final Map<String, ClusterLossModel> clusters = new TreeMap<>();
    /** The affected clusters, active ones first. That is the worst order if both clusters of a service are lost. */
    private final Map<String, WatchedCluster> touched = new LinkedHashMap<>();
    private final List<Event> events = new ArrayList<>();
    private final DecisionState state;
    private long stride = STRIDE;
    private long factsDue;

    private WhatIf(DecisionSnapshot present, AssumedLoss loss, Function<ClusterId, Duration> interval) {
        this.present = present;
        this.loss = loss;
        state = present.state().copy();
        var active = state.services().values().stream().map(service -> service.status().active()).toList();
        var order = state.clusters()
                .values()
                .stream()
                .sorted(Comparator.comparing(cluster -> !active.contains(cluster.cluster())))
                .toList();
        for (var situation : order) {
            var id = situation.cluster();
            var lost = new ClusterLossModel(situation, loss, state.facts(id));
            clusters.put(id.value(), lost);
            if (loss.touches(situation)) {
                touched.put(id.value(), new WatchedCluster(lost, present.policies().of(id), interval.apply(id)));
                stride = Math.clamp(interval.apply(id).toSeconds(), 1, stride);
            }
        }
    }

    /**
     * Runs a simulation.
     *
     * @param interval returns the probe interval of a cluster
     * @param horizon the period to simulate, in whole seconds
     */
    public static Timeline of(DecisionSnapshot present, AssumedLoss loss, Function<ClusterId, Duration> interval,
            Duration horizon) {
        return new WhatIf(present, loss, interval).run(horizon);
    }

    private Timeline run(Duration horizon) {
        var from = present.asOf().plusSeconds(1);
        var regions = RegionOutlook.of(present, loss);
        if (regions.losesPipeline()) {
            return new Timeline(loss, from, horizon, List.of(), regions.withoutPipeline());
        }
        touched.values().forEach(cluster -> cluster.warmUp(present.asOf()));
        for (long since = 0; since <= horizon.toSeconds(); since += since < EXACT.toSeconds() ? 1 : stride) {
            simulate(from.plusSeconds(since), since);
        }
        var summary = new TimelineSummary(loss, present.policies().decision(), from, events, state);
        return new Timeline(loss, from, horizon, events,
                summary.of(touched.keySet()).stream().map(outlook -> regions.correct(outlook, state)).toList());
    }

    private void simulate(Instant now, long since) {
        for (var cluster : touched.values()) {
            cluster.advance(now, since).forEach(output -> moved(output, now, since));
        }
        if (since == 1 || since >= factsDue) {
            factsDue = since + FACTS_EVERY.toSeconds();
            clusters.values()
                    .stream()
                    .filter(this::canBeRead)
                    .map(cluster -> cluster.factsAfterLoss(present.asOf().minus(KnownFacts.MAX_AGE)))
                    .filter(facts -> !facts.ages().isEmpty())
                    .forEach(facts -> decide(new DecisionInput.FactsRead(facts, now), now, since));
        }
        readQueues(now);
        advanceHealth(now, since);
        decide(new DecisionInput.Ticked(), now, since);
    }

    /** Assumes that the lag of each queued index stays as it is. A reading that was already outdated stays outdated. */
    private void readQueues(Instant now) {
        for (var service : present.policies().decision().services()) {
            for (var queue : service.queues()) {
                Stream.of(service.primary(), service.standby())
                        .flatMap(cluster -> present.state().comparisons().queue(cluster, queue.index()).stream())
                        .filter(known -> !known.isOutdated(queue, present.asOf()))
                        .forEach(known -> state.comparisons().add(known.repeatAt(now), now));
            }
        }
    }

    /**
     * Reports that the HEALTH application has evaluated all partitions up to now. HEALTH itself is assumed to survive
     * the loss.
     */
    private void advanceHealth(Instant now, long since) {
        state.clusters()
                .values()
                .stream()
                .map(cluster -> state.watermarks().partition(cluster.cluster()))
                .distinct()
                .forEach(partition -> decide(new DecisionInput.HealthProgressed(new HealthProgress(partition, now)),
                        now, since));
    }

    private boolean canBeRead(ClusterLossModel cluster) {
        var watched = touched.get(cluster.situation().cluster().value());
        return watched == null || watched.canBeRead();
    }

    private void moved(HealthOutput output, Instant now, long since) {
        var after = Duration.ofSeconds(since);
        switch (output) {
            case HealthOutput.NodeChanged(var moved) -> {
                events.add(new Moved(after, moved.node().toString(), moved.from().name(), moved.to().name(),
                        moved.reason()));
                decide(new DecisionInput.NodeChanged(moved), now, since);
            }
            case HealthOutput.ClusterChanged(var moved) -> {
                events.add(new Moved(after, moved.cluster().value(), moved.from().name(), moved.to().name(),
                        moved.reason()));
                decide(new DecisionInput.ClusterChanged(moved), now, since);
            }
            case HealthOutput.VantageChanged(var moved) -> {
                events.add(new Moved(after, moved.cluster() + "/vantage/" + moved.vantage().name(), moved.from().name(),
                        moved.to().name(), moved.reason()));
                decide(new DecisionInput.VantageChanged(moved), now, since);
            }
        }
    }

    private void decide(DecisionInput input, Instant now, long since) {
        for (var output : DecisionRules.simulate(state, present.policies().decision(), input, now)) {
            if (output instanceof DecisionOutput.Decided(var decision)) {
                events.add(new Decided(Duration.ofSeconds(since), decision));
            }
        }
    }
}
