package io.evenkeel.server.standalone;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.order.OverrideKeys;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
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
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays replication after a start with an empty data directory. The process then has no record of earlier failovers,
 * and relying on Route 53 alone could make it copy a stale or empty cluster over the current one.
 *
 * <p>
 * Such a start therefore sets a global hold. This check releases the hold when Route 53 agrees with the replication
 * direction that is stored in the clusters, or when they have stored none. Otherwise it pages, and an operator releases
 * the hold. The hold is an ordinary override, so it survives a restart.
 */
final class DirectionCheck {

    private static final Logger LOG = LoggerFactory.getLogger(DirectionCheck.class);
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    /**
     * The check pages only if the replication direction is still unconfirmed after this long, because the pipeline
     * needs some seconds to start and to read Route 53.
     */
    private static final Duration PAGE_AFTER = Duration.ofSeconds(45);

    private final EvenkeelConfig config;
    private final AdminSession session;
    private final EventPublisher publisher;
    private final List<ReplicatedService> services;
    private final Deadline pageAt = Deadline.after(PAGE_AFTER);
    private List<String> reported = List.of();

    /** The caller closes the session, the publisher and the services. */
    DirectionCheck(EvenkeelConfig config, AdminSession session, EventPublisher publisher,
            List<ReplicatedService> services) {
        this.config = config;
        this.session = session;
        this.publisher = publisher;
        this.services = services;
    }

    /** Waits until the hold no longer exists, and returns true. Returns false if the signal is raised first. */
    boolean awaitConfirmed(ShutdownSignal signal) throws InterruptedException {
        while (!isConfirmed()) {
            if (signal.await(INTERVAL)) {
                return false;
            }
        }
        report(List.of());
        return true;
    }

    private boolean isConfirmed() throws InterruptedException {
        try {
            var holds = session.fleet()
                    .orders()
                    .of(StandingOrder.Kind.HOLD)
                    .stream()
                    .filter(hold -> OverrideKeys.DIRECTION_UNKNOWN_ID.equals(hold.id()))
                    .toList();
            if (holds.isEmpty()) {
                return true;
            }
            var doubts = new ArrayList<String>();
            for (var service : services) {
                findDoubt(service, holds.getFirst().setAt())
                        .ifPresent(doubt -> doubts.add(service.id() + ": " + doubt));
            }
            if (doubts.isEmpty()) {
                session.orders().end(holds, Author.EVENKEEL, "nothing in the clusters contradicts Route 53");
            } else if (pageAt.hasPassed() && !doubts.equals(reported)) {
                report(doubts);
            }
            return doubts.isEmpty();
        } catch (ReadFailedException | NotAcknowledgedException failed) {
            LOG.atWarn().addKeyValue("error", failed.getMessage()).log("failed to check the direction, will try again");
            return false;
        }
    }

    private Optional<String> findDoubt(ReplicatedService service, Instant heldSince) throws InterruptedException {
        // DECISION has no state for a service until it has read Route 53.
        var routed = session.fleet().service(service.id()).map(ServiceStatus::active);
        var source = routed.orElse(service.service().primary());
        try {
            var stored = service.readDirection(source);
            if (stored.hadWriter()) {
                session.recovery(publisher)
                        .disarmOnceSince(heldSince, "the data directory was empty, but Evenkeel has run before");
            }
            if (!stored.exists()) {
                return Optional.empty();
            }
            if (routed.isEmpty() || !leadsTo(service.id(), source)) {
                return Optional
                        .of("Evenkeel cannot read from Route 53 where the DNS name leads, or that has just changed");
            }
            return stored.findConflict(source, service.service().other(source))
                    .map(text -> "Route 53 leads to " + source + ", but " + text);
        } catch (ClusterException failed) {
            return Optional.of(routed.map(active -> "Route 53 leads to " + active + ", but ").orElse("")
                    + "the stored direction cannot be read: " + failed.getMessage());
        }
    }

    /**
     * Returns whether the service's DNS name leads to this cluster. It reads Route 53 directly, because the state in
     * the DECISION application may be minutes old, or from before a restart.
     */
    private boolean leadsTo(ServiceId id, ClusterId cluster) throws InterruptedException {
        var service = config.services().stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
        try (var rehearsals = new Rehearsals(config)) {
            return cluster.value().equals(rehearsals.of(service).run(() -> {}).check().record());
        }
    }

    private void report(List<String> doubts) {
        reported = doubts;
        if (!doubts.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("doubts", doubts)
                    .addKeyValue("next", CommandLine.of(Remedy.CONFIRM_DIRECTION))
                    .log("replication waits until an operator confirms its direction");
        }
        var _ = publisher.send(session.fleet().config().topics().problems(), RunProblems.unknownDirection(doubts));
    }
}
