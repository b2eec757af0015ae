package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the saved unreplicated writes of a service with the current documents of the active cluster, and lists,
 * applies or discards them. Both clusters may hold saved writes.
 *
 * <p>
 * Each write is applied with a condition on the version that was compared, or with its external version. So it never
 * overwrites a newer write of an application. Not thread-safe.
 */
public final class WriteRecovery {

    private static final String CHANGED = "the active cluster has another version of the document, which may be newer";

    private static final int BATCH_WRITES = 1_000;
    private static final int BATCH_BYTES = 2 << 20;

    /** What to do with the saved writes. */
    public enum Mode {
        LIST,
        /** Applies the writes that are PENDING. */
        APPLY,
        /** Applies the writes that are PENDING or MISSING. */
        CREATE,
        DISCARD;

        private boolean applies(UnreplicatedWrite.State state) {
            return (state == UnreplicatedWrite.State.PENDING && (this == APPLY || this == CREATE))
                    || (state == UnreplicatedWrite.State.MISSING && this == CREATE);
        }

        private boolean removes(UnreplicatedWrite.State state) {
            return this == DISCARD || (this != LIST && state == UnreplicatedWrite.State.APPLIED);
        }
    }

    /**
     * The result for one saved write.
     *
     * @param state the state after the run
     * @param reason why the write is a CONFLICT, or why the active cluster rejected it; otherwise null
     */
    public record Judged(UnreplicatedWrite write, UnreplicatedWrite.State state, @Nullable String reason) {}

    /** An unreplicated write, with the document in the hidden index that stores it. */
    private record Saved(Hit stored, UnreplicatedWrite write) {}

    private final ServiceId service;
    private final Selection selection;
    private final ReplicatedCluster active;
    private final ReplicatedCluster passive;
    private final Progress progress;
    /** The readers of both clusters, by index UUID. */
    private final Map<String, CurrentDocuments> documentsByUuid = new HashMap<>();

    public WriteRecovery(ServiceId service, Selection selection, ReplicatedCluster active, ReplicatedCluster passive,
            Progress progress) {
        this.service = service;
        this.selection = selection;
        this.active = active;
        this.passive = passive;
        this.progress = progress;
    }

    /** Returns the indices and ids of the filter that select no saved write. Read-only. */
    public WriteFilter findUnmatched(WriteFilter filter) throws ClusterException, InterruptedException {
        if (filter.equals(WriteFilter.ALL)) {
            return filter;
        }
        var indices = new ArrayList<>(filter.indices());
        var ids = new TreeSet<>(filter.ids());
        for (var saver : List.of(passive, active)) {
            new UnreplicatedStore(saver).forEach(service, (_, write) -> {
                if (filter.selects(write)) {
                    indices.removeIf(pattern -> WriteFilter.matches(pattern, write));
                    ids.remove(write.id());
                }
            });
        }
        return new WriteFilter(indices, ids);
    }

    /**
     * Processes the selected writes, and passes each result to the listener. A saved write is removed when it is
     * discarded, or when {@code mode} applies writes and the active cluster has it.
     *
     * @return the number of saved writes that the filter does not select
     */
    public long run(Mode mode, WriteFilter filter, Consumer<Judged> listener)
            throws ClusterException, InterruptedException {
        long total = new UnreplicatedStore(passive).count(service) + new UnreplicatedStore(active).count(service);
        var done = new AtomicLong();
        var unselected = new AtomicLong();
        for (var saver : List.of(passive, active)) {
            var store = new UnreplicatedStore(saver);
            var batch = new Batch(saver.equals(active) ? passive : active, mode);
            ConcurrencyLimits.Work finish = () -> {
                var results = batch.finish();
                results.values().forEach(listener);
                results.values().removeIf(judged -> !mode.removes(judged.state()));
                store.remove(results.keySet().stream().map(Saved::stored).toList());
                progress.report("unreplicated writes", Math.min(done.get(), total), total);
            };
            store.forEach(service, (stored, write) -> {
                if (!filter.selects(write)) {
                    unselected.incrementAndGet();
                    done.incrementAndGet();
                    return;
                }
                if (!batch.fits(new Saved(stored, write))) {
                    finish.run();
                }
                batch.add(new Saved(stored, write));
                done.incrementAndGet();
            });
            finish.run();
            store.refresh();
        }
        return unselected.get();
    }

