package io.evenkeel.core.health;

import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Versions;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.time.Instants;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One step of {@link ClusterHealth}. It records the input, then applies the rules to the nodes, vantage points and
 * cluster that the input affected.
 *
 * <p>
 * A new state is written to the store unless the old state {@code survivesAs} the new one. A crash may therefore lose
 * the time of the newest healthy result, but healthy results cost no write.
 */
final class HealthStep {

    private final ClusterHealth cluster;
    private final Table<NodeHealth> nodes;
    private final Table<VantageHealth> vantages;
    private final HealthPolicy policy;
    private final EvaluationTime moment;
    private final List<HealthOutput> outputs = new ArrayList<>();
    private @Nullable Instant nextCheck;

    HealthStep(ClusterHealth cluster, HealthPolicy policy, EvaluationTime moment) {
        this.cluster = cluster;
        this.nodes = cluster.nodeTable();
        this.vantages = cluster.vantageTable();
        this.policy = policy;
        this.moment = moment;
    }

    List<HealthOutput> outputs() {
        return outputs;
    }

    @Nullable
    Instant nextCheck() {
        return nextCheck;
    }

    void apply(HealthInput input) {
        switch (input) {
            case HealthInput.Probed(var result) -> probed(result);
            case HealthInput.ClusterExpected(_, var expected, _) -> clusterExpected(expected);
            case HealthInput.NodeExpected(var target) -> nodeExpected(target.sharing(cluster.shared()));
            case HealthInput.NodeForgotten(var node) -> nodes.remove(node.name());
            case HealthInput.Ticked() -> ticked();
        }
        checkBy(ClusterRules.nextCheck(cluster.clusterLevel(), policy, moment));
        vantages.rows().values().forEach(known -> checkBy(VantageRules.nextCheck(known, policy, moment)));
    }

    /**
     * Republishes the states of the cluster, its nodes and its vantage points, except for those that have never had a
     * state or are retired.
     */
    void repeat() {
        for (var node : nodes.values()) {
            if (node.version() > 0 && node.state() != NodeState.RETIRED) {
                keep(null, NodeRules.repeat(node, policy, moment));
            }
        }
        for (var vantage : cluster.clusterLevel().vantages()) {
            var known = vantages.get(vantage.name());
            if (known != null && known.version() > 0) {
                move(known, VantageRules.transition(cluster.id(), vantage, known, known.state(), policy, moment));
            }
        }
        if (cluster.clusterLevel().version() > 0 && !cluster.clusterLevel().vantages().isEmpty()) {
            move(new ClusterRules(cluster, policy, moment).repeated());
        }
    }

    private void probed(ProbeResult result) {
        switch (result) {
            case NodeProbed node -> {
                judgeVantage(result);
                nodeProbed(node);
            }
            case ClusterProbed whole -> {
                judgeVantage(result);
                clusterProbed(whole);
            }
            case NodeReported report -> nodeReported(report);
        }
    }

    private void nodeProbed(NodeProbed result) {
        var node = nodes.get(result.node().name());
        if (node != null) {
            judge(node, NodeRules.counted(node, result, sender(node, result.source()), policy, moment));
        }
    }

    /** Returns one shared {@link AgentRun} object for all nodes that the agent probes, to save memory. */
    private AgentRun sender(NodeHealth node, ProbeSource source) {
        var tally = node.tally(source.vantage());
        return tally != null && tally.observer().sent(source)
                ? tally.observer()
                : cluster.shared().same(AgentRun.of(source));
    }

    private void nodeReported(NodeReported report) {
        boolean alive = report.outcome() instanceof ProbeResult.Outcome.Success;
        var node = nodes.get(report.node().name());
        if (node != null && report.incarnation().equals(node.target().incarnation())) {
            judge(node, new LifeSign(LifeSign.Kind.OWN_REPORT, alive, moment.now().minus(report.timing().ageAtSend())));
        }
    }

    private void clusterProbed(ClusterProbed result) {
        update(ClusterResults.counted(cluster, result, policy, moment));
        if (result.view().members() instanceof ClusterView.Members.Listed(var members)
                && vantages.contains(result.source().vantage())) {
            membersSeen(members, moment.now().minus(result.timing().ageAtSend()));
        }
        judgeCluster();
    }

    private void membersSeen(Set<String> members, Instant observed) {
        for (var node : nodes.values()) {
            judge(node,
                    new LifeSign(LifeSign.Kind.MEMBERSHIP, members.contains(node.target().node().name()), observed));
        }
    }

    /**
     * Applies a sign of life to a node, but only while a probe of that node fails. Otherwise it cannot change the
     * node's state.
     */
    private void judge(NodeHealth node, LifeSign life) {
        if (node.inTrouble() && node.isNews(life)) {
            judge(node, node.with(life));
        }
    }

