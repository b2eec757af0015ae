package io.evenkeel.server.doctor;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.server.access.ClusterNeeds;
import io.evenkeel.server.access.IndexCoverage;
import io.evenkeel.server.access.IndexListing;
import io.evenkeel.server.access.IndexListing.Searchable;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports what the services do not protect, such as the indices of an active cluster that none of them lists. */
record CoverageChecks(EvenkeelConfig config) {

    private static final int NAMED = 50;

    /** Warns about each protection that the configuration of a service disables. */
    List<Finding> gaps() {
        var findings = new ArrayList<>(List.of(Finding.OK));
        for (var service : config.policies().decision().services()) {
            FailoverCheck.Gap.of(service, service.standby())
                    .forEach(gap -> findings
                            .add(Finding.warning(service.id() + " is not fully protected: " + gap.text(), gap.fix())));
        }
        return findings;
    }

    List<Finding> beforeStart() {
        return check(Service::primary);
    }

    List<Finding> whileRunning(KafkaAccess kafka) {
        try (var session = kafka.openSession()) {
            return check(service -> IndexCoverage.findActive(session.fleet(), service));
        }
    }

    List<Finding> check(Function<Service, ClusterId> activeOf) {
        var active = config.services().stream().map(activeOf).toList();
        return config.clusters()
                .stream()
                .filter(cluster -> active.contains(cluster.id()))
                .flatMap(cluster -> check(cluster).stream())
                .toList();
    }

    private List<Finding> check(Cluster cluster) {
        try {
            var coverage = IndexCoverage.read(config, cluster.id());
            return Stream.concat(findUncovered(coverage), findOutsideRoles(cluster, coverage.all())).toList();
        } catch (IndexListing.UnreadableException failed) {
            return List.of(Finding.unknown(String.valueOf(failed.getMessage())));
        }
    }

    private Stream<Finding> findOutsideRoles(Cluster cluster, List<Searchable> all) {
        var needs = new ClusterNeeds(config, cluster);
        var replicated = config.directIn(cluster.id()).stream().filter(DirectIndex::isReplicated).toList();
        return all.stream()
                .filter(index -> !index.isDataStream() && !cluster.auth().equals(RequestCredentials.NONE))
                .filter(index -> !needs.allowsReplicationOf(index.name()) && replicated.stream()
                        .anyMatch(entry -> entry.pattern().selects(index.name(), index.aliases())))
                .map(index -> Finding.warning(cluster.id() + ": " + index.name()
                        + " is listed only by its alias, so the roles of 'prepare' do not allow its replication",
                        "add a pattern that matches it to the indices of the service. Then: " + AccessChecks.PREPARE));
    }

    private static Stream<Finding> findUncovered(IndexCoverage coverage) {
        var cluster = coverage.cluster();
        var excluded = coverage.excluded().stream().map(Searchable::name).toList();
        var unlisted = coverage.unlisted().stream().map(Searchable::name).toList();
        var ofUnlisted = Finding.warning(cluster.id() + " has indices that no check covers: "
                + Finding.list(unlisted, NAMED)
                + ". If the other cluster lacks them, a search of a pattern gets 200 with no hits after a failover",
                "if applications search them, copy them to the other cluster and add them to the indices of the service");
        var ofExcluded = Finding.warning(
                cluster.id() + " has indices that are unprotected, because a pattern excludes them: "
                        + Finding.list(excluded, NAMED) + ". After a failover, they are missing or outdated",
                "if applications need them, remove the exclusion from the indices of the service");
        return Stream.concat(Stream.of(ofUnlisted.when(!unlisted.isEmpty())),
                Stream.of(ofExcluded).filter(_ -> !excluded.isEmpty()));
    }
}
