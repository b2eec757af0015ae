package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.facts.MarkReading;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the mark of one service in one cluster match what DECISION wants. Every {@code run} process does this. They do
 * not undo each other's changes, because each follows only a current state.
 *
 * <p>
 * A cluster may return with an old mark before DECISION has noticed its outage, or while Kafka is down. So the keeper
 * removes that mark by itself, and sets it again only after a later check of the data.
 */
public final class MarkKeeper implements AutoCloseable {

    static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(MarkKeeper.class);
    /** Clients distrust a mark after 10 s without contact. Reads are 2 s apart, so they see less of that time. */
    private static final Duration AWAY_AFTER = Duration.ofSeconds(8);
    /** One failed read proves no outage, however long it took: this process may have been paused. */
    private static final Duration LONGEST_ROUND = Duration.ofSeconds(5);

    /** What the keepers of a process share. */
    public record Inputs(ServiceStates states, StopSignals signals, HoldFile holdFile, LongSupplier nanoTime) {}

    /** @param isStuck whether a person must repair something, so that the mark can change */
    record Report(MarkReading reading, boolean isStuck) {}

    private final ServiceId service;
    private final ClusterId cluster;
    private final MarkAlias alias;
    private final Inputs inputs;
    private long lastRoundNanos;
    private Duration silentFor = Duration.ZERO;
    private MarkAlias.@Nullable Seen seen;
    private boolean markIsOld;
    /** On the broker's clock; null without contact, and until this process knows that time. */
    private @Nullable Instant contactSince;
    private volatile @Nullable Report report;

    public MarkKeeper(ServiceId service, ClusterId cluster, MarkAlias alias, Inputs inputs) {
        this.service = service;
        this.cluster = cluster;
        this.alias = alias;
        this.inputs = inputs;
        lastRoundNanos = inputs.nanoTime().getAsLong();
    }

    /** Reads the mark, and changes it if it must. */
    void keep() {
        var found = alias.read();
        long before = lastRoundNanos;
        lastRoundNanos = inputs.nanoTime().getAsLong();
        switch (found) {
            case MarkAlias.Seen now -> onSeen(now);
            case MarkAlias.Unread(CallResult.NoAnswer(var why)) ->
                onSilence(why, Duration.ofNanos(Math.min(lastRoundNanos - before, LONGEST_ROUND.toNanos())));
            case MarkAlias.Unread(var refusal) -> {
                contactSince = null;
                // A dry run needs no admin login.
                report(null, refusal.detail(), refusal instanceof CallResult.Denied
                        && (wanted(Mark.Wish.SET).isPresent() || (seen != null && seen.present())));
            }
        }
    }

    private void onSilence(String why, Duration round) {
        contactSince = null;
        silentFor = silentFor.plus(round);
        if (silentFor.compareTo(AWAY_AFTER) >= 0) {
            markIsOld = true;
            report(null, why, false);
        }
    }

    private void onSeen(MarkAlias.Seen now) {
        if (seen != null && !seen.canary().equals(now.canary())) {
            markIsOld = true;
            contactSince = null;
        }
        seen = now;
        silentFor = Duration.ZERO;
        markIsOld &= now.present();
        // Kafka's clock may go back.
        inputs.signals()
                .now()
                .filter(time -> contactSince == null || time.isBefore(contactSince))
                .ifPresent(time -> contactSince = time);
        if (now.present()) {
            reasonToRemove().ifPresentOrElse(reason -> changed(false, alias.remove(), reason),
                    () -> report(true, null, false));
        } else {
            wanted(Mark.Wish.SET).filter(this::isCheckedSinceContact)
                    .ifPresentOrElse(this::set, () -> report(false, null, false));
        }
    }

    private Optional<String> reasonToRemove() {
        return markIsOld
                ? Optional.of(cluster + " has returned or was restored")
                : wanted(Mark.Wish.REMOVE).map(Mark::reason);
    }

    private boolean isCheckedSinceContact(Mark mark) {
        return contactSince != null && mark.checkedAt() != null && mark.checkedAt().isAfter(contactSince);
    }

    private void set(Mark mark) {
        var active = Objects.requireNonNull(inputs.states().of(service)).status().active();
        inputs.holdFile()
                .refusal()
                .or(() -> inputs.signals().refusalToMark(service, cluster, active))
                .ifPresentOrElse(refusal -> report(false, refusal, false),
                        () -> changed(true, alias.set(), mark.reason()));
    }

    private void changed(boolean present, CallResult result, String reason) {
        if (result instanceof CallResult.Done) {
            markIsOld = false;
            LOG.atInfo()
                    .addKeyValue("service", service)
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("marked", present)
                    .addKeyValue("reason", reason)
                    .log("mark changed");
            report(present, null, false);
        } else {
            // The first refusal may only mean that another process has just removed the mark.
            var before = report;
            report(!present, result.detail(),
                    before != null && before.reading().present() != null && before.reading().problem() != null);
        }
    }

    /** Empty if DECISION wants something else, or if its state is not current. */
    private Optional<Mark> wanted(Mark.Wish wish) {
        var known = inputs.states().of(service);
        return known == null
                ? Optional.empty()
                : inputs.signals()
                        .now()
                        .filter(known.at().plus(ServiceStatus.MAX_AGE)::isAfter)
                        .flatMap(_ -> known.status().mark(cluster))
                        .filter(mark -> mark.wish() == wish);
    }

    private void report(@Nullable Boolean present, @Nullable String problem, boolean isStuck) {
        report = new Report(new MarkReading(service, cluster, present, problem), isStuck);
    }

    /** Empty until the first read has a result. For any thread. */
    Optional<Report> report() {
        return Optional.ofNullable(report);
    }

    @Override
    public void close() {
        alias.close();
    }
}
