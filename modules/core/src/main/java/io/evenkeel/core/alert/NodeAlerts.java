package io.evenkeel.core.alert;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.probe.FailureReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Maintains the alerts about nodes. A node has a single alert, whose name, severity and text follow its state. */
final class NodeAlerts {

    private static final String LEFT = "left/";
    private static final String RETURNED = "returned/";
    private static final Duration LEFT_FOR = Duration.ofHours(1);

    private final AlertStep step;
    private final AlertState state;

    NodeAlerts(AlertStep step) {
        this.step = step;
        this.state = step.state();
    }

    void on(NodeTransition transition) {
        String subject = transition.node().toString();
        switch (transition.to()) {
            case UP, DRAINING, RETIRED -> {
                var known = state.nodes().get(subject);
                state.nodes().remove(subject);
                state.decisions().remove(subject);
                if (transition.to() == NodeState.RETIRED && known != null && !known.watched()) {
                    reportLeft(known);
                } else {
                    resolve(subject, "The node is " + transition.to());
                }
            }
            case DOWN, UNREACHABLE, FLAPPING, UNKNOWN -> {
                state.nodes().put(subject, KnownNode.of(transition));
                update(subject);
            }
            case RECOVERING -> {
                if (state.nodes().contains(subject)) {
                    state.nodes().put(subject, KnownNode.of(transition));
                    update(subject);
                }
            }
            case JOINING, SUSPECT -> {
                // These states neither fire nor resolve an alert.
            }
        }
        new StopAlerts(step).update(transition.node().cluster(), transition.target().zone());
        if (transition.target().masterEligible()) {
            updateOtherMasters(transition);
            new ClusterAlerts(step).update(transition.node().cluster());
        }
    }

    /**
     * Warns that a node which no agent probes has left its cluster. This is the only sign that such a node has failed.
     */
    private void reportLeft(KnownNode node) {
        state.begun().put(LEFT + node.node(), step.now());
        report(node, AlertName.NODE_DOWN, Severity.WARN,
                AlertText.of(node.node() + " has left its cluster. Evenkeel did not watch it, and does not replace it",
                        AlertTexts.why(node.node().cluster()), "Check whether it was removed on purpose"));
    }

    private void forgetLeft() {
        for (var begun : List.copyOf(state.begun().rows().keySet())) {
            if (begun.startsWith(LEFT)
                    && Objects.requireNonNull(state.begun().get(begun)).plus(LEFT_FOR).isBefore(step.now())) {
                state.begun().remove(begun);
                resolve(begun.substring(LEFT.length()), "The node has not come back, and is no longer expected");
            }
        }
    }

    /** Updates the alerts of the other failed masters, because each says whether one more master may fail. */
    private void updateOtherMasters(NodeTransition transition) {
        state.nodes()
                .values()
                .stream()
                .filter(node -> node.masterEligible() && node.node().cluster().equals(transition.node().cluster())
                        && !node.voters().equals(transition.voters()))
                .toList()
                .forEach(node -> {
                    state.nodes().put(node.node().toString(), node.with(transition.voters()));
                    update(node.node().toString());
                });
    }

    /** Updates the alerts of failed masters, because they name the services that use the cluster. */
    void onServiceMoved() {
        state.nodes()
                .values()
                .stream()
                .filter(KnownNode::masterEligible)
                .forEach(node -> update(node.node().toString()));
    }

    /**
     * Restarts the paging delay of the nodes of a cluster that has recovered from an outage, so their pages become
     * warnings again. See {@link #outlastsRestart}.
     */
    void onClusterReturned(ClusterId cluster) {
        state.begun().put(RETURNED + cluster, step.now());
        state.nodes()
                .values()
                .stream()
                .filter(node -> node.node().cluster().equals(cluster))
                .forEach(node -> update(node.node().toString()));
    }

    void onClusterRetired(ClusterId cluster) {
        state.begun().remove(RETURNED + cluster);
    }

    /** Escalates a node's warning to a page once the problem has lasted longer than a restart takes. */
    void onTick() {
        forgetLeft();
        state.nodes()
                .values()
                .stream()
                .filter(node -> node.state() == NodeState.UNREACHABLE || node.symptom() != null
                        || (node.state() == NodeState.DOWN && node.masterEligible()))
                .filter(this::outlastsRestart)
                .map(node -> node.node().toString())
                .filter(this::isWarning)
                .forEach(this::update);
    }

    /**
     * Returns whether the node's problem has lasted long enough to page. The delay starts again when the cluster
     * recovers from an outage, because a cluster serves searches before all of its nodes are seen as UP.
     */
    private boolean outlastsRestart(KnownNode node) {
        var returned = state.begun().get(RETURNED + node.node().cluster());
        return step.outlastsRestart(node.since()) && (returned == null || step.outlastsRestart(returned));
    }

