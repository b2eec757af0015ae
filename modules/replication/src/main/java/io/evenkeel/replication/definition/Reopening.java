package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.StateStore;
import io.evenkeel.replication.rules.Closure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Selection;
import java.time.Duration;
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
 * Opens the copies that replication has closed in one cluster. It needs neither the other cluster nor Kafka, so a copy
 * that a killed process has left closed is reopened even if its source is dead, or if it has the traffic by now. For
 * one thread.
 */
public final class Reopening {

    private static final Logger LOG = LoggerFactory.getLogger(Reopening.class);

    /** How often a long-running process should call {@link #tryToFinishAbandoned}. */
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Longer than a close may take. Otherwise each attempt in a slow cluster would be ended before its change. */
    private static final Duration ABANDONED_AFTER = Duration.ofSeconds(30);

    /** The primaries only have to open their files. After this time, the next attempt continues to wait. */
    private static final Duration STARTED_WITHIN = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Cluster cluster;
    private final StateStore store;
    private final Selection selection;
    private final Consumer<String> events;

    /** When each temporary close counts as abandoned. Null before the first call. */
    private @Nullable Map<Closure, Deadline> seen;

    /** Those whose failure has been reported. */
    private final Set<Closure> failed = new HashSet<>();

    /** @param events gets a sentence for each copy that it reopens, or fails to reopen */
    public Reopening(Cluster cluster, Selection selection, Consumer<String> events) {
        // A cluster caches one catalog, and the replicator asks for other names.
        this.cluster = new Cluster(cluster.client());
        this.selection = selection;
        this.events = events;
        store = new StateStore(cluster.client());
    }

    /**
     * Ends the temporary closes that no other process is ending. The first call ends all of them. Ending one too early
     * does no harm: the process that has begun it tries again.
     *
     * @param isUrgent whether applications use this cluster or may soon need it, so that it must not wait for another
     *     process
     */
    public void finishAbandoned(boolean isUrgent) throws ClusterException, InterruptedException {
        var closures = new TreeMap<>(store.readRegistry().closures());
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
    }

    /**
     * As {@link #finishAbandoned(boolean)}, for a caller that repeats it. A failure is only logged, because the polls
     * of replication report a cluster that is down and a copy that stays closed.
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
        var copy = cluster.readCatalog(name).find(name, closure.uuid());
        if (copy == null) {
            store.update(registry -> registry.withoutClosure(name, closure));
        } else if (selection.findPattern(copy).isPresent() && selection.findRefusal(copy).isEmpty()) {
            // Whoever can write the registry can make a closure name any index, so the index must be selected too.
            var failure = finish(cluster, store, copy, closure);
            events.accept(name + ": reopened in " + cluster.client().name()
                    + failure.map(" with its old settings, because the new ones have failed: "::concat).orElse(""));
        }
    }

    /**
     * Opens a copy, and removes its closure. If the copy fails to open after a temporary close, it gets its old
     * settings back.
     *
     * @return why the new settings have failed
     * @throws ClusterException if the copy may still be closed. Its closure then stays
     */
    static Optional<String> finish(Cluster cluster, StateStore store, IndexMetadata copy, Closure closure)
            throws ClusterException, InterruptedException {
        var failure = open(cluster, copy);
        var lasting = failure;
        String undo = closure.undo();
        if (failure.isPresent() && undo != null) {
            close(cluster, copy);
            // The engines change no setting of an index that they cannot load. Only its missing file helps then.
            var response = cluster.client().send("PUT", Cluster.path(copy.name()) + "/_settings", undo);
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

    /** A close that fails can leave a write block behind, which only {@link #open} removes. */
    static void close(Cluster cluster, IndexMetadata copy) throws ClusterException {
        if (cluster.readCatalog(copy.name()).find(copy.name(), copy.uuid()) == null) {
            throw FailureCode.TRANSIENT.exception("it has just been deleted in " + cluster.client().name());
        }
        var response = cluster.client()
                .send("POST", Cluster.path(copy.name()) + "/_close?wait_for_active_shards=0&timeout=20s", "");
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not closed the copy yet");
        }
    }

    /** Returns when all primaries are active, or with the error if the index itself is the reason why they are not. */
    private static Optional<String> open(Cluster cluster, IndexMetadata copy)
            throws ClusterException, InterruptedException {
        var response = cluster.client()
                .send("POST", Cluster.path(copy.name()) + "/_open?wait_for_active_shards=0&timeout=20s", "");
        if ((response.status() == 400 || response.status() == 500) && !response.exceedsShardLimit()) {
            return Optional.of(response.error());
        }
        if (!response.orThrow().path("acknowledged").asBoolean()) {
            throw FailureCode.TRANSIENT.exception(cluster.client().name() + " has not opened the copy yet");
        }
        var deadline = Deadline.after(STARTED_WITHIN);
        while (!cluster.readUnassigned(List.of(copy.name())).getOrDefault(copy.name(), Set.of()).isEmpty()) {
            var failure = cluster.findFailedPrimary(copy);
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
