package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.CloneBlock;
import io.evenkeel.replication.rules.Closure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Selection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reopens the copies that replication has closed in one cluster. It needs neither the other cluster nor Kafka. So a
 * copy that a killed process has left closed is reopened even if the source is down, or if the copy's cluster has
 * become active since. It also removes the write block that a killed rewind has left on an index. Not thread-safe.
 */
public final class CopyReopener {

    private static final Logger LOG = LoggerFactory.getLogger(CopyReopener.class);

    /** How often a long-running process should call {@link #tryToFinishAbandoned}. */
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    /**
     * A temporary close that lasts this long counts as abandoned, and the copy is reopened. The value is longer than a
     * close can take. Otherwise, in a slow cluster, every temporary close would be aborted before its settings are
     * changed.
     */
    private static final Duration ABANDONED_AFTER = Duration.ofSeconds(30);

    /**
     * How long one attempt to reopen a copy waits for its primary shards, which only have to open their files. The next
     * attempt waits again.
     */
    private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final ReplicatedCluster cluster;
    private final StateStore store;
    private final Selection selection;
    private final Consumer<String> events;

    /** The time at which each temporary close counts as abandoned; null before the first call. */
    private @Nullable Map<Closure, Deadline> seen;

    /** The closed copies for which a failure to reopen has already been reported, so that it is reported only once. */
    private final Set<Closure> failed = new HashSet<>();

    /** @param events receives a message for each copy that is reopened, or fails to reopen */
    public CopyReopener(ReplicatedCluster cluster, Selection selection, Consumer<String> events) {
        this.cluster = cluster.forOtherIndices();
        this.selection = selection;
        this.events = events;
        store = cluster.store();
    }

    /**
     * Reopens the temporarily closed copies that another process seems to have abandoned. The first call reopens all of
     * them. Reopening a copy too early is harmless, because the process that closed it tries again.
     *
     * @param isUrgent whether applications use this cluster or may need it soon, so that there is no time to wait for
     *     another process
     */
    public void finishAbandoned(boolean isUrgent) throws ClusterException, InterruptedException {
        var registry = store.readRegistry();
        var closures = new TreeMap<>(registry.closures());
        closures.entrySet().removeIf(each -> !each.getValue().isTemporary() || !Selection.isIndexName(each.getKey()));
        var earlier = seen;
        var patience = Deadline.after(earlier == null ? Duration.ZERO : ABANDONED_AFTER);
        var now = new HashMap<Closure, Deadline>();
        closures.values()
                .forEach(each -> now.put(each, earlier == null ? patience : earlier.getOrDefault(each, patience)));
        seen = now;
        failed.retainAll(now.keySet());
        for (var each : closures.entrySet()) {
            try {
                if (isUrgent || requireNonNull(now.get(each.getValue())).hasPassed()) {
                    finishAbandoned(each.getKey(), each.getValue());
                }
            } catch (ClusterException failure) {
                if (failed.add(each.getValue())) {
                    events.accept(each.getKey() + ": not reopened yet. " + failure.getMessage());
                }
            }
        }
        for (var each : registry.cloneBlocks().entrySet()) {
            if (each.getValue().isAbandoned(Instant.now()) && Selection.isIndexName(each.getKey())) {
                unblock(each.getKey(), each.getValue());
            }
        }
    }

    private void unblock(String name, CloneBlock block) throws ClusterException {
        var index = cluster.state().readCatalog(name).find(name, block.uuid());
        if (index == null || (selection.findPattern(index).isPresent() && selection.findRefusal(index).isEmpty())) {
            new HiddenClones(cluster, store).unblock(name, block);
            events.accept(name + ": released the write block that a rewind had set to clone it");
        }
    }

