package io.evenkeel.core.alert;

import static io.evenkeel.core.alert.AlertName.CLUSTER_DEGRADED;
import static io.evenkeel.core.alert.AlertName.CLUSTER_FAILED;
import static io.evenkeel.core.alert.AlertName.CLUSTER_OVERLOADED;
import static io.evenkeel.core.alert.AlertName.CLUSTER_QUORUM_LOST;
import static io.evenkeel.core.alert.AlertName.FAILOVER_INCOMPLETE;
import static io.evenkeel.core.alert.AlertName.INDEX_READ_ONLY;
import static io.evenkeel.core.alert.AlertName.INDEX_UNAVAILABLE;
import static io.evenkeel.core.alert.AlertName.SEARCHES_FAILING;
import static io.evenkeel.core.alert.AlertName.SEARCHES_SLOW;
import static io.evenkeel.core.alert.AlertName.WRITES_SPLIT;

/**
 * What an alert means for the users of a service, worst first. It decides which alert of an incident is its headline.
 */
enum Impact {
    /** A cluster that has clients serves nothing. */
    OUTAGE,
    /** Some searches fail. */
    SEARCHES,
    /** Searches return results, but writes fail or are lost, or searches are slow. */
    DEGRADED,
    /** Users do not notice the problem yet. */
    NONE;

    static Impact of(Alert alert) {
        if (alert.label(Labels.IMPACT).equals(Labels.NO_IMPACT)) {
            return NONE;
        }
        if (AlertName.isOneOf(alert, CLUSTER_FAILED)) {
            return OUTAGE;
        }
        // ClusterDegraded and FailoverIncomplete are pages only if searches may fail.
        if (AlertName.isOneOf(alert, CLUSTER_OVERLOADED, SEARCHES_FAILING, INDEX_UNAVAILABLE)
                || (AlertName.isOneOf(alert, CLUSTER_DEGRADED, FAILOVER_INCOMPLETE)
                        && alert.severity() == Alert.Severity.PAGE)) {
            return SEARCHES;
        }
        return AlertName.isOneOf(alert, CLUSTER_QUORUM_LOST, INDEX_READ_ONLY, WRITES_SPLIT, SEARCHES_SLOW)
                ? DEGRADED
                : NONE;
    }
}
