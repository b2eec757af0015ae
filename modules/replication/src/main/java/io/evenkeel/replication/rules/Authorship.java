package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.definition.ClusterMetadata;

/**
 * Decides who has made a definition of the target, and so whether replication may replace or delete it.
 *
 * @param inTarget the registry of the target
 * @param inSource the registry of the source, which records what replication has copied in the opposite direction
 * @param source the UUID of the source cluster
 * @param target the UUID of the target cluster
 */
public record Authorship(Registry inTarget, Registry inSource, String source, String target) {

    /** Who has made one version of a definition. */
    public enum Author {
        /** Replication from this source, which may therefore replace it. */
        THIS_SOURCE,
        /** Replication from another cluster, whose indices the target still follows. */
        OTHER_SOURCE,
        SOMEBODY_ELSE
    }

    /** @param digest that of the version in the target */
    public Author find(String path, long digest) {
        if (inTarget.hasWritten(path, digest)) {
            return isOfOtherSource(path) ? Author.OTHER_SOURCE : Author.THIS_SOURCE;
        }
        return wasCopiedBeforeReversal(path, digest) ? Author.THIS_SOURCE : Author.SOMEBODY_ELSE;
    }

    /**
     * Returns whether replication keeps following a definition that is now equal in both clusters. It does so even if
     * an operator has made the last change in the target.
     */
    public boolean follows(String path, long digest) {
        return inTarget.definitions().containsKey(path)
                ? !isOfOtherSource(path)
                : wasCopiedBeforeReversal(path, digest);
    }

    /** Returns whether this version is known to have come from this source, which is required to delete it. */
    public boolean mayDelete(String path, long digest) {
        return inTarget.hasCopied(path, digest, source) || wasCopiedBeforeReversal(path, digest);
    }

    /**
     * Returns whether the source has received this version from the target, and still follows that cluster, as when
     * only one of two services has failed over. To copy it back would undo a newer change in the target.
     *
     * @param digest that of the version in the source
     */
    public boolean isEcho(String path, long digest) {
        return inSource.follows(target) && inSource.hasCopied(path, digest, target);
    }

    private boolean isOfOtherSource(String path) {
        String cluster = inTarget.findSource(path);
        return cluster != null && !cluster.equals(source) && inTarget.follows(cluster);
    }

    /**
     * After a reversal, the target has the originals. If exactly this version had reached the other cluster, whatever
     * that cluster has now is its successor. A template does not qualify, because its copy lacks the local settings of
     * the original.
     */
    private boolean wasCopiedBeforeReversal(String path, long digest) {
        return !ClusterMetadata.isTemplate(path) && !inSource.follows(target)
                && inSource.hasCopied(path, digest, target);
    }
}
