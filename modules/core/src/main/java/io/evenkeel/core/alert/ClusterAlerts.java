package io.evenkeel.core.alert;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.SearchQuality.Finding;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the alerts about clusters and the services that use them. A cluster has a single alert, whose name,
 * severity and text follow its state.
 */
final class ClusterAlerts {

    /**
     * How long the page about a failed cluster waits for the failover decision. The vote of the last vantage point can
     * take a probe interval and two confirmations, and the decision follows that vote.
     */
    private static final Duration PLANNED_WITHIN = Duration.ofSeconds(10);
    /**
     * How long a page about failing searches waits for a failover decision. The wait is short, because that decision
     * may never come.
     */
    private static final Duration DECIDED_WITHIN = Duration.ofSeconds(3);

    /** A cluster keeps failing if it fails again after two recoveries within this time. */
    private static final Duration RELAPSE_WITHIN = Duration.ofMinutes(10);

    private final AlertStep step;
    private final AlertState state;

    ClusterAlerts(AlertStep step) {
        this.step = step;
        this.state = step.state();
    }

    void on(ClusterTransition transition) {
        state.comparisons().noteOutage(transition);
        if (transition.to() != ClusterState.FAILED) {
            state.begun().remove(planOf(transition.cluster()));
        } else if (transition.from() != ClusterState.FAILED) {
            state.begun().put(planOf(transition.cluster()), step.now());
        }
        if (transition.to() == ClusterState.RETIRED) {
            state.clusters().remove(transition.cluster().value());
            new NodeAlerts(step).onClusterRetired(transition.cluster());
            step.resolve(transition.cluster().value(), transition.cluster() + " is retired");
            return;
        }
        var before = state.clusters().get(transition.cluster().value());
        var known = before == null ? KnownCluster.of(transition) : KnownCluster.of(transition).after(before);
        state.clusters().put(transition.cluster().value(), known);
        if (before != null && before.isLost() && !known.isLost()) {
            // Update the node alerts first, while the cluster alert still inhibits them.
            new NodeAlerts(step).onClusterReturned(transition.cluster());
        }
        if (transition.to() == ClusterState.HEALTHY) {
            step.policy()
                    .using(transition.cluster())
                    .forEach(service -> state.decisions().remove(key(service.id(), transition.cluster())));
        }
        update(transition.cluster());
    }

    /** @param decision the verdict on the failover of a service */
    void on(ActionVerdict decision) {
        var cluster = new ClusterId(IncidentId.parse(decision.incident()).orElseThrow().subject());
        String key = decision.subject() + "@" + cluster;
        switch (decision.verdict()) {
            case ACT, DRY_RUN, WAIT, REFUSE -> {
                var known = state.decisions().get(key);
                state.decisions().put(key, KnownDecision.of(decision, known));
            }
            case CLOSED -> state.decisions().remove(key);

        }
        update(cluster);
    }

    void on(ServiceStatus status) {
        var before = state.services().get(status.service().value());
        if (before != null && !before.active().equals(status.active())) {
            state.moves().put(status.service().value(), new KnownMove(status.since(), false));
            var move = Objects.requireNonNullElse(status.move(), new TrafficMove(status.since(), false));
            step.policy()
                    .using(before.active())
                    .stream()
                    .filter(service -> service.id().equals(status.service()))
                    .forEach(service -> state.comparisons().noteMove(service, before.active(), move));
        }
        state.services().put(status.service().value(), status);
        updateBothSides(status);
    }

    void on(TrafficCheck check) {
        var status = state.services().get(check.service().value());
        var move = state.moves().get(check.service().value());
        if (status != null && move != null && check.searchable()
                && Objects.equals(check.name(), status.active().value())) {
            state.moves().put(check.service().value(), new KnownMove(move.at(), true));
            updateBothSides(status);
        }
    }

    void on(FallbackAliasReading reading) {
        var status = state.services().get(reading.service().value());
        if (reading.present() != null) {
            state.fallbackAliases().put(key(reading.service(), reading.cluster()), reading.present());
        }
        if (status != null) {
            update(status.active());
        }
    }

    private void updateBothSides(ServiceStatus status) {
        step.policy().services().stream().filter(service -> service.id().equals(status.service())).forEach(service -> {
            update(service.primary());
            update(service.standby());
        });
    }

    void on(ActionOutcome outcome, Command.FailOver over) {

        var known = state.decisions().get(key(over.service(), over.from()));
        if (known != null && outcome.status().isEnd()) {
            state.decisions().put(key(over.service(), over.from()), known.attempted(AlertTexts.ended(outcome)));
        }
        update(over.from());
    }