    /**
     * Like {@link #finishAbandoned(boolean)}, for a caller that runs periodically. A failure is only logged, because
     * the polls of replication already report a cluster that is down and a copy that stays closed.
     */
    public void tryToFinishAbandoned(boolean isUrgent) {
        try {
            finishAbandoned(isUrgent);
        } catch (ClusterException unavailable) {
            LOG.atDebug().addKeyValue("error", unavailable.getMessage()).log("failed to reopen the copies");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void finishAbandoned(String name, Closure closure) throws ClusterException, InterruptedException {
        var copy = cluster.state().readCatalog(name).find(name, closure.uuid());
        if (copy == null) {
            store.update(registry -> registry.withoutClosure(name, closure));
        } else if (selection.findPattern(copy).isPresent() && selection.findRefusal(copy).isEmpty()) {
            // Anyone who can write the registry can make a closure name any index, so the index must be selected too.
            var failure = finish(cluster, store, copy, closure);
            events.accept(name + ": reopened in " + cluster.client().name()
                    + failure.map(" with its old settings, because the new ones have failed: "::concat).orElse(""));
        }
    }

    /**
     * Opens a copy, and removes its closure. If the copy fails to open after a temporary close, its old settings are
     * restored.
     *
     * @return why the new settings failed; empty if they work
     * @throws ClusterException if the copy may still be closed. Its closure is then kept
     */
    static Optional<String> finish(ReplicatedCluster cluster, StateStore store, IndexMetadata copy, Closure closure)
            throws ClusterException, InterruptedException {
        var failure = open(cluster, copy);
        var lasting = failure;
        String undo = closure.undo();
        if (failure.isPresent() && undo != null) {
            close(cluster, copy);
            // Both engines reject any settings change, with status 400, for an index that they cannot load. Only
            // restoring the missing file, such as a synonym file, helps then.
            var response = cluster.client().send("PUT", ReplicatedCluster.path(copy.name()) + "/_settings", undo);
            if (response.status() != 400) {
                response.orThrow();
                lasting = open(cluster, copy);
            }
        }
        if (lasting.isPresent()) {
            throw FailureCode.BLOCKED.exception(cluster.client().name() + " cannot open the copy: " + lasting.get()
                    + ". Remove that cause, and replication opens it");
        }
        store.update(registry -> registry.withoutClosure(copy.name(), closure));
        return failure;
    }

    /** Closes a copy. A failed close can leave a write block behind, which only {@link #open} removes. */
    static void close(ReplicatedCluster cluster, IndexMetadata copy) throws ClusterException {
        if (cluster.state().readCatalog(copy.name()).find(copy.name(), copy.uuid()) == null) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted in " + cluster.client().name());
        }
        var response = cluster.client()
                .send("POST", ReplicatedCluster.path(copy.name()) + "/_close?wait_for_active_shards=0&timeout=20s", "");
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not closed the copy yet");
        }
    }

    /**
     * Opens a copy, and waits until all primary shards are active. Returns the error if the index itself prevents that.
     */
    private static Optional<String> open(ReplicatedCluster cluster, IndexMetadata copy)
            throws ClusterException, InterruptedException {
        var response = cluster.client()
                .send("POST", ReplicatedCluster.path(copy.name()) + "/_open?wait_for_active_shards=0&timeout=20s", "");
        if ((response.status() == 400 || response.status() == 500) && !response.exceedsShardLimit()) {
            return Optional.of(response.error());
        }
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not opened the copy yet");
        }
        var deadline = Deadline.after(STARTED_WITHIN);
        while (!cluster.state().readUnassigned(List.of(copy.name())).getOrDefault(copy.name(), Set.of()).isEmpty()) {
            var failure = cluster.state().findFailedPrimary(copy);
            if (failure.isPresent()) {
                return failure;
            }
            if (deadline.hasPassed()) {
                throw FailureCode.SHARD_UNAVAILABLE
                        .exception("the copy is open, but " + cluster.client().name() + " has not started its shards");
            }
            Thread.sleep(POLL);
        }
        return Optional.empty();
    }
}
