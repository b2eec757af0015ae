package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.waitUntil;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.remedy.Remedy;

/** Gates that check whether the service can move now, and whether the cluster that would get the traffic is healthy. */
final class ServiceGates {

    private ServiceGates() {}

    static GateAnswer activeCluster(GateContext.Move context) {
        var situation = context.state().services().get(context.service().id().value());
        if (situation == null) {
            return GateAnswer
                    .activeClusterUnknown(Gates.whyActiveClusterIsUnknown(context.state(), context.service().id()));
        }
        var status = situation.status();
        if (!status.active().equals(context.from())) {
            return no(GateName.ACTIVE_CLUSTER, "traffic already goes to " + status.active());
        }
        if (status.isSwitching()) {
            return GateAnswer.switchInProgress();
        }
        if (status.active().equals(context.service().primary())) {
            return yes(GateName.ACTIVE_CLUSTER, "active on its primary");
        }
        // The primary has missed writes while the standby was active. An automatic failback needs data checks, so that
        // the catch-up gate can show that the primary has these writes by now.
        if (context instanceof GateContext.Manual || context.service().checksData()) {
            return yes(GateName.ACTIVE_CLUSTER, "active on its standby");
        }
        return no(GateName.ACTIVE_CLUSTER,
                "already failed over at " + status.since()
                        + "; with checkData: false, only a person moves traffic back")
                .endedBy(new Remedy.Switch(context.service().id(), context.to()));
    }

    static GateAnswer standby(GateContext.Move context) {
        var standby = context.state().cluster(context.to());
        var proof = context.policy().standbyHealthyFor();
        var since = standby.since();
        var gaps = context.gaps(context.to());
        if (since == null || !(standby.servesSearches() || isRedElsewhere(context))) {
            return notYet(GateName.STANDBY, standby.cluster() + " is " + standby.state() + ", and must be healthy for "
                    + proof.toSeconds() + " s");
        }
        // A cluster with failing or slow searches is better than a dead one, but may be worse than one that still
        // serves some searches.
        if (SearchQuality.Finding.of(standby.searches()) != SearchQuality.Finding.NONE
                && context instanceof GateContext.Failover failover
                && failover.cluster().state() != ClusterState.FAILED) {
            return notYet(GateName.STANDBY, "searches of " + standby.cluster() + " fail or are slow too");
        }
        String numbers = standby.cluster()
                + (standby.state() == ClusterState.HEALTHY ? " has been HEALTHY for " : " has served searches for ")
                + gaps.between(since, context.now()).toSeconds() + " s, and " + proof.toSeconds() + " s are needed";
        var provedAt = gaps.after(since, proof);
        return context.now().isBefore(provedAt)
                ? waitUntil(provedAt, GateName.STANDBY, numbers)
                : yes(GateName.STANDBY, numbers
                        + (standby.isOnlyRed() ? "; it is red, but not in an index of " + context.service().id() : ""));
    }

    /**
     * Returns whether this is a failover from a dead primary, and the standby's health is red only because of indices
     * that the service does not list. Those indices are no reason to stay on a dead cluster.
     */
    private static boolean isRedElsewhere(GateContext.Move context) {
        return DataGates.leavesFailedPrimary(context) && context.state()
                .isRedElsewhere(context.service(), context.state().cluster(context.to()), context.now());
    }
}