    /**
     * Re-evaluates waiting alerts, so that a page is sent even if the decision or a broader cause does not arrive in
     * time.
     */
    void onTick() {
        for (var service : step.policy().services()) {
            var protection = new ProtectionAlerts(step, service);
            protection.checkStandby();
            protection.checkLasting();
        }
        state.clusters().values().stream().filter(this::isPending).forEach(cluster -> update(cluster.cluster()));
        // While configuration files differ, this process may have the file that lacks a newly added service.
        if (state.open()
                .values()
                .stream()
                .noneMatch(open -> open.alert().label(Labels.NAME).equals(AlertName.POLICY_DIFFERS.label()))) {
            forgetRemovedServices();
        }
    }

    private void forgetRemovedServices() {
        var configured = step.policy().services().stream().map(Service::id).toList();
        state.services()
                .values()
                .stream()
                .map(ServiceStatus::service)
                .filter(service -> !configured.contains(service))
                .toList()
                .forEach(this::forget);
    }

    /** Resolves the alerts of a service that was removed from the configuration. Nothing else would resolve them. */
    private void forget(ServiceId service) {
        new DataAlerts(step).forget(service);
        new DataAlerts(step).resolve(AlertName.SERVICE_UNPROTECTED, service,
                service + " is not in the configuration any more");
        for (var subject : List.of(ProtectionAlerts.onStandby(service), service + "/progress", service + "/readiness",
                service + "/route53", service + "/link", service + "/health-check")) {
            step.resolve(subject, service + " is not in the configuration any more");
        }
    }

    /** Returns whether the alert of the cluster can become a page through the passage of time alone. */
    private boolean isPending(KnownCluster cluster) {
        var open = state.open().get(cluster.cluster().value());
        return open != null && (open.alert().severity() == Severity.INFO || cluster.state() == ClusterState.DEGRADED
                || cluster.state() == ClusterState.OVERLOADED || hasMovedFrom(cluster));
    }

    /**
     * Returns whether the cluster is FAILED and a service uses its other cluster. The alert then says whether that
     * other cluster works and can search the indices, so it is updated at each tick.
     */
    private boolean hasMovedFrom(KnownCluster cluster) {
        return cluster.state() == ClusterState.FAILED && step.policy()
                .using(cluster.cluster())
                .stream()
                .anyMatch(service -> !use(service, cluster.cluster()).isServed());
    }

    private static String key(ServiceId service, ClusterId from) {
        return service + "@" + from;
    }

    void update(ClusterId id) {
        var known = state.clusters().get(id.value());
        if (known == null) {
            return;
        }
        var cluster = withVoters(known);
        if (cluster.state() == ClusterState.HEALTHY) {
            step.resolve(id.value(), id + " is healthy again");
        } else if (!awaitsDecision(cluster) || !state.open().contains(id.value())) {
            step.report(problem(cluster));
        }
        step.policy().using(id).forEach(service -> new ProtectionAlerts(step, service).checkStandby());
    }

    /**
     * Returns the cluster as QUORUM_LOST if too many of its master-eligible nodes are dead, even before the HEALTH
     * application has detected that no master is elected.
     */
    private KnownCluster withVoters(KnownCluster cluster) {
        if (cluster.state() != ClusterState.HEALTHY && cluster.state() != ClusterState.DEGRADED) {
            return cluster;
        }
        var dead = state.nodes()
                .values()
                .stream()
                .filter(node -> node.dead() && node.masterEligible() && node.node().cluster().equals(cluster.cluster()))
                .toList();
        return dead.stream()
                .max(Comparator.comparing(KnownNode::since))
                .filter(last -> last.since().isAfter(cluster.since()))
                // With two master-eligible nodes, Elasticsearch lets only one vote, so losing the other is harmless.
                .filter(last -> last.voters().expected() > 2)
                .filter(last -> last.voters().expected() - dead.size() < last.voters().needed())
                .map(last -> cluster.withoutQuorum(last, dead.size()))
                .orElse(cluster);
    }

    private Problem problem(KnownCluster cluster) {
        var uses = step.policy()
                .using(cluster.cluster())
                .stream()
                .map(service -> use(service, cluster.cluster()))
                .toList();
        var texts = new ClusterTexts(cluster, uses, step.now());
        var problem = problem(cluster, uses, texts);
        return texts.affectsClients() ? problem : problem.withLabel(Labels.IMPACT, Labels.NO_IMPACT);
    }

