package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the texts of cluster alerts. A text first names the affected service, then says what Evenkeel is doing or why
 * it does nothing, and suggests the command that the operator needs next.
 */
record ClusterTexts(KnownCluster cluster, List<ServiceUse> uses, Instant now) {

    /** The data of at most this many services is described, so that the lines after them still fit. */
    private static final int MAX_CAVEATS = 3;

    private List<ServiceUse> served() {
        return uses.stream().filter(ServiceUse::isServed).toList();
    }

    /** Returns whether clients use this cluster. A cluster that belongs to no service is assumed to have clients. */
    boolean hasClients() {
        return uses.isEmpty() || !served().isEmpty();
    }

    /** Returns whether the problem may affect clients: they use this cluster, or do not work on the other one yet. */
    boolean affectsClients() {
        return hasClients() || !unproved().isEmpty() || withoutWrites().isPresent();
    }

    /**
     * Returns whether the services of this cluster have failed over successfully. If the other cluster fails later, its
     * own alert pages.
     */
    boolean isSurvived() {
        return !movedAway().isEmpty() && !affectsClients();
    }

    private Optional<ServiceUse> withoutWrites() {
        return movedAway().stream().filter(use -> use.readOnly().isPresent()).findFirst();
    }

    private List<ServiceUse> unproved() {
        return movedAway().stream().filter(use -> !use.isProved()).toList();
    }

    private List<ServiceUse> movedAway() {
        return uses.stream().filter(use -> !use.isServed() && use.hasFailedOver()).toList();
    }

    AlertText undecided() {
        return AlertText.of(names(served()) + " down", reason());
    }

    AlertText failed() {
        var served = served();
        if (!served.isEmpty()) {
            return lost(served);
        }
        if (uses.isEmpty()) {
            return AlertText.of(cluster.cluster() + " is down. Evenkeel does nothing, because no service uses it",
                    why(), reason());
        }
        var stranded = uses.stream().filter(ServiceUse::isStranded).toList();
        if (!stranded.isEmpty()) {
            return bothDown(stranded);
        }
        var unproved = unproved();
        if (!unproved.isEmpty()) {
            var use = unproved.getFirst();
            return AlertText.of(
                    Titles.services(unproved) + " may still be down. Traffic was moved to " + others(unproved),
                    new Remedy.Explain(Subject.of(use.service())), "No search through its DNS name has succeeded yet",
                    use.caveats().orElse(""), reason());
        }
        var readOnly = withoutWrites();
        if (readOnly.isPresent()) {
            var use = readOnly.get();
            return AlertText.of(use.service() + " can search on " + use.other() + ", but its writes fail. "
                    + cluster.cluster() + " is down", why(), use.readOnly().orElse(""), use.caveats().orElse(""),
                    reason());
        }
        if (isSurvived()) {
            return survived(movedAway());
        }
        return AlertText.of(cluster.cluster() + " is down. If " + uses.getFirst().other() + " fails now, "
                + names(uses.stream().filter(use -> use.other().equals(uses.getFirst().other())).toList())
                + " down too", why(), "No user is affected yet. Evenkeel does not repair a cluster", reason());
    }

    private AlertText bothDown(List<ServiceUse> stranded) {
        var first = stranded.getFirst();
        var same = stranded.stream().filter(use -> use.other().equals(first.other())).toList();
        return AlertText.of(
                cluster.cluster() + " is down, and " + first.other() + ", which has the traffic of "
                        + Titles.services(same) + ", is " + first.otherState(),
                why(), "See the alert about " + first.other() + ". Evenkeel does not repair a cluster", reason());
    }

    private AlertText survived(List<ServiceUse> moved) {
        boolean isOne = moved.size() == 1;
        var lines = new ArrayList<>(List.of(
                "If " + others(moved) + " fails too, " + ServiceUse.names(moved) + (isOne ? " is" : " are") + " down"));
        moved.stream().flatMap(use -> use.caveats().stream()).limit(MAX_CAVEATS).forEach(lines::add);
        lines.add(reason());
        return AlertText.of(Titles.services(moved) + (isOne ? " works" : " work") + " again, on " + others(moved)
                + ". Nothing protects " + (isOne ? "it" : "them") + " until " + cluster.cluster() + " is repaired",
                lines, List.of(why()));
    }

