package io.evenkeel.core.alert;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.ClockFault;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Times;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Builds the texts of alerts about Evenkeel itself, about conditions that stop its actions, and about action outcomes.
 */
final class AlertTexts {

    private static final int NAMED_NODES = 10;

    private AlertTexts() {}

    static AlertText silent(List<KnownVantage> affected, AlertPolicy policy) {
        var first = affected.getFirst();
        if (policy.isOwn(first.vantage())) {
            return AlertText.of("Evenkeel has no recent probe results for " + clusters(affected), why(first.cluster()),
                    RunProblems.CHECK_OWN_HOST, first.reason());
        }
        return AlertText.of(
                "No results from the agents of vantage " + first.vantage().name()
                        + ". Evenkeel continues with the others",
                why(first.cluster()),
                "Start the agents of " + first.vantage().name() + " again, or fix their connection to Kafka",
                "Affected clusters: " + clusters(affected), first.reason());
    }

    static AlertText unreliable(List<KnownVantage> affected, AlertPolicy policy) {
        var first = affected.getFirst();
        if (policy.isOwn(first.vantage())) {
            return AlertText.of("Evenkeel does not trust its own probes, and ignores their failures",
                    why(first.cluster()), "Check the network and the CPU of its host",
                    "Clusters: " + clusters(affected), first.reason());
        }
        return AlertText.of("vantage " + first.vantage().name() + " is unreliable", why(first.cluster()),
                "Evenkeel ignores the failures that it reports. Check its host and network",
                "Clusters: " + clusters(affected), first.reason());
    }

    private static String clusters(List<KnownVantage> affected) {
        return affected.stream().map(known -> known.cluster().value()).sorted().collect(Collectors.joining(", "));
    }

    static AlertText blind(Collection<KnownCluster> clusters, Collection<KnownVantage> vantages, AlertPolicy policy) {
        var silent = vantages.stream().map(known -> known.vantage().name()).distinct().sorted().toList();
        var failed = clusters.stream()
                .filter(cluster -> cluster.state() == ClusterState.FAILED)
                .map(cluster -> cluster.cluster().value())
                .toList();
        return AlertText.of("Evenkeel does not know the state of any cluster, so it cannot detect failures",
                new Remedy.Diagnose(),
                "Check whether your clients are served. "
                        + policy.advise("Then start the agents, or fix their connection to Kafka"),
                failed.isEmpty() ? "" : "Clusters that had already failed: " + String.join(", ", failed),
                silent.isEmpty() ? "" : "No results from: " + String.join(", ", silent));
    }

    static AlertText actionsStalled() {
        return AlertText.of("Evenkeel cannot act: no process is executing its decisions", new Remedy.ListAlerts(),
                "Even if other alerts say that Evenkeel is acting, replace nodes and move traffic manually",
                "Read the logs of the pipeline");
    }

    static AlertText noPager(Set<String> pagers) {
        return AlertText.of("Pages reach nobody: no channel delivers them",
                List.of("Channels: " + pagers.stream().sorted().collect(Collectors.joining(", ")),
                        "Until a channel recovers, check alerts with: " + CommandLine.of(new Remedy.ListAlerts())),
                pagers.stream().sorted().limit(1).map(Remedy.TestChannel::new).toList());
    }

    static AlertText incomplete(NodeId node, OperationProgress progress) {
        boolean isOverdue = progress.status() == OperationProgress.Status.OVERDUE;
        return AlertText.of(
                node + (isOverdue
                        ? " was replaced, but no new node has come up"
                        : " is being replaced. The new node is not up yet"),
                List.of(progress.reason(),
                        "Evenkeel replaces no other node of " + node.cluster() + " until the new node is UP"),
                isOverdue ? List.of(new Remedy.ExplainIncident(progress.incident())) : List.of());
    }

    static AlertText following(OperationProgress progress) {
        return AlertText.of(
                progress.status() == OperationProgress.Status.OVERDUE
                        ? "clients of service " + progress.subject() + " do not reach its active cluster"
                        : "Traffic of service " + progress.subject()
                                + " has moved. Clients follow when their DNS entry expires",
                new Remedy.Explain(new Subject.Named(progress.subject())), progress.reason());
    }

    static AlertText notReady(TrafficCheck check) {
        return AlertText.of("a failover of service " + check.service() + " would not work now", check.problems(),
                List.of(new Remedy.CheckFailover(check.service())));
    }

    static AlertText healthCheckFails(DecisionPolicy.Service service, ClusterId cluster) {
        String risk = cluster.equals(service.primary())
                ? "will move service " + service.id() + " to " + service.standby()
                : "cannot fail over service " + service.id();
        return AlertText.of(cluster + " works, but fails Route 53's check of /health", new Remedy.Diagnose(),
                "If Evenkeel stops or is in dry run, Route 53 " + risk,
                "Fix the process 'evenkeel node-health', its credentials, or the network path from Route 53");
    }

    static AlertText route53Decides(ServiceStatus status) {
        return AlertText.of("Route 53 alone routes service " + status.service() + ": " + status.steering().reason(),
                new Remedy.CheckFailover(status.service()), "Route 53's own health checks decide whether traffic moves."
                        + " They ignore holds, and do not verify the standby's data");
    }

