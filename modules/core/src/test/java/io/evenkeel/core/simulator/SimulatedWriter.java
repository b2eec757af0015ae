package io.evenkeel.core.simulator;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.ServiceData;
import io.evenkeel.core.simulator.world.World;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The reports that a writer stores in the inactive cluster of a service with replicated indices. */
final class SimulatedWriter {
    private record Report(State state, Instant completeAsOf, ReplicatedData data) {}

    private final World world;
    private final ServiceId service;
    private final ServiceData data;
    /** A cluster keeps its last report, also while it has the traffic. */
    private final Map<Cluster, Report> reports = new HashMap<>();
    /** When the index with the flaw was last copied. */
    private Instant flawless = Instant.EPOCH;
    private final List<Gaps.Gap> pauses = new ArrayList<>();

    SimulatedWriter(World world, ServiceId service, ServiceData data) {
        this.world = world;
        this.service = service;
        this.data = data;
    }

    /** Call it after each step of the data. */
    void report() {
        if (data.copierDead().isNow() || !data.inactive().works()) {
            return;
        }
        var now = world.timeline().instant();
        var copy = data.copy(data.inactive());
        var caughtUpAt = Instant.ofEpochMilli(copy.caughtUpAt());
        var lags = new ArrayList<>(List.of(Lag.completeAsOf(Policies.INDEX, caughtUpAt)));
        if (data.flaw() == ServiceData.Flaw.NONE) {
            flawless = caughtUpAt;
        }
        if (data.flaw() == ServiceData.Flaw.LOST_SHARD) {
            lags.add(pause(now));
        } else {
            pauses.clear();
        }
        reports.put(data.inactive(),
                new Report(state(copy), flawless, new ReplicatedData(now, lags, flaws(copy), null)));
    }

    private Lag pause(Instant now) {
        if (data.active().works()) {
            var from = now.minusMillis(ServiceData.STEP);
            boolean continues = !pauses.isEmpty() && pauses.getLast().to().equals(from);
            pauses.add(new Gaps.Gap(continues ? pauses.removeLast().from() : from, now));
        }
        var lostAt = Instant.ofEpochMilli(data.flawSince());
        return new Lag(Policies.INDEX, lostAt, lostAt, pauses);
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
        return report == null
                ? new ReplicationReading(service, cluster.id(), State.COPYING, null, null, 0, 0, null, now)
                : new ReplicationReading(service, cluster.id(), report.state(),
                        Duration.between(report.completeAsOf(), now), null, 0, 0, report.data(), now);
    }
}