    private Problem problem(KnownCluster cluster, List<ServiceUse> uses, ClusterTexts texts) {
        return switch (cluster.state()) {
            case FAILED -> isUndecided(cluster, uses)
                    ? problem(cluster, AlertName.CLUSTER_FAILED, Severity.INFO, texts.undecided())
                    : problem(cluster, AlertName.CLUSTER_FAILED, texts.isSurvived() ? Severity.WARN : Severity.PAGE,
                            texts.failed());
            case OVERLOADED -> problem(cluster, AlertName.CLUSTER_OVERLOADED,
                    texts.hasClients() && !isUndecided(cluster, uses) ? Severity.PAGE : Severity.WARN,
                    texts.overloaded());
            case QUORUM_LOST -> problem(cluster, AlertName.CLUSTER_QUORUM_LOST,
                    cluster.equals(state.clusters().get(cluster.cluster().value()))
                            ? Severity.PAGE
                            : step.pageUnlessExplained(cluster.since()),
                    texts.quorumLost(state.nodes().values()));
            case DEGRADED -> degraded(cluster, texts);
            case UNKNOWN, HEALTHY,
                    RETIRED ->
                cluster.ruleError() == null
                        ? problem(cluster, AlertName.CLUSTER_UNKNOWN,
                                cluster.needsPage() ? Severity.PAGE : Severity.WARN, texts.unknown())
                        : problem(cluster, AlertName.RULE_ERROR, Severity.PAGE,
                                AlertTexts.ruleError(cluster.cluster().value(), cluster.ruleError()));
        };
    }

    private Problem degraded(KnownCluster cluster, ClusterTexts texts) {
        var searches = cluster.searches();
        if (searches != null && searches.finding().harmsClients()
                && cluster.cause() != ClusterCause.AUTHENTICATION_FAILS) {
            var name = searches.finding() == Finding.FAILING ? AlertName.SEARCHES_FAILING : AlertName.SEARCHES_SLOW;
            return problem(cluster, name,
                    texts.hasClients() && !awaitsDecision(cluster) && !mayBeOvertaken(cluster)
                            ? Severity.PAGE
                            : Severity.WARN,
                    texts.badSearches(searches));
        }
        // A canary index that never existed is a setup mistake and does not indicate data loss.
        boolean hasLostCanary = cluster.cause() == ClusterCause.CANARY_REFUSED && cluster.from() != ClusterState.UNKNOWN
                && step.outlastsRestart(cluster.since());
        boolean mayLackData = hasLostCanary || (cluster.isRecovering() && cluster.refusesSearch());
        boolean pages = cluster.cause() == ClusterCause.AUTHENTICATION_FAILS || (mayLackData && texts.hasClients());
        return problem(cluster, AlertName.CLUSTER_DEGRADED, pages ? Severity.PAGE : Severity.WARN, texts.degraded());
    }

    /**
     * Returns whether an alert about failing or slow searches should wait for the DECISION application, because a
     * service may fail over at this error rate. Until the new decision arrives, the stored decision may refer to an
     * earlier state.
     */
    private boolean awaitsDecision(KnownCluster cluster) {
        return cluster.state() == ClusterState.DEGRADED && Finding.of(cluster.searches()).harmsClients()
                && !step.hasLasted(cluster.since(), DECIDED_WITHIN);
    }

    /**
     * Returns whether a page about the error rate may soon be superseded. Searches also fail while a cluster is going
     * down, and such a page would be outdated on arrival. So the page waits if a node has just failed, or if the HEALTH
     * application has not evaluated the newest probe results.
     */
    private boolean mayBeOvertaken(KnownCluster cluster) {
        var open = state.open().get(cluster.cluster().value());
        if ((open != null && open.alert().severity() == Severity.PAGE)
                || step.pageUnlessExplained(cluster.since()) == Severity.PAGE) {
            return false;
        }
        return state.watermarks().isStalled(cluster.cluster(), step.now().minus(DECIDED_WITHIN)) || state.nodes()
                .values()
                .stream()
                .anyMatch(node -> node.dead() && node.node().cluster().equals(cluster.cluster())
                        && step.pageUnlessExplained(node.since()) != Severity.PAGE);
    }

    private static String planOf(ClusterId cluster) {
        return cluster + "/plan";
    }

