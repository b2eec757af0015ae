package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.operator.OperatorOverride;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 9: a hold stops calls within 1 s after the command was acknowledged, and new requests at once.
 */
final class OverrideRule extends Rule {

    private static final long WITHIN = 1_000;

    private final Map<String, Given> given = new HashMap<>();
    private final Map<String, OperatorOverride> known = new HashMap<>();

    private record Given(OperatorOverride override, long at) {}

    OverrideRule() {
        super(9, "a hold takes effect within a second");
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.OverrideSet(var override) -> given.put(override.key(), new Given(override, now));
            case PipelineEvent.OverrideReleased(var key) -> given.remove(key);
            case PipelineEvent.InputRead(DecisionInput.OverrideSet(var override)) ->
                known.put(override.key(), override);
            case PipelineEvent.InputRead(DecisionInput.OverrideReleased(var key)) -> known.remove(key);
            case PipelineEvent.Requested(var request) -> known.values()
                    .stream()
                    .filter(override -> OverrideCoverage.stops(override, request.command())
                            && override.expiresAt().map(request.issuedAt()::isBefore).orElse(true))
                    .findFirst()
                    .ifPresent(override -> violated(
                            request.id() + " was requested although DECISION had read " + override.key()));
            case PipelineEvent.Called(var claim) -> given.values()
                    .stream()
                    .filter(override -> OverrideCoverage.stops(override.override(), claim.request().command())
                            && now - override.at() > WITHIN
                            && override.override()
                                    .lasting()
                                    .map(lasting -> now < override.at() + lasting.toMillis() - WITHIN)
                                    .orElse(true))
                    .findFirst()
                    .ifPresent(override -> violated("AWS was called for " + claim.request().id() + " "
                            + (now - override.at()) + " ms after " + override.override().key()));
            default -> {
                // Not about overrides.
            }
        }
    }
}
