package io.evenkeel.core.health;

import io.evenkeel.core.cluster.NodeTarget;

/** The main role of a node, as reports show it. */
public enum NodeRole {
    /** Holds shards; may have other roles, too. */
    DATA,
    /** Master-eligible without shards. */
    MASTER,
    /** Neither: ingest, coordinating, machine learning. */
    OTHER;

    public static NodeRole of(NodeTarget target) {
        if (target.holdsData()) {
            return DATA;
        }
        return target.masterEligible() ? MASTER : OTHER;
    }
}
