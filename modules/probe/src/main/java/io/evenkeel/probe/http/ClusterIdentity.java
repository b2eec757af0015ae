package io.evenkeel.probe.http;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the topic {@code targets} says about the identity of a cluster and its nodes. */
public interface ClusterIdentity {

    /** For a cluster that has not been discovered yet. */
    ClusterIdentity NEW = new ClusterIdentity() {
        @Override
        public Optional<ClusterId> id() {
            return Optional.empty();
        }

        @Override
        public String nodeName(String id, String nodeName) {
            return NodeId.nameOf(nodeName);
        }

        @Override
        public Origin origin(@Nullable String uuid) {
            return Origin.OWN;
        }
    };

    /** Which cluster responded. */
    enum Origin {
        /** This one, or the response does not say. */
        OWN,
        /** Another configured cluster, for example the other side of the service. */
        CONFIGURED,
        /** One that nobody knows, for example after a restore. A person must decide. */
        UNKNOWN
    }

    /** Its id in the configuration. Empty for {@link #NEW}. */
    Optional<ClusterId> id();

    /**
     * The name of a node in our topics. It differs from its {@code node.name} if several nodes have the same, or if
     * that has characters that a key can't have.
     *
     * @param id the node id
     */
    String nodeName(String id, String nodeName);

    /** @param uuid the {@code cluster_uuid} of a response; null if it has none */
    Origin origin(@Nullable String uuid);
}
