package io.evenkeel.replication.service;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.SyncMeter;
import io.evenkeel.replication.cluster.Limits;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.Report;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the cluster that the traffic has left is rewound, and carries that out. It is used until replication can
 * follow in the new direction. For one thread.
 */
final class Reversal {
    private static final Duration REPORT_EVERY = Duration.ofSeconds(5);

    /** Stores a report while a long step is running. */
    @FunctionalInterface
    interface Reports {
        void store(Report report) throws ClusterException;
    }

    /** Why the plan needs an operator. Making it again would read all ids. */
    private record Doubt(State state, String problem) {}

    private final Supplier<RewindPermit> permit;
    /** What the old cluster had at the move; null unless a planned switch has verified that. */
    private final @Nullable ReplicatedData verified;
    private final Duration quiet;
    private final InstantSource clock;
    private final Reports reports;
    private @Nullable Map<String, Long> writes;
    private Deadline quietAt;
    private boolean wasWritten;
    private @Nullable Doubt doubt;
    /** What has happened to the old cluster since a verified switch; null until it is read. */
    private @Nullable List<Flaw> flaws;
    private List<String> flawsFoundIn = List.of();
    private Deadline nextReport = Deadline.after(Duration.ZERO);
    /** An attempt that follows a failed one is no progress, or a rewind that always fails would never page. */
    private boolean hasAttempted;
    /** How far the current step is; null if that is not known. The threads of the shards write it. */
    private volatile @Nullable SyncProgress progress;

    /** @param quiet for how long the old cluster must have got no write before it is rewound */
    Reversal(Supplier<RewindPermit> permit, @Nullable ReplicatedData verified, Duration quiet, InstantSource clock,
            Reports reports) {
        this.permit = permit;
        this.verified = verified;
        this.quiet = quiet;
        this.clock = clock;
        this.reports = reports;
        quietAt = Deadline.after(quiet);
    }

    /** Does what is due, and returns the report. */
    Report advance(Rewind rewind) throws ClusterException, InterruptedException {
        noteWrites(rewind.readWrites());
        if (verified != null && (flaws == null || !rewind.clusterStates().equals(flawsFoundIn))) {
            flaws = Inventory.findWorst(rewind.findFlaws().stream());
            flawsFoundIn = rewind.clusterStates();
        }
        var now = permit.get();
        if (verified != null && now.mode() == RewindPermit.Mode.AUTOMATIC && rewind.isUnchanged()) {
            var _ = rewind.plan(List.of(), Progress.NONE, this::requirePermit);
            var reversing = waiting(State.REWINDING, "replication is reversing");
            rewind.run(reversing, this::requirePermit);
            return reversing;
        }
        var wait = findWait(now);
        return wait.isPresent() ? wait.get() : rewind(rewind);
    }

    private Optional<Report> findWait(RewindPermit now) {
        if (!quietAt.hasPassed() && wasWritten) {
            return Optional.of(stillWritten());
        }
        if (now.mode() == RewindPermit.Mode.STOPPED) {
            return Optional.of(waiting(State.REWINDING, String.valueOf(now.reason())));
        }
        if (!quietAt.hasPassed()) {
            return Optional.of(waiting(State.REWINDING,
                    "the rewind starts after " + Durations.text(quiet) + " without writes to the inactive cluster"));
        }
        return Optional.ofNullable(now.mode() == RewindPermit.Mode.MANUAL ? needsOperator(now.reason()) : doubt)
                .map(found -> waiting(found.state(), found.problem()));
    }

    private Report rewind(Rewind rewind) throws ClusterException, InterruptedException {
        boolean isProgress = !hasAttempted;
        hasAttempted = true;
        progress = null;
        var counting = waiting(State.REWINDING, "the unreplicated writes are being counted");
        reports.store(counting);
        doubt = plan(rewind, () -> proceed(counting, isProgress));
        if (doubt != null) {
            return waiting(doubt.state(), doubt.problem());
        }
        if (!rewind.readWrites().equals(writes)) {
            return stillWritten();
        }
        progress = null;
        var saving = Rewind.saving(clock.instant());
        rewind.run(saving, () -> proceed(saving, isProgress));
        return Report.waiting(clock.instant(), State.REWINDING, "the unreplicated writes are saved")
                .with(saving.data());
    }

    /** Null if it may run by itself. */
    private @Nullable Doubt plan(Rewind rewind, Limits.Work proceed) throws ClusterException, InterruptedException {
        var meter = new SyncMeter();
        Progress listener =
                (task, done, total) -> progress = meter.measure(task, done, total, clock.instant()).orElse(null);
        try {
            return rewind.plan(List.of(), listener, proceed).findDoubt().map(Reversal::needsOperator).orElse(null);
        } catch (ClusterException failed) {
            if (Failure.of(failed).effect() != Effect.REFUSE) {
                throw failed;
            }
            return new Doubt(State.REFUSED, "the rewind is impossible: " + failed.getMessage());
        }
    }

    private static Doubt needsOperator(@Nullable String reason) {
        return new Doubt(State.STOPPED, "an operator must confirm the rewind. Reason: " + reason);
    }

    /** Runs between the pages of a long step. */
    private void proceed(Report step, boolean isProgress) throws ClusterException {
        requirePermit();
        if (nextReport.hasPassed()) {
            nextReport = Deadline.after(REPORT_EVERY);
            var now = clock.instant();
            reports.store(Report.waiting(now, step.state(), requireNonNull(step.problem()))
                    .with(requireNonNull(step.data()).withProgressAt(isProgress ? now : null).withSync(progress)));
        }
    }

    private void noteWrites(Map<String, Long> seen) {
        if (!seen.equals(writes)) {
            wasWritten = writes != null && !writes.entrySet().containsAll(seen.entrySet());
            writes = seen;
            quietAt = Deadline.after(quiet);
            doubt = null;
            flaws = null;
        }
    }

    private void requirePermit() throws ClusterException {
        var now = permit.get();
        if (now.mode() != RewindPermit.Mode.AUTOMATIC) {
            throw FailureCode.BLOCKED.exception(String.valueOf(now.reason()));
        }
    }

    private Report stillWritten() {
        return waiting(State.WRITTEN, "the inactive cluster still gets writes");
    }

    private Report waiting(State state, String problem) {
        var now = clock.instant();
        return Report.waiting(now, state, problem)
                .with(verified == null || flaws == null
                        ? ReplicatedData.unusable(Cause.NEEDS_REWIND, now)
                        : new ReplicatedData(now, verified.lags(), flaws, null));
    }
}