    /** Builds the text for a failed cluster that still has the traffic of services. */
    private AlertText lost(List<ServiceUse> served) {
        var plan = FailoverTexts.together(served, this::texts);
        var lines = new ArrayList<>(plan.lines());
        if (!movedAway().isEmpty()) {
            lines.add("Traffic has moved for " + ServiceUse.names(movedAway()));
        }
        var fallingBack = served.stream().filter(ServiceUse::fallsBack).toList();
        if (!fallingBack.isEmpty()) {
            lines.add("Evenkeel's clients and HAProxy search " + others(fallingBack) + ". Other clients of "
                    + ServiceUse.names(fallingBack) + " fail, and so do writes that are not queued");
        }
        // If the catch-up gate blocks the service that the plan describes, its line already says what is missing.
        var described = FailoverTexts.mostUrgent(served, this::texts);
        served.stream()
                .filter(use -> !use.equals(described) || use.decision().filter(KnownDecision::lacksData).isEmpty())
                .flatMap(use -> use.caveats().stream())
                .limit(MAX_CAVEATS)
                .forEach(lines::add);
        served.stream()
                .flatMap(use -> use.readOnly().map(why -> use.other() + " would reject writes: " + why).stream())
                .limit(MAX_CAVEATS)
                .forEach(lines::add);
        lines.add(reason());
        return AlertText.of(
                plan.title(
                        names(served) + " down" + (fallingBack.equals(served) ? ", but searches can fall back" : "")),
                lines, plan.next());
    }

    AlertText badSearches(SearchQuality searches) {
        String share = searches.finding() == SearchQuality.Finding.FAILING
                ? searches.failedPercent() + " % of searches fail"
                : (searches.failedPercent() + searches.slowPercent()) + " % of searches "
                        + (searches.failedPercent() > 0 ? "fail or " : "") + "are slow";
        String where = searches.badNodes().isEmpty()
                ? "No single node stands out. Check the load balancer, the network and the load"
                : badNodes();
        var facts = List.of(where, "Test searches: " + searches.describe(),
                cluster.cause() == ClusterCause.SEARCHES ? "" : reason());
        if (served().isEmpty()) {
            return AlertText.of(cluster.cluster() + ": " + share + (hasClients() ? "" : ". It is not active"), facts,
                    List.of(why()));
        }
        var plan = FailoverTexts.together(served(),
                use -> use.decision().isPresent() ? texts(use) : staying(use, searches));
        return planned(Titles.services(served()) + ": " + share, plan, facts);
    }

    /**
     * Describes that traffic stays on a cluster with failing or slow searches. It suggests no switch if load may be the
     * cause, because the load would follow the traffic.
     */
    private FailoverTexts staying(ServiceUse use, SearchQuality searches) {
        boolean helps = use.allowsSwitch() && use.otherState() == ClusterState.HEALTHY
                && 2 * searches.errorPercent() > searches.failedPercent() + searches.slowPercent();
        return new FailoverTexts(false, "Traffic stays on " + cluster.cluster(),
                List.of("Traffic moves only if you have set failOverAtPercent, and that share of searches fails."
                        + " Slow searches do not count. " + use.other() + " is " + use.otherState()
                        + (helps ? ", and all gates allow a switch to it" : "")),
                List.of(helps ? new Remedy.Switch(use.service(), use.other()) : why()));
    }

    private FailoverTexts texts(ServiceUse use) {
        return FailoverTexts.of(use, cluster, now);
    }

    AlertText quorumLost(Collection<KnownNode> nodes) {
        String dead = nodes.stream()
                .filter(node -> node.masterEligible() && node.dead() && node.node().cluster().equals(cluster.cluster()))
                .map(node -> node.node().name())
                .sorted()
                .collect(Collectors.joining(", "));
        var moving = served().stream().map(this::texts).filter(FailoverTexts::isMoving).findFirst();
        return AlertText.of(
                "Writes may fail" + (served().isEmpty() ? "" : " for " + servedServices()) + ": " + cluster.cluster()
                        + " has lost its master quorum (" + cluster.voters() + ")",
                why(), moving.map(FailoverTexts::sentence).orElse("Searches still work, so traffic is not moved"),
                "Elasticsearch now rejects writes. OpenSearch accepts them by default, but Evenkeel cannot replicate them",
                "Restart the failed masters with their existing disks" + (dead.isEmpty() ? "" : ": " + dead));
    }

    AlertText overloaded() {
        if (cluster.cause() == ClusterCause.UNANSWERED) {
            return AlertText.of(
                    (served().isEmpty() ? "" : "Searches of " + servedServices() + " time out: ") + cluster.cluster()
                            + " hangs or is overloaded",
                    why(),
                    "Evenkeel waits for one slow search to find out which. An update then says whether traffic moves",
                    reason());
        }
        String advice = "Reduce the load. If the search threads stall, the cluster counts as FAILED";
        if (served().stream().anyMatch(ServiceUse::hasReasonToMove)) {
            var staying = new FailoverTexts(false, "Traffic stays on " + cluster.cluster(), List.of(), List.of());
            return planned(Titles.services(served()) + ": " + cluster.cluster() + " is overloaded",
                    FailoverTexts.together(served(), use -> use.hasReasonToMove() ? texts(use) : staying),
                    List.of(advice, reason()));
        }
        return AlertText.of(
                (served().isEmpty() ? "" : "Searches of " + servedServices() + " time out or are rejected: ")
                        + cluster.cluster() + " is overloaded",
                why(),
                served().isEmpty() ? "" : "Traffic is not moved, because the other cluster would be overloaded next",
                advice, reason());
    }

