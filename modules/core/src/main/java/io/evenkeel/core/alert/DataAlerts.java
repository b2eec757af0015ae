package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.ExternalIndices;
import io.evenkeel.core.decision.state.DataVerdict;
import io.evenkeel.core.decision.state.KnownDefinitions;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The alerts about the data of a service with external or queued indices. */
final class DataAlerts {

    private static final List<AlertName> NAMES =
            List.of(AlertName.STANDBY_BEHIND, AlertName.WRITES_SPLIT, AlertName.FOLLOWER_ACTIVE, AlertName.INDEX_LOST,
                    AlertName.DEFINITIONS_DIFFER, AlertName.COMPARISON_FAILING);
    /** After an outage, the next comparison needs some time. */
    private static final Duration COMPARED_WITHIN = Duration.ofMinutes(5);

    private final AlertStep step;
    private final AlertState state;

    DataAlerts(AlertStep step) {
        this.step = step;
        this.state = step.state();
    }

    void onTick() {
        for (var service : step.policy().services()) {
            var external = service.external();
            var status = state.services().get(service.id().value());
            if (!service.checksData()) {
                forget(service.id());
            } else if (status != null && !status.isSwitching()) {
                checkLag(service, external == null ? service.queues().getFirst().maxAge() : external.maxAge(),
                        status.active());
                if (external == null) {
                    resolve(AlertName.WRITES_SPLIT, service.id(), service.id() + " has only queued indices");
                    resolve(AlertName.INDEX_LOST, service.id(), service.id() + " has only queued indices");
                } else {
                    checkSplit(service, external, status.active());
                    checkLoss(service, external, status.active());
                }
                checkFollowers(service, status.active());
                checkDefinitions(service, service.other(status.active()));
                checkComparisons(service);
            }
        }
    }

    void forget(ServiceId service) {
        NAMES.forEach(name -> resolve(name, service, "The data of " + service + " is not checked any more"));
    }

    /** In an outage and after a failover, other alerts say what the data lacks. */
    private void checkLag(Service service, Duration delay, ClusterId active) {
        var name = AlertName.STANDBY_BEHIND;
        var verdict = state.comparisons().judge(service, service.standby(), step.now());
        if (!active.equals(service.primary())) {
            resolve(name, service.id(), service.id() + " runs on " + active + " now");
        } else if (verdict.allowsMove()) {
            resolve(name, service.id(), verdict.detail());
        } else if (works(service.primary()) && works(service.standby())) {
            String why = verdict instanceof DataVerdict.Behind
                    ? service.standby() + " is behind"
                    : "its data cannot be compared";
            var survivor = state.comparisons().judgeSurvivor(service, service.standby(), step.now(), step.now());
            reportAfter(delay, name, Severity.WARN, service.id(),
                    AlertText.of(
                            service.id() + (survivor.allowsMove() ? " would refuse a switch" : " would not fail over")
                                    + ", because " + why,
                            new Remedy.CheckFailover(service.id()), verdict.detail()));
        } else {
            state.begun().remove(subject(name, service.id()));
        }
    }

    private void checkDefinitions(Service service, ClusterId inactive) {
        var name = AlertName.DEFINITIONS_DIFFER;
        var lasting = state.comparisons().definitions(service).map(known -> known.lasting(service)).orElse(List.of());
        if (lasting.isEmpty()) {
            resolve(name, service.id(), "both clusters have the same definitions");
            return;
        }
        boolean breaks = state.comparisons().doubts(service, inactive).describeBrokenSearches().isPresent();
        String title = breaks
                ? inactive + " would break searches of " + service.id() + ": "
                : "The clusters of " + service.id() + " may answer differently: ";
        var effect = Stream
                .of("Searches do not fall back, and a switch is refused. A failover from a dead cluster still works")
                .filter(_ -> breaks);
        var differences = lasting.stream().map(found -> found.describe(service.primary(), service.standby()));
        reportAfter(Duration.ZERO, name, breaks ? Severity.PAGE : Severity.WARN, service.id(),
                AlertText.of(
                        title + Plural.of(lasting.size(), "definition")
                                + (lasting.size() == 1 ? " differs" : " differ"),
                        Stream.concat(effect, differences).toList(), List.of(new Remedy.Compare(service.id(), null))));
    }

