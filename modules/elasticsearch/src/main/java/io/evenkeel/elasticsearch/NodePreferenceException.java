package io.evenkeel.elasticsearch;

/** The cluster does not let a read choose its node. OpenSearch refuses that if its zones have weights. */
public final class NodePreferenceException extends ClusterException {

    /** The type of the error in a response. */
    public static final String TYPE = "preference_based_search_not_allowed_exception";

    public NodePreferenceException(String cluster) {
        super(Kind.UNAVAILABLE, cluster + " does not let a read choose its node, because its zones have weights", null);
    }
}
