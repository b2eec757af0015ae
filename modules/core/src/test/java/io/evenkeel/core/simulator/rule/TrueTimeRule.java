package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.Periods;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 12: no clock of a broker shortens a wait or a hold. This rule reads no time from a record. All times are true
 * times in milliseconds.
 */
final class TrueTimeRule extends Rule {

    /** The clocks may differ by so much, unnoticed. */
    private static final long TOLERANCE = 5_000;
    /** The first failure may be a lost probe, shortly before the target really fails. */
    private static final long LOST_PROBE = 35_000;
    /** A target that restarts often can look down all the time. */
    private static final long BEFORE = 20 * 60_000;
    private static final long MACHINE_LOST = 60_000;

    private final RuleContext context;
    /** By key of the override. */
    private final Map<String, Long> givenAt = new HashMap<>();
    private final Map<String, OperatorOverride> known = new HashMap<>();

    TrueTimeRule(RuleContext context) {
        super(12, "no clock shortens a wait");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.OverrideSet(var override) -> givenAt.put(override.key(), now);
            case PipelineEvent.InputRead(DecisionInput.OverrideSet(var override)) ->
                known.put(override.key(), override);
            case PipelineEvent.InputRead(DecisionInput.OverrideReleased(var key)) -> known.remove(key);
            case PipelineEvent.Requested(var request) -> {
                checkWait(request, now);
                known.values().forEach(override -> checkHold(request, override, now));
            }
            default -> {
                // Not about waits.
            }
        }
    }

    private void checkWait(ActionRequest request, long now) {
        var policy = context.policy().decision();
        switch (request.command()) {
            case Command.ReplaceInstance replace -> {
                var node = context.world().node(replace.node());
                long wait =
                        node.process() == Node.Condition.HOST_GONE ? MACHINE_LOST : policy.replaceAfter().toMillis();
                requireBroken(request, node.gone(), now, wait);
            }
            case Command.FailOver over -> requireBroken(request, context.world().cluster(over.from()).unusable(), now,
                    policy.failover().after().toMillis());
            case Command.ClusterTask _ -> {
                // It follows another request or an operator command.
            }
        }
    }

    private void requireBroken(ActionRequest request, Periods broken, long now, long wait) {
        require(broken.within(now - wait - BEFORE, now - wait + LOST_PROBE + TOLERANCE),
                request.id() + " was requested, but its target was healthy " + wait + " ms ago");
    }

    private void checkHold(ActionRequest request, OperatorOverride override, long now) {
        long age = now - givenAt.getOrDefault(override.key(), now);
        require(!OverrideCoverage.stops(override, request.command())
                || override.lasting().filter(lasting -> age >= lasting.toMillis() - TOLERANCE).isPresent(),
                request.id() + " was requested " + age + " ms after " + override.key());
    }
}