    private boolean isWarning(String subject) {
        var open = state.open().get(subject);
        return open != null && open.alert().severity() == Severity.WARN;
    }

    /** @param decision the verdict on the replacement of a node */
    void on(ActionVerdict decision) {
        String subject = decision.subject();
        switch (decision.verdict()) {
            case ACT, DRY_RUN, WAIT, REFUSE -> {
                if (state.nodes().contains(subject)) {
                    var known = state.decisions().get(subject);
                    state.decisions().put(subject, KnownDecision.of(decision, known));
                }
            }
            case CLOSED -> state.decisions().remove(subject);
        }
        update(subject);
    }

    /** @param progress the progress of a replacement that AWS has accepted */
    void on(OperationProgress progress) {
        String subject = progress.subject();
        if (progress.status().isEnd()) {
            state.replacements().remove(subject);
            resolve(subject, progress.reason());
        } else {
            state.replacements().put(subject, progress);
        }
        update(subject);
    }

    /** Resolves the alert, unless the node is still unhealthy or its replacement is not UP yet. */
    private void resolve(String subject, String reason) {
        if (!state.nodes().contains(subject) && !state.replacements().contains(subject)) {
            step.resolve(subject, reason);
        }
    }

    void on(ActionOutcome outcome, Command.ReplaceInstance replace) {
        String subject = replace.node().toString();
        var known = state.decisions().get(subject);
        if (known != null && outcome.status().isEnd()) {
            state.decisions().put(subject, known.attempted(AlertTexts.ended(outcome)));
            update(subject);
        }
    }

    void update(String subject) {
        var progress = state.replacements().get(subject);
        var node = state.nodes().get(subject);
        if (progress != null) {
            reportProgress(NodeId.parse(subject), progress);
        } else if (node != null) {
            report(node, subject);
        }
    }

    private void reportProgress(NodeId node, OperationProgress progress) {
        boolean isOverdue = progress.status() == OperationProgress.Status.OVERDUE;
        step.report(new Problem(node.toString(), progress.incident(), isOverdue ? Severity.PAGE : Severity.WARN, Labels
                .of(AlertName.REPLACEMENT_INCOMPLETE, Labels.CLUSTER, node.cluster().value(), Labels.NODE, node.name()),
                AlertTexts.incomplete(node, progress), step.now()));
    }

    private void report(KnownNode node, String subject) {
        boolean lasts = outlastsRestart(node);
        var decision = state.decisions().get(subject);
        var texts =
                new NodeTexts(node, decision == null ? null : state.withHoldFile(decision), served(node), step.now());
        var symptom = node.symptom();
        if (symptom != null) {
            // A slow node does not page. If it harms clients, the alert about the cluster's searches does.
            boolean isLoad = symptom == FailureReason.SLOW || symptom == FailureReason.OVERLOADED;
            boolean pages = symptom == FailureReason.DISK || (lasts && !isLoad);
            report(node, AlertName.NODE_UNHEALTHY, pages ? Severity.PAGE : Severity.WARN, texts.unhealthy(symptom));
            return;
        }
        switch (node.state()) {
            case DOWN -> report(node, AlertName.NODE_DOWN,
                    texts.hasGivenUp() || (texts.isLastVoter() && lasts) ? Severity.PAGE : Severity.WARN, texts.down());
            case UNREACHABLE -> report(node, AlertName.NODE_UNREACHABLE, lasts ? Severity.PAGE : Severity.WARN,
                    texts.unreachable(lasts));
            case FLAPPING -> report(node, AlertName.NODE_FLAPPING, Severity.WARN, texts.flapping());
            case UNKNOWN -> report(node, AlertName.NODE_UNKNOWN, Severity.WARN, texts.unknown());
            case RECOVERING -> report(node, AlertName.NODE_DOWN, Severity.INFO, texts.recovering());
            case UP, JOINING, SUSPECT, DRAINING, RETIRED ->
                throw new IllegalStateException(subject + " has no alert while it is " + node.state());
        }
    }

    /** Returns the names of the services for which this node's cluster is active. */
    private List<String> served(KnownNode node) {
        var cluster = node.node().cluster();
        return step.policy().using(cluster).stream().filter(service -> {
            var status = state.services().get(service.id().value());
            return (status == null ? service.primary() : status.active()).equals(cluster);
        }).map(service -> service.id().value()).toList();
    }

    private void report(KnownNode node, AlertName name, Severity severity, AlertText text) {
        var id = node.node();
        step.report(new Problem(id.toString(), node.incident(), severity,
                Labels.of(name, Labels.CLUSTER, id.cluster().value(), Labels.NODE, id.name(), Labels.ZONE, node.zone()),
                text, node.firstFailureAt()));
    }
}