    private void clusterExpected(List<Vantage> expected) {
        var before = cluster.clusterLevel();
        boolean retired = expected.isEmpty() && !before.vantages().isEmpty();
        var head = before.expecting(expected.stream().map(cluster.shared()::same).toList());
        cluster.put(head);
        for (String known : List.copyOf(vantages.rows().keySet())) {
            if (!head.expects(known)) {
                forget(known, before);
            }
        }
        for (var vantage : head.vantages()) {
            if (!vantages.contains(vantage.name())) {
                vantages.put(vantage.name(), VantageHealth.joining(moment.now()));
            }
        }
        head.vantages().forEach(this::judge);
        if (retired) {
            move(new ClusterRules(cluster, policy, moment).retired());
        } else {
            judgeCluster();
        }
    }

    /**
     * Removes a vantage point and publishes a last transition. Otherwise an alert about its silence would never be
     * resolved.
     */
    private void forget(String name, ClusterLevelHealth before) {
        var known = vantages.get(name);
        vantages.remove(name);
        var vantage = before.vantage(name).orElse(null);
        if (known != null && known.state() != VantageState.JOINING && vantage != null) {
            outputs.add(new HealthOutput.VantageChanged(new VantageTransition(before.cluster(), vantage, known.state(),
                    VantageState.JOINING, moment.now(), Versions.next(known.version(), moment.now()), known.version(),
                    "no longer expected", policy.revision())));
        }
    }

    private void nodeExpected(NodeTarget target) {
        var known = nodes.get(target.node().name());
        judge(known,
                known == null
                        ? NodeHealth.joining(target, 0, moment.now())
                        : known.expecting(target, policy.node().flapping(), moment.now()));
    }

    private void ticked() {
        nodes.values().forEach(node -> judge(node, node));
        cluster.clusterLevel().vantages().forEach(this::judge);
        judgeCluster();
    }

    private void judge(@Nullable NodeHealth before, NodeHealth node) {
        keep(before, NodeRules.judge(node, policy, moment));
    }

    private void keep(@Nullable NodeHealth before, NodeRules.Judged judged) {
        var node = judged.node();
        String name = node.target().node().name();
        if (before != null && before.survivesAs(judged.node(), policy.node())) {
            nodes.putUnsaved(name, judged.node());
        } else {
            nodes.put(name, judged.node());
        }
        checkBy(judged.nextCheck());
        var transition = judged.transition().orElse(null);
        if (transition != null) {
            outputs.add(new HealthOutput.NodeChanged(
                    node.target().masterEligible() ? transition.with(cluster.voters()) : transition));
        }
    }

    private void judgeVantage(ProbeResult result) {
        String name = result.source().vantage();
        var known = vantages.get(name);
        if (known != null) {
            vantages.putUnsaved(name, known.reported(moment.now(), unreliableReason(result)));
            cluster.clusterLevel().vantage(name).ifPresent(this::judge);
        }
    }

    private @Nullable String unreliableReason(ProbeResult result) {
        String own = Reliability.findProblem(result.source(), result.timing());
        var tally = cluster.clusterLevel().tallies().get(result.source().vantage());
        return own == null && tally != null && result instanceof ClusterProbed probed
                ? Reliability.findRival(probed, tally)
                : own;
    }

    private void judge(Vantage vantage) {
        var known = vantages.get(vantage.name());
        if (known != null) {
            VantageRules.judge(cluster.id(), vantage, known, policy, moment)
                    .ifPresent(transition -> move(known, transition));
        }
    }

    private void move(VantageHealth known, VantageTransition transition) {
        vantages.put(transition.vantage().name(), known.moved(transition));
        outputs.add(new HealthOutput.VantageChanged(transition));
    }

    private void judgeCluster() {
        var rules = new ClusterRules(cluster, policy, moment);
        var transition = rules.judged();
        if (transition.isPresent()) {
            move(transition.get());
            return;
        }
        var measured = rules.measured();
        if (measured.isPresent()) {
            cluster.put(cluster.clusterLevel().with(measured.get()));
        }
    }

    private void move(ClusterTransition transition) {
        cluster.put(cluster.clusterLevel().moved(transition));
        outputs.add(new HealthOutput.ClusterChanged(transition));
    }

    private void update(ClusterLevelHealth next) {
        if (cluster.clusterLevel().survivesAs(next, policy.cluster())) {
            cluster.putUnsaved(next);
        } else {
            cluster.put(next);
        }
    }

    private void checkBy(@Nullable Instant due) {
        nextCheck = Instants.earlier(nextCheck, due);
    }
}