    /**
     * The current versions of one document: in the cluster that did not save the write, and in the active cluster. Each
     * is null if that cluster does not have the document.
     */
    private record Versions(@Nullable Hit inOther, @Nullable Hit inActive) {}

    /**
     * Consecutive saved writes of one index that are processed with shared requests. A document appears at most once
     * per batch, so that a later write to it is compared with the result of the earlier one.
     */
    private final class Batch {

        /** The cluster other than the one that saved these writes. */
        private final ReplicatedCluster other;
        private final Mode mode;
        private final Map<String, Saved> byId = new LinkedHashMap<>();
        private int bytes;

        Batch(ReplicatedCluster other, Mode mode) {
            this.other = other;
            this.mode = mode;
        }

        boolean fits(Saved next) {
            if (byId.isEmpty()) {
                return true;
            }
            var first = byId.values().iterator().next().write();
            return first.index().equals(next.write().index())
                    && Objects.equals(first.otherIndex(), next.write().otherIndex())
                    && !byId.containsKey(next.write().id()) && byId.size() < BATCH_WRITES
                    && bytes + next.stored().bytes() <= BATCH_BYTES;
        }

        void add(Saved next) {
            byId.put(next.write().id(), next);
            bytes += next.stored().bytes();
        }

        /**
         * Evaluates the writes, applies them if the mode allows it, and empties the batch. The result keeps their
         * order.
         */
        Map<Saved, Judged> finish() throws ClusterException {
            var judged =
                    byId.isEmpty() ? List.<Judged>of() : recover(byId.values().stream().map(Saved::write).toList());
            var results = new LinkedHashMap<Saved, Judged>();
            var judgedById = judged.stream().collect(Collectors.toMap(each -> each.write().id(), each -> each));
            byId.forEach((id, saved) -> results.put(saved, requireNonNull(judgedById.get(id))));
            byId.clear();
            bytes = 0;
            return results;
        }

        private List<Judged> recover(List<UnreplicatedWrite> writes) throws ClusterException {
            String name = writes.getFirst().index();
            if (!Selection.isIndexName(name)) {
                return writes.stream().map(WriteRecovery.this::ignore).toList();
            }
            var catalog = active.state().readCatalog(Set.of(name));
            var known = (other.equals(active) ? catalog : other.state().readCatalog(Set.of(name))).find(name,
                    writes.getFirst().otherIndex());
            var index = catalog.indices().get(name);
            var judged = new ArrayList<Judged>();
            var open = new ArrayList<UnreplicatedWrite>();
            for (var write : writes) {
                var blocker = findBlocker(write, known, index);
                if (blocker.isPresent()) {
                    judged.add(blocker.get());
                } else {
                    open.add(write);
                }
            }
            while (!open.isEmpty()) {
                var versions = readFitting(open, requireNonNull(known), requireNonNull(index));
                var part = open.subList(0, versions.size());
                judged.addAll(judgeAndApply(part, versions, index,
                        documents(active, index).storage().digesterWith(documents(other, known).storage())));
                part.clear();
            }
            return judged;
        }

        /**
         * Reads the current versions for as many of the first writes as fit into one response. The current documents
         * may be larger than the saved ones.
         */
        private List<Versions> readFitting(List<UnreplicatedWrite> writes, IndexMetadata known, IndexMetadata index)
                throws ClusterException {
            var ids = writes.stream().map(UnreplicatedWrite::documentId).toList();
            var inActive = documents(active, index).readFirst(ids);
            var inOther = other.equals(active)
                    ? inActive
                    : documents(other, known).readFirst(ids.subList(0, inActive.size()));
            return IntStream.range(0, inOther.size())
                    .mapToObj(i -> new Versions(inOther.get(i).orElse(null), inActive.get(i).orElse(null)))
                    .toList();
        }

