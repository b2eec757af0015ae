package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.waitUntil;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.decision.event.GateAnswer;
import java.time.Duration;
import java.time.Instant;

/** May the service fail over, and is its standby healthy? */
final class ServiceGates {

    private ServiceGates() {}

    static GateAnswer latch(GateContext.Failover context) {
        var situation = context.state().services().get(context.service().id().value());
        if (situation == null) {
            return notYet("latch", "the state of the service is not known yet");
        }
        var status = situation.status();
        if (!status.active().equals(context.fault().cluster())) {
            return no("latch", "traffic already goes to " + status.active());
        }
        return switch (status.state()) {
            case ON_PRIMARY -> yes("latch", "active on its primary");
            case FAILING_OVER -> notYet("latch", "a failover has been in progress since " + status.since());
            case FAILED_OVER ->
                no("latch", "already failed over at " + status.since() + "; a person must move traffic by hand");
        };
    }

    static GateAnswer standby(GateContext.Failover context) {
        var standby = context.state().cluster(context.service().standby());
        var proof = context.policy().standbyProof();
        var known = standby.since().equals(Instant.EPOCH)
                ? Duration.ZERO
                : Duration.between(standby.since(), context.now());
        String numbers = standby.cluster() + " is " + standby.state() + " for " + known.toSeconds() + " s, "
                + proof.toSeconds() + " s needed";
        if (!standby.servesSearches()) {
            return notYet("standby", numbers);
        }
        var provedAt = standby.since().plus(proof);
        return context.now().isBefore(provedAt) ? waitUntil(provedAt, "standby", numbers) : yes("standby", numbers);
    }
}
