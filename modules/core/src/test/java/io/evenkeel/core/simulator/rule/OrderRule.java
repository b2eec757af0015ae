package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.decision.DecisionInput;
import io.evenkeel.core.order.StandingOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 9: a hold stops calls within 1 s after the command was acknowledged, and new requests at once.
 */
final class OrderRule extends Rule {

    private static final long WITHIN = 1_000;

    private final Map<String, Given> given = new HashMap<>();
    private final Map<String, StandingOrder> known = new HashMap<>();

    private record Given(StandingOrder order, long at) {}

    OrderRule() {
        super(9, "a hold takes effect within a second");
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.StandingOrderSet(var order) -> given.put(order.key(), new Given(order, now));
            case PipelineEvent.StandingOrderReleased(var key) -> given.remove(key);
            case PipelineEvent.InputRead(DecisionInput.StandingOrderSet(var order)) -> known.put(order.key(), order);
            case PipelineEvent.InputRead(DecisionInput.StandingOrderReleased(var key)) -> known.remove(key);
            case PipelineEvent.Requested(var request) -> known.values()
                    .stream()
                    .filter(order -> OrderCoverage.stops(order, request.command())
                            && order.expiresAt().map(request.issuedAt()::isBefore).orElse(true))
                    .findFirst()
                    .ifPresent(order -> violated(
                            request.id() + " was requested although DECISION had read " + order.key()));
            case PipelineEvent.Called(var claim) -> given.values()
                    .stream()
                    .filter(order -> OrderCoverage.stops(order.order(), claim.request().command())
                            && now - order.at() > WITHIN
                            && order.order()
                                    .lasting()
                                    .map(lasting -> now < order.at() + lasting.toMillis() - WITHIN)
                                    .orElse(true))
                    .findFirst()
                    .ifPresent(order -> violated("AWS was called for " + claim.request().id() + " " + (now - order.at())
                            + " ms after " + order.order().key()));
            default -> {
                // Not about orders.
            }
        }
    }
}
