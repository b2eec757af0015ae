package io.evenkeel.admin.status;

import io.evenkeel.admin.DataAge;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.ReportTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** The first line of a status. It is OK only if the data is fresh and the state of every cluster is known. */
public record Headline(Verdict verdict, String text) {
    public enum Verdict {
        OK, NEEDS_ATTENTION, UNKNOWN
    }

    /** A start explains missing data, but it never replaces a problem that is known. */
    static Headline of(FleetStatus status) {
        var headline = withoutStart(status);
        var start = status.start();
        if (start == null || !status.stalls().isEmpty()) {
            return headline;
        }
        if (headline.verdict() == Verdict.UNKNOWN) {
            return new Headline(Verdict.UNKNOWN, StartProblems.describe(start));
        }
        return new Headline(StartProblems.isOverdue(start) ? Verdict.NEEDS_ATTENTION : headline.verdict(),
                headline.text() + (headline.text().endsWith(".") ? " " : ". ") + start.title() + ".");
    }

    private static Headline withoutStart(FleetStatus status) {
        if (status.age().isOld()) {
            return unknown(outage(status.age()));
        }
        if (!status.stalls().isEmpty()) {
            return unknown(status.stalls().getFirst());
        }
        var problems = problems(status);
        if (!problems.isEmpty()) {
            return new Headline(Verdict.NEEDS_ATTENTION, String.join(" ", problems));
        }
        long unjudged = clustersIn(status, ClusterState.UNKNOWN);
        if (unjudged > 0) {
            return unknown("Evenkeel cannot judge " + count(unjudged, "cluster"));
        }
        return new Headline(Verdict.OK, "OK: " + totals(status) + unprotected(status));
    }

    /**
     * Lists the gaps in protection, such as a service that would not fail over now. A hold or a dry run needs no
     * attention, but the headline must not suggest that the service is protected.
     */
    private static String unprotected(FleetStatus status) {
        String gaps = name(status, service -> !service.canFailOver()).map(" But %s would not fail over now."::formatted)
                .orElse("")
                + name(status, ServiceRow::isUnchecked).map(" The data of %s is not checked."::formatted).orElse("")
                + name(status, service -> service.failover().readiness() == ServiceRow.Readiness.AT_RISK)
                        .map(" The failover of %s is at risk."::formatted)
                        .orElse("")
                + name(status, service -> service.failover().readiness() == ServiceRow.Readiness.NEEDS_APPROVAL)
                        .map(" A failover of %s would need your approval."::formatted)
                        .orElse("")
                + missingShards(status).orElse("") + replicationProblem(status);
        return gaps.isEmpty() ? "" : "." + gaps;
    }

    /** An alert about replication fires only after a while, because most such problems end by themselves. */
    private static String replicationProblem(FleetStatus status) {
        for (var replication : status.replications()) {
            if (replication.problem() != null) {
                return " The replication of " + replication.service() + " reports a problem.";
            }
        }
        return "";
    }

    /** Describes the missing shards of the first cluster that is not green. */
    private static Optional<String> missingShards(FleetStatus status) {
        return status.clusters()
                .stream()
                .flatMap(cluster -> cluster.describeMissingShards()
                        .map(shards -> " " + cluster.name() + " is " + shards + ".")
                        .stream())
                .findFirst();
    }

    /** Returns the name of the only matching service, or the number of services if several match. */
    private static Optional<String> name(FleetStatus status, Predicate<ServiceRow> wanted) {
        var names = status.services().stream().filter(wanted).map(ServiceRow::name).toList();
        return names.size() > 1 ? Optional.of(count(names.size(), "service")) : names.stream().findFirst();
    }

    private static Headline unknown(String why) {
        return new Headline(Verdict.UNKNOWN, "UNKNOWN: " + why + ". Run: " + CommandLine.of(new Remedy.Diagnose()));
    }

    private static String outage(DataAge age) {
        var asOf = age.asOf();
        if (asOf == null) {
            return "no recent data. Failures go unnoticed";
        }
        return "no data since %s (%s). Failures since then go unnoticed".formatted(ReportTimes.clock(asOf),
                ReportTimes.relative(asOf, age.now()));
    }

    /** Lists what needs attention. An impaired service or a dead node counts even if its alert is silenced. */
    private static List<String> problems(FleetStatus status) {
        var sentences = new ArrayList<String>();
        var impaired = status.services().stream().filter(ServiceRow::isImpaired).toList();
        if (impaired.size() == 1) {
            var service = impaired.getFirst();
            sentences.add(
                    "%s is served by %s, which is %s.".formatted(service.name(), service.active(), service.state()));
        } else if (impaired.size() > 1) {
            sentences.add(impaired.size() + " services are served by a cluster that does not work.");
        }
        if (impaired.isEmpty()) {
            status.clusters()
                    .stream()
                    .filter(cluster -> hasClients(status, cluster.name()))
                    .flatMap(cluster -> harm(cluster).stream())
                    .limit(1)
                    .forEach(sentences::add);
        }
        int incidents = status.incidents().size();
        if (incidents > 0) {
            sentences.add(count(incidents, "incident") + (incidents == 1 ? " needs" : " need") + " attention.");
        }
        if (sentences.isEmpty()) {
            deadNodes(status).ifPresent(sentences::add);
        }
        return sentences;
    }

    /** Describes the nodes that are DOWN, or FLAPPING and therefore possibly dead at this moment. */
    private static Optional<String> deadNodes(FleetStatus status) {
        var dead = status.clusters()
                .stream()
                .flatMap(cluster -> cluster.nodes()
                        .stream()
                        .filter(node -> node.state() == NodeState.DOWN || node.state() == NodeState.FLAPPING)
                        .map(node -> "%s/%s is %s.".formatted(cluster.name(), node.name(), node.state())))
                .toList();
        return dead.size() > 1
                ? Optional.of(count(dead.size(), "node") + " are DOWN or FLAPPING.")
                : dead.stream().findFirst();
    }

    private static boolean hasClients(FleetStatus status, String cluster) {
        var using = status.services().stream().filter(service -> service.uses(cluster)).toList();
        return using.isEmpty() || using.stream().anyMatch(service -> service.active().equals(cluster));
    }

    /**
     * Describes the impact on clients. The nodes can reveal an outage a few seconds before the state of their cluster
     * does.
     */
    private static Optional<String> harm(ClusterRow cluster) {
        var searches = cluster.searches();
        if (searches != null && searches.finding().harmsClients()) {
            return Optional.of("Searches of " + cluster.name() + ": " + searches.describe() + ".");
        }
        return cluster.mostNodesFail()
                ? Optional.of("Most nodes of " + cluster.name() + " fail their probes.")
                : Optional.empty();
    }

    private static String totals(FleetStatus status) {
        int nodes = status.clusters().stream().mapToInt(cluster -> cluster.nodes().size()).sum();
        int up = status.clusters().stream().mapToInt(ClusterRow::nodesUp).sum();
        String services = status.services().isEmpty() ? "" : count(status.services().size(), "service") + " served, ";
        String clusters = share(clustersIn(status, ClusterState.HEALTHY), status.clusters().size(), "cluster");
        return services + clusters + " healthy" + (nodes == 0 ? "" : ", " + share(up, nodes, "node") + " up");
    }

    private static long clustersIn(FleetStatus status, ClusterState state) {
        return status.clusters().stream().filter(cluster -> cluster.state() == state).count();
    }

    private static String share(long part, long total, String noun) {
        return (part == total ? "" : String.format(Locale.ROOT, "%,d of ", part)) + count(total, noun);
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
