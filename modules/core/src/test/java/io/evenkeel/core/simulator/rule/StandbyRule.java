package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command.FailOver;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rule 5: traffic only moves to a cluster that has been healthy for long enough, and after a cool-down, which is waived
 * once to leave a FAILED cluster. A FAILED primary may also be left for a standby that has been only red for as long,
 * if the service has indices. Without indices, traffic never returns by itself. The active cluster only changes to one
 * that Route 53 was led to.
 */
final class StandbyRule extends Rule {

    private final RuleContext context;
    /** Incidents of switches that a person has requested. They neither need nor start a cool-down. */
    private final Set<String> manual = new HashSet<>();
    private final Map<ClusterId, ClusterTransition> clusters = new HashMap<>();
    private final Map<ClusterId, Instant> servingSince = new HashMap<>();
    private final Map<ClusterId, Instant> redSince = new HashMap<>();
    /** Services whose last failover came within a cool-down. */
    private final Set<ServiceId> waived = new HashSet<>();
    private final Map<ServiceId, FailoverTransition> services = new HashMap<>();
    private final Map<ServiceId, Long> failedOverAt = new HashMap<>();

    /** Where Route 53 has led since the active cluster of a service last changed, newest last. */
    private final Map<ServiceId, List<ClusterId>> records = new HashMap<>();

    StandbyRule(RuleContext context) {
        super(5, "a proven standby, no unproven failback, a cool-down");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.InputRead(DecisionInput.ClusterChanged(var transition)) -> changed(transition);
            case PipelineEvent.Requested(var request) when request.command() instanceof FailOver over ->
                requested(request, over);
            case PipelineEvent.ServiceMoved(var transition) -> moved(transition);
            case PipelineEvent.MovedByHand(var service, var to) -> records(service).add(to);
            case PipelineEvent.TookEffect(var request) when request.command() instanceof FailOver over ->
                records(over.service()).add(over.to());
            default -> {
                // Not about services.
            }
        }
    }

    private void changed(ClusterTransition next) {
        var newest = clusters.merge(next.cluster(), next, (a, b) -> a.version() > b.version() ? a : b);
        boolean servesMost = newest.cause() == ClusterCause.SEARCHES && newest.searches() != null
                && newest.searches().failedPercent() < 50;
        if (newest.to() == ClusterState.HEALTHY || servesMost) {
            servingSince.putIfAbsent(newest.cluster(), newest.at());
        } else {
            servingSince.remove(newest.cluster());
        }
        if (newest.cause() == ClusterCause.RED) {
            redSince.putIfAbsent(newest.cluster(), newest.at());
        } else {
            redSince.remove(newest.cluster());
        }
    }

    private boolean coolsDown(ServiceId service, long at) {
        return at - failedOverAt.getOrDefault(service, Long.MIN_VALUE / 2) < context.policy()
                .decision()
                .failOverCoolDown()
                .toMillis();
    }

    private void requested(ActionRequest request, FailOver over) {
        if (request.mandate() != null) {
            manual.add(request.incident());
            return;
        }
        long at = request.issuedAt().toEpochMilli();
        var standby = clusters.get(over.to());
        var configured = context.policy().decision().service(over.subject()).orElseThrow();
        boolean mayBeRed = configured.checksData() && configured.standby().equals(over.to())
                && clusters.get(over.from()).to() == ClusterState.FAILED;
        var since = servingSince.getOrDefault(over.to(), mayBeRed ? redSince.get(over.to()) : null);
        require(since != null && since.plus(context.policy().decision().standbyHealthyFor()).toEpochMilli() <= at,
                request.id() + " was requested to a standby that is " + standby);
        var service = services.get(over.service());
        require(service != null && service.version() == over.serviceVersion()
                && service.phase().equals(new ServicePhase.Switching(over.to()))
                && service.active().equals(over.from()),
                request.id() + " was requested while the service is " + service);
        require(configured.standby().equals(over.to()) || configured.checksData(),
                request.id() + " moves traffic back without a person");
        boolean mayWaive = configured.checksData() && !waived.contains(over.service())
                && clusters.get(over.from()).to() == ClusterState.FAILED;
        require(mayWaive || !coolsDown(over.service(), at), request.id() + " was requested in the cool-down");
    }

    private void moved(FailoverTransition next) {
        var known = services.put(next.service(), next);
        long before = known == null ? 0 : known.version();
        require(next.previousVersion() == before && next.version() > before,
                next.service() + " went from version " + next.previousVersion() + ", known is " + before);
        if (known == null) {
            return;
        }
        if (next.active().equals(known.active())) {
            require(next.isSwitching() != known.isSwitching(), "nothing has changed in " + next);
            return;
        }
        var led = records(next.service());
        require(!next.isSwitching() && led.contains(next.active()), "Route 53 does not lead to the cluster of " + next);
        led.subList(0, led.indexOf(next.active()) + 1).clear();
        if (known.isSwitching() && !manual.contains(next.incident())) {
            if (coolsDown(next.service(), next.at().toEpochMilli())) {
                waived.add(next.service());
            } else {
                waived.remove(next.service());
            }
            failedOverAt.put(next.service(), next.at().toEpochMilli());
        }
    }

    private List<ClusterId> records(ServiceId service) {
        return records.computeIfAbsent(service, _ -> new ArrayList<>());
    }
}
