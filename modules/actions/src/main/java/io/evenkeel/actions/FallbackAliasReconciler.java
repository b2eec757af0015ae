package io.evenkeel.actions;

import io.evenkeel.actions.FallbackAliasClient.Expiry;
import io.evenkeel.actions.FallbackAliasRenewal.Confirmation;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.facts.FallbackAliasReading;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the fallback alias of one service in one cluster with what the DECISION application wants. Every
 * {@code run} process does this. The processes do not undo each other's changes, because each one follows only a
 * service state that has not expired.
 *
 * <p>
 * A cluster may come back with a stale alias before DECISION has noticed its outage, or while Kafka is down. So this
 * class removes a stale alias on its own, and sets it again only after a later check of the data.
 *
 * <p>
 * The alias expires unless a process renews it. An expired alias is not removed, because clients that have fallen back
 * in time still use it. An alias without an expiry gets one only when this class would have set it too, so an operator
 * can overrule the data check.
 *
 * <p>
 * One thread calls {@link #keep}, and any thread may read the report.
 */
public final class FallbackAliasReconciler implements AutoCloseable {

    static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(FallbackAliasReconciler.class);
    /**
     * If the cluster does not respond for this long, its fallback alias counts as stale, and is removed when the
     * cluster returns. Clients distrust the alias after 10 s without contact. This limit is lower, because reads that
     * are 2 s apart observe only part of an outage.
     */
    private static final Duration AWAY_AFTER = Duration.ofSeconds(8);
    /**
     * One failed read adds at most this much to the time without a response. However long the read took, it alone
     * proves no outage, because this process may have been paused.
     */
    private static final Duration LONGEST_ROUND = Duration.ofSeconds(5);

    /** The inputs that all instances in a process share. */
    public record Inputs(ServiceStates states, StopSignals signals, HoldFile holdFile, LongSupplier nanoTime) {}

    /**
     * What renews the alias, apart from the DECISION application.
     *
     * @param lifetime how long a confirmation lasts
     * @param isReportCurrent reads whether the writer's report in the cluster confirms all data of the service
     * @param silent the clusters of the service that do not respond. Its two instances share this thread-safe set
     */
    public record Renewals(Duration lifetime, BooleanSupplier isReportCurrent, Set<ClusterId> silent) {}

    /**
     * The result of the latest attempt to read or change the fallback alias.
     *
     * @param isStuck whether an operator must fix something before the alias can change
     */
    record Report(FallbackAliasReading reading, boolean isStuck) {}

    private final ServiceId service;
    private final ClusterId cluster;
    private final FallbackAliasClient alias;
    private final Inputs inputs;
    private final Renewals renewals;
    private final FallbackAliasRenewal renewal;
    private long lastRoundNanos;
    private Duration silentFor = Duration.ZERO;
    private FallbackAliasClient.@Nullable Seen seen;
    private boolean aliasIsStale;
    /**
     * Since when this process has had contact with the cluster, on the broker's clock. Null without contact, and until
     * the process knows the broker time.
     */
    private @Nullable Instant contactSince;
    private volatile @Nullable Report report;

    public FallbackAliasReconciler(ServiceId service, ClusterId cluster, FallbackAliasClient alias, Inputs inputs,
            Renewals renewals) {
        this.service = service;
        this.cluster = cluster;
        this.alias = alias;
        this.inputs = inputs;
        this.renewals = renewals;
        renewal = new FallbackAliasRenewal(alias, renewals.lifetime());
        lastRoundNanos = inputs.nanoTime().getAsLong();
    }

    /** Reads the fallback alias, and changes it if necessary. */
    void keep() {
        var found = alias.read();
        long before = lastRoundNanos;
        lastRoundNanos = inputs.nanoTime().getAsLong();
        switch (found) {
            case FallbackAliasClient.Seen now -> onSeen(now);
            case FallbackAliasClient.Unread(CallResult.NoResponse(var why)) ->
                onSilence(why, Duration.ofNanos(Math.min(lastRoundNanos - before, LONGEST_ROUND.toNanos())));
            case FallbackAliasClient.Unread(var refusal) -> {
                contactSince = null;
                renewals.silent().remove(cluster);
                // A denied read counts as stuck only if the fallback alias should be set or was last seen present,
                // because a dry run needs no admin credentials.
                report(null, refusal.detail(), refusal instanceof CallResult.Denied
                        && (wanted(FallbackAlias.Wish.SET).isPresent() || (seen != null && seen.present())));
            }
        }
    }

    private void onSilence(String why, Duration round) {
        contactSince = null;
        silentFor = silentFor.plus(round);
        if (silentFor.compareTo(AWAY_AFTER) >= 0) {
            aliasIsStale = true;
            renewals.silent().add(cluster);
            report(null, why, false);
        }
    }

    private void onSeen(FallbackAliasClient.Seen now) {
        if (seen != null && !seen.canary().equals(now.canary())) {
            aliasIsStale = true;
            contactSince = null;
        }
        seen = now;
        silentFor = Duration.ZERO;
        renewals.silent().remove(cluster);
        aliasIsStale &= now.present();
        // Record when contact began. Move that time back if the broker's clock has gone back.
        inputs.signals()
                .now()
                .filter(time -> contactSince == null || time.isBefore(contactSince))
                .ifPresent(time -> contactSince = time);
        if (now.present()) {
            reasonToRemove().ifPresentOrElse(reason -> changed(false, alias.remove(), reason),
                    () -> keepValid(now.expiry()));
        } else {
            renewal.reset();
            wanted(FallbackAlias.Wish.SET).filter(this::isCheckedSinceContact)
                    .ifPresentOrElse(this::set, () -> report(false, null, false));
        }
    }

    private void keepValid(Expiry expiry) {
        if (expiry == Expiry.IMPOSSIBLE || (expiry == Expiry.NONE && !maySet())) {
            renewal.reset();
        } else if (renewal.renewIfDue(expiry == Expiry.STORED, this::confirm, lastRoundNanos)
                && renewal.problem() != null) {
            LOG.atWarn()
                    .addKeyValue("service", service)
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("reason", renewal.problem())
                    .log("failed to renew the fallback alias");
        }
        report(!renewal.isExpired(), renewal.problem(), renewal.isStuck());
    }

    private Confirmation confirm() {
        var desired = desired().orElse(null);
        var now = inputs.signals().now().orElse(null);
        if (desired == null || now == null) {
            return confirmWithoutKafka();
        }
        if (desired.wish() == FallbackAlias.Wish.SET) {
            return Confirmation.CURRENT;
        }
        var confirmedAt = desired.confirmedAt();
        if (confirmedAt == null) {
            return Confirmation.NONE;
        }
        return now.isBefore(confirmedAt.plus(renewals.lifetime())) ? Confirmation.CURRENT : Confirmation.UNCHANGED;
    }

    /** Kafka may have died together with the active cluster, and that must not end the fallback. */
    private Confirmation confirmWithoutKafka() {
        if (renewals.isReportCurrent().getAsBoolean()) {
            return Confirmation.CURRENT;
        }
        return renewals.silent().isEmpty() ? Confirmation.NONE : Confirmation.UNCHANGED;
    }

    private boolean maySet() {
        return wanted(FallbackAlias.Wish.SET).filter(this::isCheckedSinceContact).isPresent()
                && refusalToSet().isEmpty();
    }

    private Optional<String> reasonToRemove() {
        return aliasIsStale
                ? Optional.of(cluster + " has returned or was restored")
                : wanted(FallbackAlias.Wish.REMOVE).map(FallbackAlias::reason);
    }

    private boolean isCheckedSinceContact(FallbackAlias desired) {
        return contactSince != null && desired.checkedAt() != null && desired.checkedAt().isAfter(contactSince);
    }

    private void set(FallbackAlias desired) {
        refusalToSet().ifPresentOrElse(refusal -> report(false, refusal, false),
                () -> changed(true, alias.set(), desired.reason()));
    }

    private Optional<String> refusalToSet() {
        var hold = inputs.holdFile().refusal();
        if (hold.isPresent()) {
            return hold;
        }
        var active = Objects.requireNonNull(inputs.states().of(service)).status().active();
        return inputs.signals().refusalToSetAlias(service, cluster, active);
    }

    private void changed(boolean present, CallResult result, String reason) {
        if (result instanceof CallResult.Done) {
            aliasIsStale = false;
            LOG.atInfo()
                    .addKeyValue("service", service)
                    .addKeyValue("cluster", cluster)
                    .addKeyValue("present", present)
                    .addKeyValue("reason", reason)
                    .log("fallback alias changed");
            report(present, null, false);
        } else {
            // Report the fallback alias as stuck only after a second failure. The first may only mean that another
            // process has just removed the alias.
            var before = report;
            report(!present, result.detail(),
                    before != null && before.reading().present() != null && before.reading().problem() != null);
        }
    }

    /**
     * Returns the DECISION application's instruction for the fallback alias in this cluster, if it is the given wish.
     * Empty if DECISION wants something else, or if the service state is unknown or has expired.
     */
    private Optional<FallbackAlias> wanted(FallbackAlias.Wish wish) {
        return desired().filter(desired -> desired.wish() == wish);
    }

    private Optional<FallbackAlias> desired() {
        var known = inputs.states().of(service);
        return known == null
                ? Optional.empty()
                : inputs.signals()
                        .now()
                        .filter(known.at().plus(ServiceStatus.MAX_AGE)::isAfter)
                        .flatMap(_ -> known.status().fallbackAlias(cluster));
    }

    private void report(@Nullable Boolean present, @Nullable String problem, boolean isStuck) {
        report = new Report(new FallbackAliasReading(service, cluster, present, problem), isStuck);
    }

    /**
     * Returns the latest known state of the fallback alias, or empty until the first read has a result. Any thread may
     * call this.
     */
    Optional<Report> report() {
        return Optional.ofNullable(report);
    }

    @Override
    public void close() {
        alias.close();
    }
}