    /**
     * Builds a text from the impact on clients and the failover plan. It always suggests a command, because a change of
     * plan is sent as an update only if the alert has a command.
     */
    private AlertText planned(String impact, FailoverTexts plan, List<String> facts) {
        return AlertText.of(plan.title(impact), Stream.concat(plan.lines().stream(), facts.stream()).toList(),
                plan.next().isEmpty() ? List.of(why()) : plan.next());
    }

    AlertText degraded() {
        if (cluster.isRecovering() && cluster.refusesSearch()) {
            return AlertText.of(
                    cluster.cluster() + " responds again, but rejects the test search. It may have lost its data",
                    why(),
                    "Evenkeel cannot verify this, and does not move traffic. Check whether your clients are served",
                    reason());
        }
        if (cluster.isRecovering() && cluster.cause() != ClusterCause.AUTHENTICATION_FAILS) {
            return AlertText.of(cluster.cluster() + " works again. Evenkeel watches it until it is stable", reason());
        }
        return switch (cluster.cause()) {
            case AUTHENTICATION_FAILS -> AlertText.of(
                    "Authentication fails on " + cluster.cluster() + ": it cannot verify any API key", why(),
                    "Start the nodes that have the security index. Evenkeel does not move traffic for this", reason());
            case CREDENTIALS_REJECTED -> AlertText.of(
                    cluster.cluster() + " rejects Evenkeel's credentials, so Evenkeel cannot check its searches", why(),
                    "Your clients may be unaffected. Renew the API key or the password that the probes use", reason());
            case CANARY_REFUSED ->
                AlertText.of(cluster.cluster() + " rejects the test search, so Evenkeel cannot check its searches",
                        why(), "Check that the canary index is open, and that Evenkeel may read it",
                        "If the canary index is missing, other indices may be missing too", reason());
            case SEARCHES -> AlertText.of("Searches fail or are slow on some nodes of " + cluster.cluster(), why(),
                    "Evenkeel does not replace a node that still responds. Read its log, and restart it", reason());
            case NONE, OBSERVERS, NEVER_ANSWERED, STATUS_REFUSED, REPLACED, RED, UNANSWERED ->
                AlertText.of(cluster.cluster() + " is DEGRADED, but still serves searches", why(),
                        "Evenkeel does not fail over, because the cluster still works", badNodes(), reason());
        };
    }

    AlertText unknown() {
        if (cluster.cause() == ClusterCause.REPLACED) {
            return AlertText.of(
                    "Another cluster responds in place of " + cluster.cluster()
                            + ". It may be empty. Traffic is NOT moved",
                    why(), "Check whether your clients find their data. If not, switch the service", reason());
        }
        return AlertText.of("The state of " + cluster.cluster() + " is unknown. If it fails, traffic is not moved",
                why(), switch (cluster.cause()) {
                    case OBSERVERS ->
                        "Your clients may be unaffected. Fix what the probes report: a certificate, a host name or a"
                                + " proxy";
                    case NEVER_ANSWERED ->
                        "Most vantage points have never had a response from it. Check its addresses and the firewall";
                    case NONE, CANARY_REFUSED, STATUS_REFUSED, CREDENTIALS_REJECTED, AUTHENTICATION_FAILS, SEARCHES,
                            REPLACED, RED, UNANSWERED ->
                        "Too few probe results arrive. To find out why: " + CommandLine.of(new Remedy.Diagnose());
                }, reason());
    }

    /** Returns a line that names the nodes with failing or slow searches, or an empty string if there are none. */
    private String badNodes() {
        var searches = cluster.searches();
        return searches == null || searches.badNodes().isEmpty()
                ? ""
                : "Searches fail or are slow on these nodes: " + String.join(", ", searches.badNodes());
    }

    private Remedy why() {
        return AlertTexts.why(cluster.cluster());
    }

    private String reason() {
        return cluster.cluster() + " is " + cluster.state() + ": " + cluster.reason();
    }

    private String servedServices() {
        return AlertTexts.services(served().stream().map(use -> use.service().value()).toList());
    }

    /** Returns the other cluster of the services, or a description if they have different ones. */
    private static String others(List<ServiceUse> services) {
        var clusters = services.stream().map(ServiceUse::other).distinct().toList();
        return clusters.size() == 1 ? clusters.getFirst().toString() : "the other cluster of each";
    }

    /** Returns the service names with the matching verb, such as {@code search is} or {@code ads, search are}. */
    private static String names(List<ServiceUse> services) {
        return Titles.services(services) + (services.size() == 1 ? " is" : " are");
    }
}
