package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.health.policy.Quorum;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts whether a service survives the loss of an AWS Region, based on where its components run. It assumes that
 * everything outside that Region works.
 *
 * @param active the cluster that serves the service
 * @param vantages the vantage points that probe the active cluster
 * @param region the Region that is assumed to be lost
 * @param lost the clusters of the service that are in that Region
 */
public record RegionLoss(Service service, ClusterId active, List<Vantage> vantages, Quorum quorum, String region,
        List<ClusterId> lost) {

    public enum Outcome {
        /** The active cluster is in another Region. */
        STAYS, EVENKEEL_FAILS_OVER, ROUTE_53_FAILS_OVER, OUTAGE
    }

    /** The predicted outcome, with a one-sentence reason for operators. */
    public record Verdict(Outcome outcome, String reason) {}

    /** Models the loss of the Region that the configuration names for the active cluster. */
    public static RegionLoss ofActive(Service service, ClusterId active, List<Vantage> vantages, Quorum quorum) {
        String region = Objects.requireNonNull(service.region(active));
        return new RegionLoss(service, active, vantages, quorum, region,
                Stream.of(service.primary(), service.standby())
                        .filter(cluster -> region.equals(service.region(cluster)))
                        .toList());
    }

    public Verdict verdict() {
        var other = service.other(active);
        if (!lost.contains(active)) {
            return new Verdict(Outcome.STAYS, active + " is not in " + region
                    + (losesPipeline() ? ", but Evenkeel is: it repairs nothing until the Region is back" : ""));
        }
        if (lost.contains(other)) {
            return new Verdict(Outcome.OUTAGE, "both clusters are in " + region);
        }
        var obstacle = obstacle();
        if (obstacle.isEmpty()) {
            return new Verdict(Outcome.EVENKEEL_FAILS_OVER, "Evenkeel moves traffic to " + other);
        }
        if (!service.hasRoute53Checks() || !active.equals(service.primary())) {
            return new Verdict(Outcome.OUTAGE, "nothing moves traffic, because " + obstacle.get());
        }
        return new Verdict(Outcome.ROUTE_53_FAILS_OVER, "Route 53's own checks move traffic to " + other + ", because "
                + obstacle.get() + (canLatch() ? "" : ". They also move it back, even if " + active + " has old data"));
    }

    public boolean losesPipeline() {
        return region.equals(service.placement().pipeline());
    }

    /** Returns whether Evenkeel can still keep traffic on the standby after Route 53 has moved it there. */
    public boolean canLatch() {
        return !losesPipeline() && lostSwitch().isEmpty();
    }

    /** Returns why Evenkeel itself could not fail over, or empty if it could. */
    private Optional<String> obstacle() {
        if (losesPipeline()) {
            return Optional.of("Kafka and run are in " + region);
        }
        var lostSwitch = lostSwitch();
        if (lostSwitch.isPresent()) {
            return lostSwitch;
        }
        var missingMajority = missingMajority();
        if (missingMajority.isPresent()) {
            return missingMajority;
        }
        if (remainingRegions().distinct().count() <= 1) {
            return Optional.of("the other vantage points are in one Region, so to them the loss looks like a cut link");
        }
        return Optional.empty();
    }

    private Optional<String> lostSwitch() {
        var metric = service.metric();
        if (metric == null && region.equals(Regions.ofRoute53(region))) {
            return Optional.of("the API of Route 53 is in " + region + ". Use the strategy cloudwatch-alarm");
        }
        if (metric != null && region.equals(metric.region())) {
            return Optional.of("the metric is in " + region);
        }
        return Optional.empty();
    }

    /**
     * Returns a problem if the vantage points outside the lost Region are not a majority. Both clusters would then be
     * UNKNOWN, so Evenkeel could not fail over.
     */
    public Optional<String> missingMajority() {
        int remaining = (int) remainingRegions().count();
        int majority = quorum.majority(vantages.size(), remaining);
        return remaining >= majority || vantages.isEmpty()
                ? Optional.empty()
                : Optional.of("only " + remaining + " of " + vantages.size() + " vantage points are outside of "
                        + region + ", and " + majority + " are needed to see its loss");
    }

    private Stream<String> remainingRegions() {
        return vantages.stream().map(vantage -> Regions.ofZone(vantage.zone())).filter(it -> !it.equals(region));
    }
}
