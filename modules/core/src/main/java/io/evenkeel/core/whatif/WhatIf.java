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
 * Simulates what Evenkeel would decide if something were lost now. Generates the results that the remaining vantages
 * would report, and feeds them to the rules of HEALTH and their outputs to those of DECISION: each simulated second for
 * two minutes, then in steps of up to 5 s. Assumes no outcome for requests: they stay in flight. Works on a copy of the
 * state. For one use.
 */
public final class WhatIf {

    /** Agents read facts this often, or more often if the policy needs fresher ones. */
    private static final Duration FACTS_EVERY = Duration.ofSeconds(30);

    /** Simulates each second for this long, then only each {@link #STRIDE}. */
    private static final Duration EXACT = Duration.ofMinutes(2);
    private static final long STRIDE = 5;

    private final DecisionSnapshot present;
    private final AssumedLoss loss;
    private final Map<String, LostCluster> clusters = new TreeMap<>();
    /** Active clusters first: that is the worst order if both clusters of a service are lost. */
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
            var lost = new LostCluster(situation, loss, state.facts(id));
            clusters.put(id.value(), lost);
            if (loss.touches(situation)) {
                touched.put(id.value(), new WatchedCluster(lost, present.policies().of(id), interval.apply(id)));
                stride = Math.clamp(interval.apply(id).toSeconds(), 1, stride);
            }
        }
    }

    /**
     * @param interval probe interval of a cluster
     * @param horizon simulated time, in whole seconds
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

    /** Assumes that the lag of each queued index stays as it is. A reading that was outdated already stays so. */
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

    /** HEALTH itself is not lost: it keeps processing all partitions. */
    private void advanceHealth(Instant now, long since) {
        state.clusters()
                .values()
                .stream()
                .map(cluster -> state.watermarks().partition(cluster.cluster()))
                .distinct()
                .forEach(partition -> decide(new DecisionInput.HealthProgressed(new HealthProgress(partition, now)),
                        now, since));
    }

    private boolean canBeRead(LostCluster cluster) {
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
        for (var output : DecisionRules.apply(state, present.policies().decision(), input, now)) {
            if (output instanceof DecisionOutput.Decided(var decision)) {
                events.add(new Decided(Duration.ofSeconds(since), decision));
            }
        }
    }
}
