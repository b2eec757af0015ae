package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * Maintains the alerts about indices of one service that cannot be searched or written although their cluster is up.
 */
final class IndexAlerts {

    private final AlertStep step;
    private final AlertState state;
    private final Comparisons comparisons;
    private final DataAlerts alerts;
    private final Service service;
    private final ClusterId active;
    private final ClusterId passive;

    IndexAlerts(AlertStep step, Service service, ClusterId active) {
        this.step = step;
        this.state = step.state();
        this.comparisons = state.comparisons();
        this.alerts = new DataAlerts(step);
        this.service = service;
        this.active = active;
        this.passive = service.other(active);
    }

    void check() {
        checkSearches();
        checkWrites();
    }

    /**
     * Fires IndexUnavailable if the active cluster cannot search an index or has lost its data. The alert does not
     * start while the whole cluster is failing, and is resolved only after a search succeeds.
     */
    private void checkSearches() {
        var name = AlertName.INDEX_UNAVAILABLE;
        var outage = comparisons.checks().describeOutage(service, active);
        // Only direct indices are checked for data loss here. For queued indices, the writer detects it.
        var loss = comparisons.agents().describeOwnLoss(service, active).filter(_ -> service.direct() != null);
        boolean isLost = lasts("loss", loss.isPresent() && alerts.works(active));
        if (outage.isEmpty() && loss.isEmpty()) {
            alerts.resolve(name, service.id(),
                    "no search of the indices of " + service.id() + " is known to fail on " + active);
        } else if (alerts.works(active) && (outage.isPresent() || isLost)) {
            String title = loss.map(what -> service.id() + " lacks data on " + active + ": " + what)
                    .orElse("Searches of service " + service.id() + " fail: " + active
                            + " cannot search one of its indices");
            alerts.reportAfter(Duration.ZERO, name, Severity.PAGE, service.id(),
                    Labels.of(name, Labels.CLUSTER, active.value()),
                    AlertText.of(title, new Remedy.CheckFailover(service.id()), outage.orElse(""),
                            "Searches fail or return incomplete results. Evenkeel does not move traffic for this",
                            "Repair " + active + ". Or, if " + passive + " has the data"
                                    + state.offerSwitch(service, passive, step.now())));
        }
    }

    private void checkWrites() {
        var name = AlertName.INDEX_READ_ONLY;
        var refusal = comparisons.describeReadOnly(service, active);
        var block = describeBlockOfPassive();
        boolean pages = lasts("active-block", refusal.isPresent())
                || comparisons.agents().describeFollowers(service, active).isPresent();
        boolean warns = lasts("passive-block", block.isPresent());
        if (pages) {
            alerts.reportAfter(Duration.ZERO, name, Severity.PAGE, service.id(), readOnly(refusal.orElseThrow()));
        } else if (warns) {
            alerts.reportAfter(Duration.ZERO, name, Severity.WARN, service.id(),
                    AlertText.of(
                            "Writes to service " + service.id() + " would fail on " + passive
                                    + ": an index has a write block",
                            new Remedy.CheckFailover(service.id()), block.orElseThrow(),
                            "The index receives no new data either. Remove the block",
                            offerUnblock(block.orElseThrow())));
        } else if (refusal.isEmpty()) {
            alerts.resolve(name, service.id(), "no index of " + service.id() + " is known to refuse writes");
        }
    }

    private String offerUnblock(String block) {
        var status = state.services().get(service.id().value());
        if (status == null || !mayBeForgotten(status, block)) {
            return "";
        }
        return "If an earlier switch or failover has set it: " + CommandLine.of(new Remedy.Unblock(service.id()));
    }

    /** Returns whether Evenkeel may have set this block of the passive cluster before it lost its state. */
    static boolean mayBeForgotten(ServiceStatus status, String block) {
        return status.mayHaveForgottenWriteBlock() && !IndexCheck.isForeign(block);
    }

    /** Returns empty if the passive cluster has failed, or if the block is Evenkeel's own. */
    private Optional<String> describeBlockOfPassive() {
        var status = state.services().get(service.id().value());
        boolean hasOwnBlock = (status != null && status.hasWriteBlock())
                || state.open().contains(CleanupAlerts.writeBlock(service.id().value(), passive));
        return alerts.works(passive)
                ? comparisons.checks().describeUnexpectedBlock(service, passive, hasOwnBlock)
                : Optional.empty();
    }

    private AlertText readOnly(String refusal) {
        String title = "Writes to service " + service.id() + " fail: " + active + " refuses them";
        boolean canSwitch = state.allowsSwitch(service.id()) && comparisons.describeReadOnly(service, passive).isEmpty()
                && comparisons.checks().describeFailure(service, passive).isEmpty();
        return canSwitch
                ? AlertText.of(title + ". You can switch to " + passive, new Remedy.Switch(service.id(), passive),
                        refusal)
                : AlertText.of(title, new Remedy.Explain(Subject.of(service.id())), refusal, "A switch to " + passive
                        + " is not possible yet. When it is, this alert shows the switch command");
    }

    /**
     * Returns whether the condition has held for two check intervals. Shorter conditions are normal: a new index has no
     * shards at first, and a switch removes its own write block.
     */
    private boolean lasts(String what, boolean holds) {
        String key = service.id() + "/" + what;
        if (!holds) {
            state.begun().remove(key);
            return false;
        }
        if (!state.begun().contains(key)) {
            state.begun().put(key, step.now());
        }
        return step.hasLasted(Objects.requireNonNull(state.begun().get(key)), service.checkInterval().multipliedBy(2));
    }
}
