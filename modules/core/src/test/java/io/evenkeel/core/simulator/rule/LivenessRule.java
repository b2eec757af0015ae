package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.DecisionInput;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Rule 14: if clients have failed for {@code failOverAfter} plus 30 s, then traffic has moved, or a page says why not.
 * The time starts again while Evenkeel stands still or lacks a majority of agents. Other alerts report that.
 */
final class LivenessRule extends Rule {

    private static final long GRACE = 30_000;
    private static final long STANDS_STILL = 10_000;
    /** A page that promises a move is no reason for longer than a request can take. */
    private static final Duration PROMISE_HOLDS = Duration.ofMinutes(6);

    private final RuleContext context;
    private final Map<ServiceId, ClusterId> active = new HashMap<>();
    private final Map<ServiceId, Long> failingSince = new HashMap<>();
    private final Map<String, Alert> pages = new HashMap<>();
    private final Map<Integer, Instant> judgedUpTo = new HashMap<>();
    private long lastTick;

    LivenessRule(RuleContext context) {
        super(14, "clients that fail get a move or a page");
        this.context = context;
    }

    @Override
    void on(PipelineEvent event, long now) {
        switch (event) {
            case PipelineEvent.MovedByHand(var service, var to) -> moved(service, to);
            case PipelineEvent.TookEffect(var request) when request.command() instanceof Command.FailOver over ->
                moved(over.service(), over.to());
            case PipelineEvent.Alerted(var alert) -> pages.compute(alert.key(),
                    (_, _) -> alert.fires() && alert.severity() == Alert.Severity.PAGE ? alert : null);
            case PipelineEvent.InputRead(DecisionInput.HealthProgressed(var progress)) ->
                judgedUpTo.put(progress.partition(), progress.evaluatedUpTo());
            case PipelineEvent.AlertsUpdated(var input, var at) when input
                    .orElse(null) instanceof DecisionInput.Ticked ->
                ticked(at, now);
            default -> {
                // Changes nothing for clients or people.
            }
        }
    }

    private void moved(ServiceId service, ClusterId to) {
        active.put(service, to);
        failingSince.remove(service);
    }

    private void ticked(Instant at, long now) {
        boolean standsStill = now - lastTick > STANDS_STILL
                || judgedUpTo.values().stream().anyMatch(upTo -> upTo.plusMillis(STANDS_STILL).isBefore(at));
        lastTick = now;
        var world = context.world();
        long limit = context.policy().decision().failover().after().toMillis() + GRACE;
        for (var service : world.services()) {
            var cluster = world.cluster(active.getOrDefault(service.id(), service.primary().id()));
            if (standsStill || !cluster.failsClients()
                    || 2 * world.network().troubledWithin(now, now) >= cluster.vantages().size()) {
                failingSince.remove(service.id());
            } else if (pages.values().stream().anyMatch(page -> explains(page, service.id(), cluster.id(), at))) {
                failingSince.put(service.id(), now);
            } else if (now - failingSince.computeIfAbsent(service.id(), _ -> now) > limit) {
                violated("the clients of " + service.id() + " fail on " + cluster + ", and no page says why it stays: "
                        + pages.values().stream().map(Alert::title).toList());
            }
        }
    }

    private static boolean explains(Alert page, ServiceId service, ClusterId cluster, Instant now) {
        boolean concerns = page.subject().equals(cluster.value()) || page.label(Labels.SERVICE).equals(service.value());
        boolean hasBrokenPromise = page.title().contains(" moves ") && page.at().plus(PROMISE_HOLDS).isBefore(now);
        return AlertName.isBlindness(page)
                || (concerns && !hasBrokenPromise && !page.title().contains("has not decided"));
    }
}
