package io.evenkeel.cli.operator;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.text.Plural;
import io.evenkeel.server.access.IndexCoverage;
import io.evenkeel.server.access.IndexListing;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check before {@code arm} allows a failover: the active clusters must have no index with documents that no service
 * lists or excludes.
 *
 * @param warn receives why a cluster was not checked. That is no reason to refuse, because operators also arm during an
 *     outage
 */
record UnlistedIndexCheck(EvenkeelConfig config, FleetView fleet, Consumer<String> warn) {

    private static final int NAMED = 10;

    /** Returns one text for each cluster that has such indices. It has the lines that would list them. */
    List<String> findProblems(Subject subject) {
        var problems = new ArrayList<String>();
        for (var cluster : findActiveClusters(subject)) {
            try {
                var coverage = IndexCoverage.read(config, cluster);
                var unlisted = coverage.readUnlistedWithDocuments();
                if (!unlisted.isEmpty()) {
                    problems.add(describe(coverage, unlisted));
                }
            } catch (IndexListing.UnreadableException failed) {
                warnUnchecked(String.valueOf(failed.getMessage()));
            }
        }
        return problems;
    }

    private List<ClusterId> findActiveClusters(Subject subject) {
        try {
            return IndexCoverage.findListingServices(config)
                    .stream()
                    .filter(service -> List
                            .of(Subject.everything(), Subject.of(service.id()), Subject.of(service.primary()),
                                    Subject.of(service.standby()))
                            .contains(subject))
                    .map(service -> IndexCoverage.findActive(fleet, service))
                    .distinct()
                    .filter(this::isWorthReading)
                    .toList();
        } catch (ReadFailedException failed) {
            warnUnchecked("the active cluster is unknown: " + failed.getMessage());
            return List.of();
        }
    }

    /** An operator who arms now wants to leave the FAILED cluster, and must not wait for its timeouts. */
    private boolean isWorthReading(ClusterId cluster) {
        boolean hasFailed = fleet.cluster(cluster).filter(status -> status.state() == ClusterState.FAILED).isPresent();
        if (hasFailed) {
            warnUnchecked(cluster + " is FAILED");
        }
        return !hasFailed;
    }

    private void warnUnchecked(String why) {
        warn.accept("unlisted indices were not looked for, because " + why);
    }

    private static String describe(IndexCoverage coverage, List<IndexListing.Searchable> unlisted) {
        var names = unlisted.stream().map(IndexListing.Searchable::name).toList();
        return Stream.of(Stream.of(
                coverage.cluster().id() + " has indices with documents that no service lists or excludes: "
                        + Plural.list(names, NAMED) + ". After a failover, they may be missing or outdated.",
                "To protect them, add these lines to the indices of the service. Then run 'evenkeel prepare', and restart Evenkeel:"),
                coverage.suggestEntries(unlisted).stream().map("  "::concat),
                Stream.of("To do without an index, exclude it after a replicated pattern, as in 'shop-*,-"
                        + names.getFirst() + "'."))
                .flatMap(lines -> lines)
                .collect(Collectors.joining(System.lineSeparator()));
    }
}