    /**
     * Returns whether the page about a cluster should still wait for the failover decision. The wait counts from the
     * time at which the ALERT application received the failure, because after a Kafka outage DECISION receives it
     * equally late.
     */
    private boolean isUndecided(KnownCluster cluster, List<ServiceUse> uses) {
        var arrivedAt = state.begun().get(planOf(cluster.cluster()));
        return step.now()
                .isBefore(arrivedAt == null ? cluster.since().plus(DECIDED_WITHIN) : arrivedAt.plus(PLANNED_WITHIN))
                && uses.stream()
                        .anyMatch(use -> use.isServed() && use.decision().map(KnownDecision::awaitsVotes).orElse(true));
    }

    private static Problem problem(KnownCluster cluster, AlertName name, Severity severity, AlertText text) {
        String id = cluster.cluster().value();
        return new Problem(id, cluster.incident(), severity, Labels.of(name, Labels.CLUSTER, id), text,
                cluster.firstFailureAt());
    }

    private ServiceUse use(Service service, ClusterId cluster) {
        var status = state.services().get(service.id().value());
        var active = status == null ? service.primary() : status.active();
        var other = service.other(cluster);
        var known = state.clusters().get(other.value());
        var move = state.moves().get(service.id().value());
        var own = state.clusters().get(cluster.value());
        boolean movedInOutage = move != null && own != null && move.at().isAfter(own.firstFailureAt());
        var readOnly = status != null && active.equals(cluster)
                ? describeReadOnlyAfterMove(service, status)
                : state.comparisons().describeReadOnly(service, other);
        return new ServiceUse(service.id(), other, known == null ? ClusterState.UNKNOWN : known.state(),
                active.equals(cluster), hasFailedOver(service, status) || movedInOutage,
                move != null && move.proved() && state.comparisons().checks().describeFailure(service, other).isEmpty(),
                Boolean.TRUE.equals(state.fallbackAliases().get(key(service.id(), other))) && known != null
                        && !known.isLost(),
                state.allowsSwitch(service.id()), decision(service, cluster), readOnly,
                describeCaveats(service, other, known, own),
                state.comparisons().outages().countRecoveries(cluster, step.now().minus(RELAPSE_WITHIN)) > 1,
                Optional.ofNullable(step.policy().clientUrls().get(cluster)));
    }

    /** Describes why the passive cluster would still reject writes after a move, which removes Evenkeel's own block. */
    private Optional<String> describeReadOnlyAfterMove(Service service, ServiceStatus status) {
        var passive = service.other(status.active());
        var followers = state.comparisons().agents().describeFollowers(service, passive);
        if (followers.isPresent()) {
            return followers;
        }
        var block = state.comparisons().checks().describeUnexpectedBlock(service, passive, status.hasWriteBlock());
        if (block.isPresent() && IndexAlerts.mayBeForgotten(status, block.get())) {
            return Optional.of(block.get() + ". The move removes the block only if Evenkeel has set it");
        }
        return block;
    }

    /** @param left the cluster that traffic would move away from */
    private Optional<String> describeCaveats(Service service, ClusterId cluster, @Nullable KnownCluster known,
            @Nullable KnownCluster left) {
        var unchecked = service.describeUnchecked(cluster);
        if (unchecked.isPresent()) {
            return unchecked;
        }
        var data = state.comparisons().about(service, cluster, step.now());
        var lastWrites = Stream.ofNullable(left)
                .filter(each -> each.state().isLost())
                .flatMap(_ -> data.describeCompleteness().stream());
        var red = Stream.ofNullable(known)
                .filter(each -> each.cause() == ClusterCause.RED)
                .map(_ -> cluster + " has a red index");
        return Stream.of(lastWrites, data.describeProblems().stream(), red)
                .flatMap(part -> part)
                .reduce((one, other) -> one + "; " + other);
    }

    /**
     * Returns the failover decision. Ignores one that predates the failure, because it says that the cluster has not
     * failed. Also ignores one that predates an overload, because it may promise a failover.
     */
    private Optional<KnownDecision> decision(Service service, ClusterId from) {
        var cluster = state.clusters().get(from.value());
        boolean hasFailed = cluster != null && cluster.state() == ClusterState.FAILED;
        var overloadedSince = cluster != null && cluster.state() == ClusterState.OVERLOADED ? cluster.since() : null;
        return Optional.ofNullable(state.decisions().get(key(service.id(), from)))
                .filter(decision -> !hasFailed || decision.hasEvidence())
                .filter(decision -> overloadedSince == null || decision.verdict() == Verdict.ACT
                        || !decision.at().isBefore(overloadedSince))
                .map(state::withHoldFile);
    }

    private static boolean hasFailedOver(Service service, @Nullable ServiceStatus status) {
        return status != null && status.active().equals(service.standby());
    }

}
