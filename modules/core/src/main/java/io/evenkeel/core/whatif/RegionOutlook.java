package io.evenkeel.core.whatif;

import io.evenkeel.core.decision.RegionLoss;
import io.evenkeel.core.decision.event.Steering;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.whatif.Timeline.Outlook;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Corrects a simulation for what it does not model. A lost Region can take down Kafka, {@code run} and the Route 53
 * API, and Route 53's own checks can move traffic.
 *
 * @param losses one for each service; empty unless a whole Region is lost
 */
record RegionOutlook(List<RegionLoss> losses) {
    static RegionOutlook of(DecisionSnapshot present, AssumedLoss loss) {
        return new RegionOutlook(loss.region()
                .stream()
                .flatMap(region -> present.policies()
                        .decision()
                        .services()
                        .stream()
                        .map(service -> lossOf(service, region, present, loss)))
                .toList());
    }

    private static RegionLoss lossOf(Service service, String region, DecisionSnapshot present, AssumedLoss loss) {
        var state = present.state();
        var active = state.activeOrPrimary(service);
        var lost = Stream.of(service.primary(), service.standby())
                .filter(cluster -> Objects.equals(service.region(cluster), region)
                        || loss.takesAll(state.cluster(cluster)))
                .toList();
        return new RegionLoss(service, active, state.cluster(active).expectedVantages(),
                present.policies().decision().safety().quorum(), region, lost);
    }

    /** Returns whether Evenkeel itself is in the lost Region. No rule runs then, so there is nothing to simulate. */
    boolean losesPipeline() {
        return losses.stream().anyMatch(RegionLoss::losesPipeline);
    }

    List<Outlook> withoutPipeline() {
        return losses.stream().map(RegionOutlook::outlook).toList();
    }

    /**
     * Corrects the simulated result for one subject.
     *
     * @param end the state at the end of the simulation
     */
    Outlook correct(Outlook simulated, DecisionState end) {
        return losses.stream()
                .filter(loss -> loss.service().id().value().equals(simulated.subject()))
                .findFirst()
                .map(loss -> correct(simulated, loss, end))
                .orElse(simulated);
    }

    private static Outlook correct(Outlook simulated, RegionLoss loss, DecisionState end) {
        var known = end.services().get(simulated.subject());
        boolean pinned = known != null && known.status().steering().mode() == Steering.Mode.PINNED;
        var outlook = switch (loss.verdict().outcome()) {
            case STAYS, EVENKEEL_FAILS_OVER -> simulated;
            case ROUTE_53_FAILS_OVER -> pinned && loss.canLatch() ? simulated : outlook(loss);
            case OUTAGE -> simulated.wouldAct() ? outlook(loss) : simulated.but(loss.verdict().reason());
        };
        return loss.service().placement().pipeline() == null
                ? outlook.but("Kafka and run are assumed to survive, because kafka.region is not set")
                : outlook;
    }

    private static Outlook outlook(RegionLoss loss) {
        var verdict = loss.verdict();
        String would = switch (verdict.outcome()) {
            case STAYS -> "nothing";
            case EVENKEEL_FAILS_OVER, ROUTE_53_FAILS_OVER -> "failover";
            case OUTAGE -> "be down";
        };
        return new Outlook(loss.service().id().value(), would, null, null, verdict.reason());
    }
}
