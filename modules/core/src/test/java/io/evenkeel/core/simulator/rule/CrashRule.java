package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.simulator.world.Cluster;
import io.evenkeel.core.simulator.world.Node;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 18: a node that keeps crashing has an alert, and so has a node whose process has run and stays dead. This holds
 * for new and restarted nodes too. Only the time in which Evenkeel could see the node counts. Times are milliseconds.
 */
final class CrashRule extends Rule {

    private static final long CHECK_EVERY = 5_000;
    /** Three probes, one more that is lost or late, and the delay of the pipeline. */
    private static final long DEAD_FOR = 150_000;
    /** Five crashes in this time reach the flap threshold. The sixth leaves time to notice the fifth. */
    private static final long LOOP_WITHIN = 10 * 60_000;
    private static final int LOOP_CRASHES = 6;
    /** An alert may end this long after the last crash, because the probes can see a fast loop as a single outage. */
    private static final long CALM_FOR = HealthDefaults.MINIMUM_HEALTHY.toMillis();

    private final RuleContext context;
    private final Visibility visibility;
    private final Map<String, Alert.Severity> firing = new HashMap<>();
    private final Map<String, Long> resolvedAt = new HashMap<>();
    private final Map<ClusterId, Long> blindAt = new HashMap<>();
    /** By incarnation. The flap score of an instance begins when it is first UP, because it could be replaced. */
    private final Map<String, Long> firstUpAt = new HashMap<>();
    private long lastAlertTick;
    private long nextCheck;

    CrashRule(RuleContext context) {
        super(18, "a dead node and a crash loop have an alert");
        this.context = context;
        this.visibility = new Visibility(context.world());
    }

    @Override
    void on(PipelineEvent event, long now) {
        visibility.on(event);
        if (event instanceof PipelineEvent.Alerted(var alert)) {
            if (alert.fires()) {
                firing.put(alert.subject(), alert.severity());
            } else if (firing.remove(alert.subject()) != null) {
                resolvedAt.put(alert.subject(), now);
            }
        } else if (event instanceof PipelineEvent.NodeMoved(var transition) && transition.to() == NodeState.UP) {
            firstUpAt.putIfAbsent(transition.target().incarnation(), now);
        } else if (event instanceof PipelineEvent.AlertsUpdated(var input, _)
                && input.filter(DecisionInput.Ticked.class::isInstance).isPresent()) {
            lastAlertTick = now;
        }
    }

    @Override
    void checkOverdue(long now) {
        if (now < nextCheck) {
            return;
        }
        nextCheck = now + CHECK_EVERY;
        boolean isImpaired = visibility.isPipelineImpaired() || now - lastAlertTick > CHECK_EVERY;
        for (var cluster : context.world().clusters()) {
            if (isImpaired || isHidden(cluster)) {
                blindAt.put(cluster.id(), now);
            }
            long visibleSince = blindAt.getOrDefault(cluster.id(), 0L);
            cluster.nodes()
                    .stream()
                    .filter(node -> node.lifecycleState().equals("InService"))
                    .forEach(node -> check(node, visibleSince, now));
        }
    }

    /** Without a master there is no list of members, and the alert about the cluster reports the outage. */
    private boolean isHidden(Cluster cluster) {
        return visibility.lacksMajority(cluster) || !cluster.hasMaster();
    }

    private void check(Node node, long visibleSince, long now) {
        var severity = firing.get(node.id().toString());
        if (node.process() == Node.Condition.KILLED && now - Math.max(node.changedAt(), visibleSince) > DEAD_FOR) {
            count("checks of a dead node");
            require(severity != null && severity != Alert.Severity.INFO, node + " stays dead, and has no alert");
        }
        long countedSince = Math.max(visibleSince, firstUpAt.getOrDefault(node.instance(), 0L));
        if (node.crashesSince(Math.max(now - LOOP_WITHIN, countedSince)) >= LOOP_CRASHES) {
            count("checks of a crash loop");
            boolean hasOutlastedLoop =
                    node.crashesSince(resolvedAt.getOrDefault(node.id().toString(), 0L) - CALM_FOR) == 0;
            require(severity != null || hasOutlastedLoop, node + " keeps crashing, and has no alert");
        }
    }
}