        private List<Judged> judgeAndApply(List<UnreplicatedWrite> writes, List<Versions> versions, IndexMetadata index,
                Digester digester) throws ClusterException {
            var judged = new ArrayList<Judged>();
            var due = new ArrayList<Judged>();
            var requests = new ArrayList<Write>();
            for (int i = 0; i < writes.size(); i++) {
                var write = writes.get(i);
                var replaced = versions.get(i).inActive();
                var state = write.judge(versions.get(i).inOther(), replaced, digester);
                if (state == UnreplicatedWrite.State.CONFLICT) {
                    judged.add(conflict(write,
                            replaced == null ? "the active cluster has deleted the document since" : CHANGED));
                } else if (mode.applies(state)) {
                    due.add(new Judged(write, state, null));
                    requests.add(new Write(write.id(), write.routing(), write.source(),
                            Hit.conditionToReplace(replaced, write.version())));
                } else {
                    judged.add(new Judged(write, state, null));
                }
            }
            if (!due.isEmpty()) {
                judged.addAll(apply(due, requests, index));
            }
            return judged;
        }
    }

    /**
     * Returns a conflict if the write cannot be applied, regardless of the current state of its document.
     *
     * @param known the index in the cluster that did not save the write; null if it no longer exists
     * @param index the index in the active cluster; null if it no longer exists
     */
    private Optional<Judged> findBlocker(UnreplicatedWrite write, @Nullable IndexMetadata known,
            @Nullable IndexMetadata index) {
        if (write.note() != null) {
            return Optional.of(conflict(write, write.note()));
        }
        if (known == null || index == null) {
            return Optional.of(conflict(write, "its index was deleted or created again after the traffic had moved"));
        }
        if (!known.isOpen() || !index.isOpen()) {
            return Optional.of(conflict(write, "its index is closed. Open it, and run this command again"));
        }
        for (String alias : new TreeSet<>(write.aliases())) {
            if (!index.aliases().contains(alias)) {
                return Optional.of(
                        conflict(write, "in the active cluster, the alias " + alias + " does not point to its index"));
            }
        }
        if (selection.findPattern(index).isEmpty() || selection.findRefusal(index).isPresent()) {
            return Optional.of(ignore(write));
        }
        return Optional.empty();
    }

    /**
     * Rejects a write outside the selection. Anyone who can write the hidden index could otherwise change any document
     * with the privileges of this command.
     */
    private Judged ignore(UnreplicatedWrite write) {
        return conflict(write, "ignored, because " + service + " does not replicate this index");
    }

    private static Judged conflict(UnreplicatedWrite write, String reason) {
        return new Judged(write, UnreplicatedWrite.State.CONFLICT, reason);
    }

    /**
     * Sends saved writes to the active cluster in one bulk request, and returns the resulting state of each write.
     *
     * @param requests one for each write in {@code due}
     */
    private List<Judged> apply(List<Judged> due, List<Write> requests, IndexMetadata index) throws ClusterException {
        var outcomes = new ActiveIndex(active, index).write(requests);
        var judged = new ArrayList<Judged>();
        for (int i = 0; i < due.size(); i++) {
            var write = due.get(i).write();
            judged.add(switch (outcomes.get(i)) {
                case WriteOutcome.Applied _ -> new Judged(write, UnreplicatedWrite.State.APPLIED, null);
                case WriteOutcome.Outdated _ -> conflict(write, CHANGED);
                case WriteOutcome.Refused(String reason) -> new Judged(write, due.get(i).state(), reason);
                case WriteOutcome.Deferred deferred -> {
                    if (!deferred.equals(BulkRequest.CHANGED)) {
                        throw deferred.exception();
                    }
                    yield conflict(write, CHANGED);
                }
            });
        }
        return judged;
    }

    private CurrentDocuments documents(ReplicatedCluster cluster, IndexMetadata index) throws ClusterException {
        var found = documentsByUuid.get(index.uuid());
        if (found == null) {
            found = new CurrentDocuments(cluster.index(index.name()));
            documentsByUuid.put(index.uuid(), found);
        }
        return found;
    }
}