    /** While a cluster is down, its own alert explains why nothing is compared. */
    private void checkComparisons(Service service) {
        var name = AlertName.COMPARISON_FAILING;
        var reasons = Stream.concat(
                state.comparisons()
                        .definitions(service)
                        .map(KnownDefinitions::problem)
                        .map("definitions: "::concat)
                        .stream(),
                state.comparisons()
                        .queues(service, service.standby())
                        .flatMap(known -> known.describeOldComparison(step.now()).stream()))
                .toList();
        if (reasons.isEmpty()) {
            resolve(name, service.id(), "the clusters are compared again");
        } else if (works(service.primary()) && works(service.standby())) {
            reportAfter(COMPARED_WITHIN, name, Severity.WARN, service.id(),
                    AlertText.of(
                            "The clusters of " + service.id() + " are not compared. A difference would go unnoticed",
                            reasons, List.of(new Remedy.Compare(service.id(), null))));
        } else {
            state.begun().remove(subject(name, service.id()));
        }
    }

    private boolean works(ClusterId cluster) {
        var known = state.clusters().get(cluster.value());
        return known != null && (known.state() == ClusterState.HEALTHY || known.state() == ClusterState.DEGRADED);
    }

    /** Waits for another comparison, because a deletion that is being replicated looks the same. */
    private void checkSplit(Service service, ExternalIndices external, ClusterId active) {
        var name = AlertName.WRITES_SPLIT;
        var old = service.other(active);
        var move = state.moves().get(service.id().value());
        var indices =
                move == null ? List.<String>of() : state.comparisons().findUncopiedWrites(service, old, move.at());
        if (indices.isEmpty()) {
            resolve(name, service.id(), active + " has the newest writes of " + old);
        } else {
            reportAfter(external.interval().multipliedBy(2), name, Severity.PAGE, service.id(),
                    AlertText.of(
                            "Clients of " + service.id() + " wrote to " + old + " after traffic moved. " + active
                                    + " lacks these writes",
                            new Remedy.Explain(Subject.of(service.id())), "Indices: " + String.join(", ", indices),
                            "Restart the clients that keep old connections. Then copy their writes to " + active));
        }
    }

    /** Waits for another comparison, because a new index has no shards at first. The writer checks queued indices. */
    private void checkLoss(Service service, ExternalIndices external, ClusterId active) {
        var name = AlertName.INDEX_LOST;
        var loss = state.comparisons().describeOwnLoss(service, active);
        if (loss.isEmpty() || !works(active)) {
            resolve(name, service.id(), loss.isEmpty() ? active + " has its indices" : "See the alert about " + active);
            return;
        }
        var other = service.other(active);
        reportAfter(external.interval().multipliedBy(2), name, Severity.PAGE, service.id(),
                Labels.of(name, Labels.CLUSTER, active.value()),
                AlertText.of(service.id() + " lacks data on " + active + ": " + loss.get(),
                        new Remedy.CheckFailover(service.id()),
                        "Searches fail or find too little. Evenkeel does not move traffic for this",
                        "Repair " + active + ". Or, if " + other + " has the data: "
                                + CommandLine.of(new Remedy.Switch(service.id(), other))));
    }

    private void checkFollowers(Service service, ClusterId active) {
        var name = AlertName.FOLLOWER_ACTIVE;
        state.comparisons()
                .describeFollowers(service, active)
                .ifPresentOrElse(
                        steps -> reportAfter(Duration.ZERO, name, Severity.PAGE, service.id(),
                                AlertText.of("Writes fail for " + service.id() + ": " + active + " is a CCR follower",
                                        new Remedy.Explain(Subject.of(service.id())), steps)),
                        () -> resolve(name, service.id(), active + " is no CCR follower"));
    }

    /** The numbers change with each comparison, so only a new title is published again. */
    private void reportAfter(Duration delay, AlertName name, Severity severity, ServiceId service, AlertText text) {
        reportAfter(delay, name, severity, service, Labels.of(name, Labels.SERVICE, service.value()), text);
    }

    private void reportAfter(Duration delay, AlertName name, Severity severity, ServiceId service,
            SortedMap<String, String> labels, AlertText text) {
        String subject = subject(name, service);
        var since = state.begun().get(subject);
        if (since == null) {
            since = step.now();
            state.begun().put(subject, since);
        }
        var open = state.open().get(subject);
        if (!step.now().isBefore(since.plus(delay)) && (open == null || !open.alert().title().equals(text.title()))) {
            step.report(new Problem(subject, new IncidentId(subject, since).toString(), severity, labels, text, since));
        }
    }

    private void resolve(AlertName name, ServiceId service, String line) {
        state.begun().remove(subject(name, service));
        step.resolve(subject(name, service), line);
    }

    private static String subject(AlertName name, ServiceId service) {
        return service + "/" + name.label();
    }
}
