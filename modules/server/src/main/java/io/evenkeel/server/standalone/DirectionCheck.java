package io.evenkeel.server.standalone;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.run.Rehearsals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays replication after a start with an empty data directory or new topics. The process then has no record of
 * earlier failovers, and relying on Route 53 alone could make it copy a stale or empty cluster over the current one.
 *
 * <p>
 * Such a start therefore sets a global hold. This check releases the hold when Route 53 agrees with the replication
 * direction that is stored in the clusters, or when they have stored none. Otherwise it pages, and an operator releases
 * the hold. The hold is an ordinary override, so it survives a restart.
 */
final class DirectionCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DirectionCheck.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    /**
     * An unconfirmed direction pages only if it lasts this long, because a single read of Route 53 or of a cluster may
     * fail.
     */
    static final Duration PAGE_AFTER = Duration.ofSeconds(45);

    /** What the check has found for one service. */
    sealed interface Finding {
        record Confirmed() implements Finding {}

        /** Nothing has failed, but the pipeline has no state of the service yet. */
        record Pending() implements Finding {}

        record Unconfirmed(String text) implements Finding {}
    }

    /** Measures how long a direction has been unconfirmed. The time that the process needs to start does not count. */
    static final class UnconfirmedTimer {
        private @Nullable Duration since;

        /** @param now the time of a monotonic clock */
        boolean isDue(boolean isUnconfirmed, Duration now) {
            since = isUnconfirmed ? Objects.requireNonNullElse(since, now) : null;
            return since != null && now.minus(since).compareTo(PAGE_AFTER) >= 0;
        }
    }

    private final EvenkeelConfig config;
    private final AdminSession session;
    private final EventPublisher publisher;
    private final List<ReplicatedService> services;
    private final UnconfirmedTimer timer = new UnconfirmedTimer();
    private @Nullable Rehearsals rehearsals;
    private List<String> reported = List.of();

    /** The caller closes the session, the publisher and the services. */
    DirectionCheck(EvenkeelConfig config, AdminSession session, EventPublisher publisher,
            List<ReplicatedService> services) {
        this.config = config;
        this.session = session;
        this.publisher = publisher;
        this.services = services;
    }

    /**
     * Waits until the hold no longer exists, and returns true. Returns false if the signal is raised first.
     *
     * @param onResult runs when the direction is confirmed, or an operator has been asked to confirm it
     */
    boolean awaitConfirmed(ShutdownSignal signal, Runnable onResult) throws InterruptedException {
        while (!isConfirmed()) {
            if (!reported.isEmpty()) {
                onResult.run();
            }
            if (signal.await(INTERVAL)) {
                return false;
            }
        }
        report(List.of());
        onResult.run();
        return true;
    }

    private boolean isConfirmed() throws InterruptedException {
        try {
            var holds = session.fleet()
                    .overrides()
                    .of(OperatorOverride.Kind.HOLD)
                    .stream()
                    .filter(hold -> OverrideKeys.DIRECTION_UNKNOWN_ID.equals(hold.id()))
                    .toList();
            if (holds.isEmpty()) {
                return true;
            }
            var unconfirmed = new ArrayList<String>();
            boolean isConfirmed = true;
            for (var service : services) {
                var finding = examine(service, holds.getFirst().setAt());
                isConfirmed &= finding instanceof Finding.Confirmed;
                if (finding instanceof Finding.Unconfirmed(var text)) {
                    unconfirmed.add(service.id() + ": " + text);
                }
            }
            if (isConfirmed) {
                session.operatorActions().end(holds, Author.EVENKEEL, "nothing in the clusters contradicts Route 53");
            } else if (timer.isDue(!unconfirmed.isEmpty(), Duration.ofNanos(System.nanoTime()))
                    && !unconfirmed.equals(reported)) {
                report(unconfirmed);
            }
            return isConfirmed;
        } catch (ReadFailedException | NotAcknowledgedException failed) {
            LOG.atWarn().addKeyValue("error", failed.getMessage()).log("failed to check the direction, will try again");
            return false;
        }
    }

    private Finding examine(ReplicatedService service, Instant heldSince) throws InterruptedException {
        // DECISION has no state for a service until it has read Route 53.
        var routed = session.fleet().service(service.id()).map(ServiceStatus::active);
        var source = routed.orElse(service.service().primary());
        try {
            var stored = service.readDirection(source);
            if (stored.hadWriter()) {
                session.recovery(publisher)
                        .disarmOnceSince(heldSince, "Evenkeel has started without its state, but has run before");
            }
            if (!stored.exists()) {
                return new Finding.Confirmed();
            }
            var routing = compare(readRoute53(service.id()), routed);
            if (!(routing instanceof Finding.Confirmed)) {
                return routing;
            }
            return stored.findConflict(source, service.service().other(source))
                    .<Finding>map(text -> new Finding.Unconfirmed("Route 53 leads to " + source + ", but " + text))
                    .orElse(routing);
        } catch (ClusterException failed) {
            return new Finding.Unconfirmed(routed.map(active -> "Route 53 leads to " + active + ", but ").orElse("")
                    + "the stored direction cannot be read: " + failed.getMessage());
        }
    }

    /**
     * Compares Route 53 with the state of the pipeline.
     *
     * @param record the cluster that Route 53 leads to; null if Route 53 was asked, and did not tell
     * @param routed the active cluster according to the DECISION application
     */
    static Finding compare(@Nullable String record, Optional<ClusterId> routed) {
        if (record == null) {
            return new Finding.Unconfirmed("Evenkeel cannot read from Route 53 where the DNS name leads");
        }
        if (routed.isEmpty()) {
            return new Finding.Pending();
        }
        return routed.get().value().equals(record)
                ? new Finding.Confirmed()
                : new Finding.Unconfirmed(
                        "Route 53 leads to " + record + ", but Evenkeel last saw the traffic on " + routed.get());
    }

    /**
     * Returns the cluster that the service's DNS name leads to, or null if that is unknown. It reads Route 53 directly,
     * because the state in the DECISION application may be minutes old, or from before a restart.
     */
    private @Nullable String readRoute53(ServiceId id) throws InterruptedException {
        var service = config.services().stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
        if (rehearsals == null) {
            rehearsals = new Rehearsals(config);
        }
        return rehearsals.of(service).run(() -> {}).check().record();
    }

    @Override
    public void close() {
        if (rehearsals != null) {
            rehearsals.close();
        }
    }

    private void report(List<String> unconfirmed) {
        reported = unconfirmed;
        if (!unconfirmed.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("unconfirmed", unconfirmed)
                    .addKeyValue("next", CommandLine.of(Remedy.CONFIRM_DIRECTION))
                    .log("replication waits until an operator confirms its direction");
        }
        var _ = publisher.send(session.fleet().config().topics().problems(), RunProblems.unknownDirection(unconfirmed));
    }
}
