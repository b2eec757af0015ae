package io.evenkeel.core.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertInput;
import io.evenkeel.core.alert.AlertPolicy;
import io.evenkeel.core.alert.AlertRules;
import io.evenkeel.core.alert.AlertState;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.decision.DecisionOutput;
import io.evenkeel.core.decision.DecisionRules;
import io.evenkeel.core.decision.DecisionWorld;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideKeys;
import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Three masters and two data nodes of {@code primary}, its {@code standby}, and a person on call. What HEALTH reports
 * goes through the rules of decisions, alerts and notifications, tick by tick. Requests stay open until the test ends
 * them.
 */
final class NightWorld {

    static final ClusterId PRIMARY = new ClusterId("primary");
    static final ClusterId STANDBY = new ClusterId("standby");
    private static final List<String> NODES = List.of("d1", "d2", "m1", "m2", "m3");
    private static final List<String> VANTAGES = List.of("va", "vb", "vc");
    private static final Instant MIDNIGHT = Instant.parse("2026-12-18T00:00:00Z");
    private static final String HOLD_ID = "3f9a1c2b";

    private final DecisionPolicy policy;
    private final NotificationPolicy notificationPolicy;
    private final AlertPolicy alertPolicy;
    private final DecisionState decisions = new DecisionState(_ -> 0);
    private final AlertState alerts = new AlertState(_ -> 0);
    private final NotificationState notifications = new NotificationState();
    private final Map<String, NodeState> nodes = new TreeMap<>();
    private final Map<ClusterId, ClusterState> clusters = new HashMap<>();
    private final List<ActionRequest> requests = new ArrayList<>();
    final List<Notification> sent = new ArrayList<>();
    private Instant now = MIDNIGHT.plus(Duration.ofHours(19));
    private long version = 1;
    private Consumer<Alert> listener = _ -> {};

    NightWorld() {
        this(List.of("search"));
    }

    /** @param names of the services, which all run on {@code primary} */
    NightWorld(List<String> names) {
        var services =
                names.stream().map(name -> new DecisionPolicy.Service(new ServiceId(name), PRIMARY, STANDBY)).toList();
        policy = DecisionPolicy.defaults("r1", services)
                .withArmed(true)
                .with(SafetyPolicy.defaults().with(FactUse.OFF));
        notificationPolicy = NotificationPolicy.oneRoute("pager").with(services);
        alertPolicy = notificationPolicy.forAlerts();
        services.forEach(service -> read(DecisionWorld.onPrimary(service)));
        for (var cluster : List.of(PRIMARY, STANDBY)) {
            VANTAGES.forEach(vantage -> vantage(cluster, vantage, VantageState.VOTING));
            NODES.forEach(node -> node(cluster, node, NodeState.UP));
            cluster(cluster, ClusterState.HEALTHY);
        }
        at("20:00:00");
    }

    NightWorld reports(ProblemReported problem) {
        alert(new AlertInput.Reported(problem));
        return this;
    }

    /** Ticks each second until then. */
    NightWorld at(String time) {
        var until = MIDNIGHT.plusSeconds(LocalTime.parse(time).toSecondOfDay());
        while (now.isBefore(until)) {
            now = now.plusSeconds(1);
            read(new DecisionInput.HealthProgressed(new HealthProgress(0, now)));
            read(new DecisionInput.Ticked());
        }
        return this;
    }

    private void read(DecisionInput input) {
        alert(new AlertInput.Shared(input));
        notify(new NotificationInput.Shared(input));
        for (var output : DecisionRules.apply(decisions, policy, input, now)) {
            switch (output) {
                case DecisionOutput.Decided(var decision) -> alert(new AlertInput.Decided(decision));
                case DecisionOutput.Requested(var request) -> {
                    requests.add(request);
                    report(request, ActionOutcome.Status.STARTED, "");
                }
                case DecisionOutput.ServiceChanged _ -> {
                    // ALERT reads the states of the services instead.
                }
            }
        }
        decisions.services().values().forEach(service -> alert(new AlertInput.ServiceMoved(service.status())));
    }

    private void alert(AlertInput input) {
        for (Alert alert : AlertRules.apply(alerts, alertPolicy, input, now)) {
            listener.accept(alert);
            notify(new NotificationInput.Alerted(alert));
        }
    }

    /** Passes each later version of an alert to the listener, even if it causes no notification. */
    NightWorld onAlert(Consumer<Alert> next) {
        listener = next;
        return this;
    }

    private void notify(NotificationInput input) {
        sent.addAll(NotificationRules.apply(notifications, input, notificationPolicy, now));
    }

