package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Activity;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import io.evenkeel.core.time.Gaps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The reports that a writer stores in the passive cluster of a service with replicated indices. */
final class SimulatedWriter {
    private record Report(State state, ReplicatedData data) {}

    private final World world;
    private final ServiceId service;
    private final ServiceData data;
    /** A cluster keeps its last report, also while it has the traffic. */
    private final Map<Cluster, Report> reports = new HashMap<>();
    private Instant polledAt = Instant.EPOCH;
    private final List<Gaps.Gap> pauses = new ArrayList<>();

    SimulatedWriter(World world, ServiceId service, ServiceData data) {
        this.world = world;
        this.service = service;
        this.data = data;
    }

    /** Call it after each step of the data. */
    void report() {
        if (data.copierDead().isNow() || !data.passive().works()) {
            return;
        }
        var now = world.timeline().instant();
        var copy = data.copy(data.passive());
        var caughtUpAt = Instant.ofEpochMilli(copy.caughtUpAt());
        var lags = new ArrayList<>(
                List.of(Lag.completeAsOf(Policies.INDEX, caughtUpAt).of(Policies.INDEX, Policies.INDEX, true)));
        var flawAt = Instant.ofEpochMilli(data.flawSince());
        var stalled = Lag.completeAsOf(Policies.INDEX, flawAt);
        if (data.active().works()) {
            polledAt = now;
        }
        switch (data.flaw()) {
            case LOST_SHARD -> lags.add(stalled.with(1, new Activity(null, pause(now), null)));
            case FAILED_READS ->
                lags.add(stalled.with(1, new Activity(flawAt, List.of(), new Gaps.Gap(flawAt, polledAt))));
            case UNUSED_REBUILD -> lags.add(stalled.of(Policies.INDEX, "rebuild", false));
            case NONE, STRAY_DOCUMENT, EMPTY_REFUSED_INDEX, CLOSED_INDEX -> pauses.clear();
        }
        reports.put(data.passive(), new Report(state(copy), new ReplicatedData(now, lags, flaws(copy), null)));
    }

    private List<Gaps.Gap> pause(Instant now) {
        if (data.active().works()) {
            var from = now.minusMillis(ServiceData.STEP);
            boolean continues = !pauses.isEmpty() && pauses.getLast().to().equals(from);
            pauses.add(new Gaps.Gap(continues ? pauses.removeLast().from() : from, now));
        }
        return pauses;
    }

    private State state(ServiceData.Copy copy) {
        if (copy.needsRewind()) {
            return State.REWINDING;
        }
        if (copy.isDamaged() || data.flaw() == ServiceData.Flaw.STRAY_DOCUMENT) {
            return State.WRITTEN;
        }
        return data.flaw() == ServiceData.Flaw.EMPTY_REFUSED_INDEX ? State.REFUSED : State.COPYING;
    }

    private List<Flaw> flaws(ServiceData.Copy copy) {
        if (copy.needsRewind()) {
            return List.of(new Flaw(Cause.NEEDS_REWIND, null));
        }
        return state(copy) == State.WRITTEN
                ? List.of(new Flaw(Cause.FOREIGN_WRITES, Policies.INDEX, copy.isDamaged() ? 500 : 0, 1_000))
                : List.of();
    }

    ReplicationReading read(Cluster cluster) {
        var now = world.timeline().instant();
        var report = reports.get(cluster);
        if (!cluster.works()) {
            return ReplicationReading.failed(service, cluster.id(), "no response", now);
        }
        if (report == null) {
            return new ReplicationReading(service, cluster.id(), List.of(), 0, null, now);
        }
        var problem = new ReplicationReading.Problem(report.state(), Policies.INDEX, "it is " + report.state());
        return new ReplicationReading(service, cluster.id(), List.of(problem), 0, report.data(), now);
    }
}
