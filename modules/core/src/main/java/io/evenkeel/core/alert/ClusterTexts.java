package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.SearchQuality;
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

    private List<ServiceUse> served() {
        return uses.stream().filter(ServiceUse::isServed).toList();
    }

    /** Returns whether clients use this cluster. A cluster that belongs to no service is assumed to have clients. */
    boolean hasClients() {
        return uses.isEmpty() || !served().isEmpty();
    }

    /** Returns whether the services of this cluster have failed over successfully, so that users are not affected. */
    boolean isSurvived() {
        return served().isEmpty() && uses.stream().anyMatch(this::isMovedAway) && unproved().isEmpty()
                && withoutWrites().isEmpty();
    }

    private Optional<ServiceUse> withoutWrites() {
        return uses.stream().filter(use -> isMovedAway(use) && use.readOnly().isPresent()).findFirst();
    }

    private Optional<ServiceUse> unproved() {
        return uses.stream().filter(use -> isMovedAway(use) && !use.isProved()).findFirst();
    }

    private boolean isMovedAway(ServiceUse use) {
        return !use.isServed() && use.hasFailedOver();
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
        var unproved = unproved();
        if (unproved.isPresent()) {
            var use = unproved.get();
            return AlertText.of(use.service() + " may still be down. Traffic was moved to " + use.other(),
                    new Remedy.Explain(Subject.of(use.service())), "No search through its DNS name has succeeded yet",
                    use.doubts().orElse(""), reason());
        }
        var readOnly = withoutWrites();
        if (readOnly.isPresent()) {
            var use = readOnly.get();
            return AlertText.of(use.service() + " can search on " + use.other() + ", but its writes fail. "
                    + cluster.cluster() + " is down", why(), use.readOnly().orElse(""), use.doubts().orElse(""),
                    reason());
        }
        var first = uses.getFirst();
        return isSurvived()
                ? AlertText.of(
                        first.service() + " works again, on " + first.other() + ". Nothing protects it until "
                                + cluster.cluster() + " is repaired",
                        why(), "If " + first.other() + " fails too, " + first.service() + " is down",
                        first.doubts().orElse(""), reason())
                : AlertText.of(
                        cluster.cluster() + " is down. If " + first.other() + " fails now, " + names(uses)
                                + " down too",
                        why(), "No user is affected yet. Evenkeel does not repair a cluster", reason());
    }

    /**
     * Builds the text for a failed cluster that still has the traffic of services. If one of these services is not
     * being failed over, the title is about that service.
     */
    private AlertText lost(List<ServiceUse> served) {
        var stuck = served.stream().filter(use -> !texts(use).isMoving()).findFirst().orElse(served.getFirst());
        var texts = texts(stuck);
        var lines = new ArrayList<>(texts.lines());
        served.stream()
                .filter(use -> !use.equals(stuck))
                .forEach(use -> lines.add(use.service() + ": " + texts(use).sentence()));
        served.stream()
                .filter(ServiceUse::fallsBack)
                .forEach(use -> lines.add("Evenkeel's clients and HAProxy search " + use.other() + ". Other clients of "
                        + use.service() + " fail, and so do writes that are not queued"));
        // If the catch-up gate blocks, its line already says what is missing.
        served.stream()
                .filter(use -> !use.equals(stuck) || use.decision().filter(KnownDecision::lacksData).isEmpty())
                .forEach(use -> use.doubts().ifPresent(lines::add));
        lines.add(reason());
        boolean fallsBack = served.stream().allMatch(ServiceUse::fallsBack);
        return AlertText.of(texts.title(names(served) + " down" + (fallsBack ? ", but searches can fall back" : "")),
                lines, texts.next());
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
        var plan = served().stream()
                .filter(use -> use.decision().isPresent())
                .findFirst()
                .map(this::texts)
                .orElseGet(() -> staying(searches));
        return planned(list(served()) + ": " + share, plan, facts);
    }

    /**
     * Describes that traffic stays on a cluster with failing or slow searches. It suggests no switch if load may be the
     * cause, because the load would follow the traffic.
     */
    private FailoverTexts staying(SearchQuality searches) {
        var use = served().getFirst();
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
        var plan = served().stream()
                .filter(use -> use.decision().filter(KnownDecision::hasEvidence).isPresent())
                .findFirst();
        if (plan.isPresent()) {
            return planned(list(served()) + ": " + cluster.cluster() + " is overloaded", texts(plan.get()),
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
        if (cluster.isRecovering() && cluster.cause() != ClusterCause.LOGINS_FAIL) {
            return AlertText.of(cluster.cluster() + " works again. Evenkeel watches it until it is stable", reason());
        }
        return switch (cluster.cause()) {
            case LOGINS_FAIL -> AlertText.of(
                    "Authentication fails on " + cluster.cluster() + ": it cannot verify any API key", why(),
                    "Start the nodes that have the security index. Evenkeel does not move traffic for this", reason());
            case LOGIN_REFUSED -> AlertText.of(
                    cluster.cluster() + " rejects Evenkeel's credentials, so Evenkeel cannot check its searches", why(),
                    "Your clients may be unaffected. Renew the API key or the password of the agents", reason());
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
                        "Your clients may be unaffected. Fix what the agents report: a certificate, a host name or a"
                                + " proxy";
                    case NEVER_ANSWERED ->
                        "Most agents have never had a response from it. Check its addresses and the" + " firewall";
                    case NONE, CANARY_REFUSED, STATUS_REFUSED, LOGIN_REFUSED, LOGINS_FAIL, SEARCHES, REPLACED, RED,
                            UNANSWERED ->
                        "Check the agents";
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

    private static String list(List<ServiceUse> services) {
        return services.stream().map(use -> use.service().value()).collect(Collectors.joining(", "));
    }

    /** Returns the service names with the matching verb, such as {@code search is} or {@code ads, search are}. */
    private static String names(List<ServiceUse> services) {
        return list(services) + (services.size() == 1 ? " is" : " are");
    }
}
