package io.evenkeel.server.doctor;

import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.decision.RegionLoss;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.List;
import java.util.stream.Stream;

/** Checks whether each service would survive the loss of its primary's Region. It uses only the configuration. */
record RegionChecks(EvenkeelConfig config) {
    private static final String LAYOUT = "use the layout in docs/operate/regions.md";

    List<Finding> services() {
        var services = config.policies().decision().services();
        return services.isEmpty()
                ? List.of(Finding.skipped("there are no services, so nothing fails over"))
                : services.stream().flatMap(this::findings).toList();
    }

    /** Returns whether the service relies on Route 53's own checks in a partition where Evenkeel cannot read them. */
    static boolean hasUnsupportedChecks(Service service) {
        var metric = service.metric();
        return metric != null && metric.route53Checks() && !Regions.isInStandardPartition(metric.region());
    }

    private Stream<Finding> findings(Service service) {
        if (!hasUnsupportedChecks(service)) {
            return Stream.of(service(service));
        }
        return Stream.of(service(service), Finding.warning(service.id()
                + ": Route 53's own checks are not supported outside of the standard AWS partition, so a broken /health goes unnoticed",
                "set dns.route53Checks: false, and attach only the health check 'last' to the PRIMARY record"));
    }

    private Finding service(Service service) {
        var placement = service.placement();
        if (placement.pipeline() == null) {
            return Finding.skipped(
                    service.id() + ": set " + (config.standalone().isPresent() ? "standalone.zone" : "kafka.region")
                            + ", and aws.region of each cluster in another Region");
        }
        var loss = RegionLoss.ofActive(service, service.primary(), config.vantages(),
                config.policies().decision().safety().quorum());
        var verdict = loss.verdict();
        String text = service.id() + " without " + loss.region() + ": " + verdict.reason();
        if (!placement.spansRegions()) {
            return Finding.warning(text, "to survive that, put the standby in another Region");
        }
        if (verdict.outcome() == RegionLoss.Outcome.OUTAGE || loss.missingMajority().isPresent()) {
            return Finding.failed(text, LAYOUT);
        }
        return loss.canLatch() ? Finding.ok(text) : Finding.warning(text, LAYOUT);
    }
}