    NightWorld node(String name, NodeState to) {
        return node(PRIMARY, name, to);
    }

    private NightWorld node(ClusterId cluster, String name, NodeState to) {
        var id = new NodeId(cluster, name);
        var from = nodes.getOrDefault(id.toString(), NodeState.JOINING);
        nodes.put(id.toString(), to);
        boolean master = name.startsWith("m");
        int up = (int) nodes.entrySet()
                .stream()
                .filter(node -> node.getKey().startsWith(cluster + "/m") && node.getValue() == NodeState.UP)
                .count();
        var target = new NodeTarget(id, "i-" + cluster + "-" + name, "http://10.0.0.1:9200", "z" + name.charAt(1),
                master ? List.of("master") : List.of("data"), master ? null : "data-group", List.of(),
                NodeTarget.Phase.EXPECTED);
        read(new DecisionInput.NodeChanged(new NodeTransition(target, from, to, now, ++version, version - 1, now,
                to == NodeState.DOWN
                        ? new Cause(List.of(FailureReason.CONNECT_REFUSED), true, Consequence.REPLACE)
                        : Cause.NONE,
                "3 of 3 vantages: connection refused", votes(), List.of(), "r1",
                master ? Voters.of(3, up) : Voters.NONE)));
        return this;
    }

    NightWorld nodes(ClusterId cluster, NodeState to) {
        NODES.forEach(node -> node(cluster, node, to));
        return this;
    }

    NightWorld cluster(ClusterId cluster, ClusterState to) {
        var from = clusters.getOrDefault(cluster, ClusterState.UNKNOWN);
        clusters.put(cluster, to);
        int up = (int) nodes.entrySet()
                .stream()
                .filter(node -> node.getKey().startsWith(cluster + "/m") && node.getValue() == NodeState.UP)
                .count();
        read(new DecisionInput.ClusterChanged(new ClusterTransition(cluster, from, to, now, ++version, version - 1, now,
                "3 of 3 vantages cannot use it", Voters.of(3, up), votes(), List.of(), "r1")));
        return this;
    }

    private static List<Vote> votes() {
        return VANTAGES.stream()
                .map(vantage -> new Vote(vantage, "z" + vantage.charAt(1), Vote.State.CONFIRMED_DOWN, 3))
                .toList();
    }

    NightWorld vantage(ClusterId cluster, String name, VantageState to) {
        read(new DecisionInput.VantageChanged(new VantageTransition(cluster, new Vantage(name, "z" + name.charAt(1)),
                VantageState.VOTING, to, now, ++version, version - 1, "no results for 30 s", "r1")));
        return this;
    }

    NightWorld hold(String subject, boolean silencing, String until, String reason) {
        read(new DecisionInput.OverrideSet(
                new OperatorOverride.Hold(
                        new OperatorOverride.Terms(HOLD_ID, Subject.parse(subject), Author.verified("ann"), reason, now,
                                new Expiry.At(MIDNIGHT.plusSeconds(LocalTime.parse(until).toSecondOfDay()))),
                        silencing)));
        return this;
    }

    /** The standby has the fallback alias of each service. */
    NightWorld searchesCanFallBack() {
        policy.services()
                .forEach(service -> read(new DecisionInput.FallbackAliasRead(
                        new FallbackAliasReading(service.id(), STANDBY, true, null))));
        return this;
    }

    NightWorld release(String subject) {
        read(new DecisionInput.OverrideReleased(
                OverrideKeys.of(OperatorOverride.Kind.HOLD, Subject.parse(subject), HOLD_ID)));
        return this;
    }

    /** The only request that is open has worked. */
    NightWorld succeeds() {
        assertThat(requests).as("requests; sent so far: %s", sent).isNotEmpty();
        report(requests.removeFirst(), ActionOutcome.Status.SUCCEEDED, "done");
        return this;
    }

    /** The pre-flight check stops the oldest open request. */
    NightWorld refuses(String detail) {
        report(requests.removeFirst(), ActionOutcome.Status.REFUSED, detail);
        return this;
    }

    private void report(ActionRequest request, ActionOutcome.Status status, String detail) {
        read(new DecisionInput.OutcomeReported(new ActionOutcome(request, status, "run-1", 1, now, now, detail)));
    }

    /** The name of the service leads there, and a search works. */
    NightWorld clientsReach(ClusterId cluster) {
        policy.services()
                .forEach(service -> read(new DecisionInput.TrafficChecked(new TrafficCheck(service.id(), Duration.ZERO,
                        cluster.value(), cluster.value(), true, List.of(), List.of()))));
        return this;
    }
}
