package io.evenkeel.core.cluster;

import org.jspecify.annotations.Nullable;

/**
 * Which Elasticsearch clusters the addresses of a configured cluster lead to, by their {@code cluster_uuid}.
 *
 * @param accepted the right one; null until it has responded
 * @param found an unknown one, which a person must accept; null if there is none
 */
public record ClusterUuids(@Nullable String accepted, @Nullable String found) {

    public static final ClusterUuids NONE = new ClusterUuids(null, null);

    /** The cluster that was found is the right one from now on. */
    public ClusterUuids accept() {
        return new ClusterUuids(found, null);
    }
}