    static AlertText regionUnreachable(DecisionPolicy.Service service) {
        return AlertText.of(
                "Evenkeel is cut off from " + service.placement().primary() + ", where service " + service.id()
                        + " runs",
                why(service.primary()),
                "The agent there does not report, and the pipeline cannot search " + service.primary(),
                "Traffic is not moved, because too few vantage points see a failure",
                "Check whether your clients are served. If they are not, switch the service");
    }

    static AlertText storm(StopCause stop, List<String> nodes) {
        var cluster = new ClusterId(stop.scope());
        return AlertText.of(cluster + ": " + stop.finding() + ". Evenkeel replaces no nodes", why(cluster),
                "The failures probably share one cause. Find it first", resume(Subject.of(cluster)),
                nodes.isEmpty()
                        ? ""
                        : "Nodes: " + nodes.stream().limit(NAMED_NODES).collect(Collectors.joining(", "))
                                + (nodes.size() > NAMED_NODES ? ", and more" : ""));
    }

    static AlertText impaired(String incident, StopCause stop) {
        String zone = stop.scope();
        return AlertText.of("a whole zone is failing: " + stop.finding(), new Remedy.ExplainIncident(incident),
                "Evenkeel replaces no node in " + zone, resume(new Subject.Zone(zone)),
                "Consider moving traffic out of the zone manually (zonal shift)");
    }

    private static String resume(Subject subject) {
        return "If the instances are lost, let Evenkeel replace them: " + CommandLine.of(new Remedy.Resume(subject));
    }

    static AlertText circuitBreakerTripped(String incident, StopCause stop) {
        return AlertText.of("Evenkeel has stopped all replacements: " + stop.finding(),
                new Remedy.ExplainIncident(incident), "Services still fail over. No node is replaced until you run: "
                        + CommandLine.of(new Remedy.Resume(Subject.everything())));
    }

    static AlertText factsMissing(String cluster, String problem) {
        return AlertText.of("Evenkeel cannot read all the data that it needs to replace nodes of " + cluster,
                why(new ClusterId(cluster)), problem,
                "If a node fails, a safety gate may block its replacement until Evenkeel can read this data");
    }

    static AlertText ruleError(String cluster, String error) {
        var retry = new Remedy.Resume(new Subject.Named(cluster));
        return AlertText.of("Evenkeel has an internal error and takes no action for " + cluster, retry,
                "Check the cluster manually. Then let Evenkeel try again: " + CommandLine.of(retry),
                "This is a bug. The record that caused it is on the topic dead-letters", error);
    }

    /** @param clusters the clusters that are not being checked; empty if none of them was ever evaluated */
    static AlertText stalled(List<String> clusters, Instant since, Instant now, AlertPolicy policy) {
        String names = String.join(", ", clusters);
        return AlertText.of("Evenkeel is not checking " + switch (clusters.size()) {
            case 0 -> "some clusters";
            case 1, 2, 3 -> names;
            default -> clusters.size() + " clusters";
        } + ". Failures there go unnoticed", new Remedy.Diagnose(),
                "Check whether your clients are served. "
                        + policy.advise("Then fix the pipeline, Kafka or the brokers' clocks"),
                "Last check: " + Times.minute(since, now), clusters.size() > 3 ? "Clusters: " + names : "");
    }

    static AlertText clockJumped(ClockFault fault) {
        return AlertText.of("Kafka's clock has jumped. Evenkeel takes no action, and other alerts may be late",
                fault.lines(), List.of(new Remedy.Diagnose()));
    }

    static AlertText notDelivering(Delivery delivery) {
        return AlertText.of("channel " + delivery.channel() + " does not deliver",
                new Remedy.TestChannel(delivery.channel()),
                delivery.outcome() == Delivery.Outcome.HANDED_OVER
                        ? "Evenkeel uses " + delivery.via() + " instead"
                        : "No other channel takes over. Evenkeel keeps trying",
                delivery.detail());
    }

    static String ended(ActionOutcome outcome) {
        var command = outcome.request().command();
        String action = (command.action() == Action.FAIL_OVER ? "failover of " : "replacement of ") + command.subject();
        // The process of an earlier attempt may have died during its call. These outcomes do not show its effect.
        boolean isOpen = outcome.attempt() > 1 && (outcome.status() == ActionOutcome.Status.POSTPONED
                || outcome.status() == ActionOutcome.Status.FAILED);
        return switch (outcome.status()) {
            case SUCCEEDED, STARTED -> "AWS has accepted the " + action + ": ";
            case ALREADY_DONE -> "The " + action + " needs no further call to AWS: ";
            case REFUSED -> "Stopped the " + action + " right before the call: ";
            case POSTPONED -> "The " + action + " is delayed, Evenkeel tries again: ";
            case FAILED -> "The " + action + " failed: ";
            case UNKNOWN_EFFECT ->
                "The " + action + " may have happened. Evenkeel checks the state in AWS before it retries: ";
        } + outcome.detail() + (isOpen ? ". An earlier attempt may have made the call" : "");
    }

    /** Returns {@code service search}, {@code services ads, search} or {@code 10 services}. */
    static String services(List<String> names) {
        return Titles.isTooLong(names)
                ? names.size() + " services"
                : (names.size() == 1 ? "service " : "services ") + String.join(", ", names);
    }

    static Remedy why(ClusterId cluster) {
        return new Remedy.Explain(Subject.of(cluster));
    }
}
