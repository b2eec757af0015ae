package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.waitUntil;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.state.RecentAction;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.facts.ScalingInstance.Machine;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.Comparator;

/** Has enough time passed since the first failure, the last attempt and the last action? */
final class PaceGates {

    /** How long Evenkeel tries again while AWS refuses for now. */
    private static final Duration RETRY_FOR = Duration.ofHours(1);
    /** A machine that EC2 reports as lost does not come back from a reboot. */
    private static final Duration MACHINE_LOST = Duration.ofSeconds(60);

    private static final String STOP_ENDED = "the end of a hold or of the brake, or its return to service";

    private PaceGates() {}

    static GateAnswer attempts(GateContext.Automatic context) {
        var requests = context.fault().requests();
        var delay = requests.delay();
        int limit = context.policy().maxAttempts();
        if (requests.failed() >= limit) {
            return no(GateName.ATTEMPTS, requests.failed() + " of " + limit + " attempts failed")
                    .endedBy(ModeGates.approve(context.fault()));
        }
        if (delay != null && !context.now().isBefore(context.gaps().after(delay.since(), RETRY_FOR))) {
            return no(GateName.ATTEMPTS, "tried for " + RETRY_FOR.toMinutes() + " min: " + delay.cause())
                    .endedBy(ModeGates.approve(context.fault()));
        }
        if (requests.refusal() != null && context.now().isBefore(requests.notBefore())) {
            // Time alone may not end the refusal, so no time is promised.
            return GateAnswer.notYet(GateName.ATTEMPTS, "refused right before the call (" + requests.refusal()
                    + "); next attempt not before " + requests.notBefore());
        }
        return context.now().isBefore(requests.notBefore())
                ? waitUntil(requests.notBefore(), GateName.ATTEMPTS, "next attempt not before " + requests.notBefore())
                : yes(GateName.ATTEMPTS, requests.failed() + " of " + limit + " attempts failed");
    }

    static GateAnswer replaceAfter(GateContext.Replacement context) {
        var begun = context.failingSince();
        String instance = context.node().target().incarnation();
        var machine = context.instance(instance).map(ScalingInstance::machine).orElse(Machine.UNKNOWN);
        var needed = context.policy().replaceAfter();
        boolean isLost = machine.hasFailed() && context.state()
                .facts(context.clusterId())
                .isLossConfirmed(instance, HealthPolicy.majority(context.node().votes().size()));
        if (isLost && needed.compareTo(MACHINE_LOST) > 0) {
            needed = MACHINE_LOST;
        }
        var gaps = context.gaps(context.clusterId());
        var due = gaps.after(begun, needed);
        String failing = gaps.between(begun, context.now()).toSeconds() + " s of " + needed.toSeconds() + " s since "
                + (begun.equals(context.fault().firstFailureAt()) ? "the first failure" : STOP_ENDED)
                + (machine == Machine.UNKNOWN ? "" : "; the instance is " + machine);
        return context.now().isBefore(due)
                ? waitUntil(due, GateName.REPLACE_AFTER, failing)
                : yes(GateName.REPLACE_AFTER, failing);
    }

    /** Counts from the first probe that found the cluster unusable. For a share, it counts from its report. */
    static GateAnswer failOverAfter(GateContext.Failover context) {
        var begun = context.failingSince();
        var after = context.failover().after();
        var gaps = context.gaps(context.from());
        var due = gaps.after(begun, after);
        String failing = gaps.between(begun, context.now()).toSeconds() + " s of " + after.toSeconds() + " s since "
                + (begun.equals(context.fault().firstFailureAt())
                        ? (context.isForShare() ? "too many searches fail on " : "clients cannot use ")
                                + context.fault().cluster()
                        : "the end of a hold");
        return context.now().isBefore(due)
                ? waitUntil(due, GateName.FAIL_OVER_AFTER, failing)
                : yes(GateName.FAIL_OVER_AFTER, failing);
    }

    /** Time between two replacements in a cluster. A person can end it with {@code resume}. */
    static GateAnswer replaceCoolDown(GateContext.Replacement context) {
        var last = context.state()
                .recentActions()
                .values()
                .stream()
                .filter(action -> action.isReplacementIn(context.fault().cluster())
                        && !action.incident().equals(context.fault().incident()))
                .max(Comparator.comparing(RecentAction::at));
        if (last.isEmpty()) {
            return yes(GateName.REPLACE_COOL_DOWN, "no recent replacement in this cluster");
        }
        var action = last.get();
        var over = context.gaps().after(action.at(), context.safety().replaceCoolDown());
        if (!context.now().isBefore(over)) {
            return yes(GateName.REPLACE_COOL_DOWN, "last replacement at " + action.at());
        }
        return context.state()
                .resumption(Subject.of(context.clusterId()))
                .filter(order -> order.givenAt().isAfter(action.at()))
                .map(order -> yes(GateName.REPLACE_COOL_DOWN, "resumed by " + order.by() + ": " + order.reason()))
                .orElseGet(() -> waitUntil(over, GateName.REPLACE_COOL_DOWN,
                        "last replacement in this cluster at " + action.at() + ", the next one not before " + over)
                        .endedBy(new Remedy.Resume(Subject.of(context.clusterId()))));
    }

    /** Stops traffic from swinging between two clusters. Once in each period, it lets traffic leave a dead one. */
    static GateAnswer failOverCoolDown(GateContext.Failover context) {
        var situation = context.state().services().get(context.service().id().value());
        if (situation == null || situation.lastFailoverAt() == null) {
            return yes(GateName.FAIL_OVER_COOL_DOWN, "never failed over");
        }
        String last = "last failover at " + situation.lastFailoverAt();
        var over = context.gaps().after(situation.lastFailoverAt(), context.policy().failOverCoolDown());
        if (!context.now().isBefore(over)) {
            return yes(GateName.FAIL_OVER_COOL_DOWN, last);
        }
        // The gates standby and catch-up judge the other side.
        if (!situation.coolDownWaived() && context.cluster().state() == ClusterState.FAILED
                && context.service().checksData()) {
            return yes(GateName.FAIL_OVER_COOL_DOWN, last + "; waived once, to leave a FAILED cluster");
        }
        return waitUntil(over, GateName.FAIL_OVER_COOL_DOWN, last + ", the next one not before " + over)
                .endedBy(new Remedy.Switch(context.service().id(), context.to()));
    }
}
