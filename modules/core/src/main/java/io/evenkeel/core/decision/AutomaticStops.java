package io.evenkeel.core.decision;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.operation.Operation;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.state.DecisionState;
import io.evenkeel.core.operator.OperatorCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the conditions for which Evenkeel has stopped its own actions, such as a storm or a tripped circuit breaker.
 * The {@code resume} command ends them.
 */
public record AutomaticStops(DecisionState state, DecisionPolicy policy, Instant now) {

    /** Returns the stops of each subject that has any, sorted by subject. */
    public SortedMap<String, List<String>> all() {
        var all = new TreeMap<String, List<String>>();
        var subjects = new ArrayList<Subject>();
        state.clusters().values().forEach(cluster -> subjects.add(Subject.of(cluster.cluster())));
        state.freezes().values().forEach(freeze -> subjects.add(freeze.resumeSubject()));
        subjects.forEach(subject -> all.put(subject.toString(), of(subject)));
        all.values().removeIf(List::isEmpty);
        return all;
    }

    /** Returns the stops of one subject, such as {@code a storm}. Empty if there is nothing to resume. */
    public List<String> of(Subject subject) {
        var stops = new ArrayList<String>();
        for (var freeze : state.freezes().values()) {
            if (freeze.resumeSubject().equals(subject) && !freeze.resumed()) {
                stops.add(switch (freeze.kind()) {
                    case STORM -> "a storm";
                    case ZONE -> "an impaired zone";
                    case CIRCUIT_BREAKER -> "too many incidents";
                });
            }
        }
        if (state.isolations().contains(subject.toString())) {
            stops.add("a rule error");
        }
        if (state.operations(Operation.Replacement.class)
                .stream()
                .anyMatch(each -> Subject.of(each.cluster()).equals(subject) && each.progress().isPastDeadline(now))) {
            stops.add("an overdue replacement");
        }
        if (isInReplaceCoolDown(subject)) {
            stops.add("a recent replacement");
        }
        return stops;
    }

    private boolean isInReplaceCoolDown(Subject cluster) {
        var since = state.clock().gaps().before(now, policy.safety().replaceCoolDown());
        var resumedAt = state.resumption(cluster).map(OperatorCommand::givenAt).orElse(since);
        var from = resumedAt.isAfter(since) ? resumedAt : since;
        return state.recentActions()
                .values()
                .stream()
                .anyMatch(action -> Subject.of(action.cluster()).equals(cluster)
                        && action.isReplacementIn(action.cluster()) && !action.at().isBefore(from));
    }
}
