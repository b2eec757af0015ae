package io.evenkeel.core.health;

import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;

/**
 * For each property, the number of consecutive scheduled results of one vantage point that had it. A result can have
 * several properties, such as status red and no master.
 *
 * @param gone connections to all nodes were refused or reset; confirmation probes count too
 * @param unusable clients get errors, or no node responds: {@link Proof#isOutage}
 * @param failing unusable, or every search was rejected with 429
 * @param usable not failing
 * @param unserved the search on the canary index failed for a reason other than overload
 * @param serving {@link ClusterView#servesSearches()}
 * @param red {@link ClusterView#isOnlyRed()}
 * @param masterless the cluster has no elected master
 * @param withMaster the cluster has an elected master
 * @param unhealthy not {@link ClusterView#healthy()}
 * @param healthy {@link ClusterView#healthy()}
 * @param waiting {@link SearchProgress#WAITING}
 */
public record ClusterCounts(int gone, int unusable, int failing, int usable, int unserved, int serving, int red,
        int masterless, int withMaster, int unhealthy, int healthy, int waiting) {

    static final ClusterCounts NONE = new ClusterCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns the counts for a single probe result, such as that of the pre-flight check. */
    public static ClusterCounts of(ClusterView view) {
        return NONE.plus(view);
    }

    /**
     * Returns how many consecutive probe results show that the cluster has failed. The HEALTH application and the
     * pre-flight check both use this method. Overload never counts as a failure. Timeouts count only after a search
     * with a long timeout has failed too.
     *
     * @param dataNodesDead whether all data nodes are dead, in which case a rejection by a master is not a sign of life
     */
    public int failed(boolean dataNodesDead) {
        if (waiting > 0) {
            return 0;
        }
        return dataNodesDead ? unserved : unusable;
    }

    ClusterCounts plus(ClusterView view) {
        boolean outage = view.canary().isOutage();
        boolean fails = outage || view.canary() == Proof.OVERLOADED;
        return new ClusterCounts(next(gone, view.canary() == Proof.GONE), next(unusable, outage), next(failing, fails),
                next(usable, !fails),
                next(unserved, view.canary() != Proof.SERVED && view.canary() != Proof.OVERLOADED),
                next(serving, view.servesSearches()), next(red, view.isOnlyRed()),
                next(masterless, view.master() == ClusterView.Master.ABSENT),
                next(withMaster, view.master() == ClusterView.Master.SEEN), next(unhealthy, !view.healthy()),
                next(healthy, view.healthy()), next(waiting, outage && view.progress() == SearchProgress.WAITING));
    }

    /**
     * Adds a confirmation probe, which follows a first sign of failure and counts only if all nodes are gone. Once the
     * failure is confirmed, the success streaks are reset, because they would otherwise end the outage.
     *
     * @param refused whether all nodes are gone, and the agent trusts this result
     */
    ClusterCounts plusConfirmation(boolean refused) {
        int next = next(gone, refused);
        return next >= HealthDefaults.CONFIRMATIONS
                ? new ClusterCounts(next, unusable, failing, 0, unserved, 0, 0, masterless, 0, unhealthy, 0, 0)
                : new ClusterCounts(next, unusable, failing, usable, unserved, serving, red, masterless, withMaster,
                        unhealthy, healthy, waiting);
    }

    private static int next(int inARow, boolean goesOn) {
        return goesOn ? inARow + 1 : 0;
    }

    /** Caps every count at {@code most}, the longest streak that any rule distinguishes. */
    ClusterCounts upTo(int most) {
        return new ClusterCounts(Math.min(gone, most), Math.min(unusable, most), Math.min(failing, most),
                Math.min(usable, most), Math.min(unserved, most), Math.min(serving, most), Math.min(red, most),
                Math.min(masterless, most), Math.min(withMaster, most), Math.min(unhealthy, most),
                Math.min(healthy, most), Math.min(waiting, most));
    }
}
