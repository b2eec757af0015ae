package io.evenkeel.replication.rewind;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Judges the unreplicated writes of a service against what the active cluster has now, and applies or discards them.
 * Either cluster may have saved some. For one thread.
 */
public final class Recovery {

    private static final String CHANGED = "the active cluster has another version of the document, which may be newer";

    public enum Mode {
        LIST,
        /** Applies those that are PENDING. */
        APPLY,
        /** Also those that are MISSING. */
        CREATE,
        DISCARD
    }

    /**
     * @param state after the call
     * @param reason why it is a CONFLICT, or why the active cluster has rejected it; otherwise null
     */
    public record Judged(UnreplicatedWrite write, UnreplicatedWrite.State state, @Nullable String reason) {}

    private final ServiceId service;
    private final Selection selection;
    private final Cluster active;
    private final Cluster inactive;
    private final Progress progress;
    /** By the UUID of the index. */
    private final Map<String, Storage> storages = new HashMap<>();

    public Recovery(ServiceId service, Selection selection, Cluster active, Cluster inactive, Progress progress) {
        this.service = service;
        this.selection = selection;
        this.active = active;
        this.inactive = inactive;
        this.progress = progress;
    }

    /** A write is removed when it is discarded, or when {@code mode} applies writes and the active cluster has it. */
    public void run(Mode mode, Consumer<Judged> listener) throws ClusterException, InterruptedException {
        long total = new UnreplicatedStore(inactive).count(service) + new UnreplicatedStore(active).count(service);
        var done = new AtomicLong();
        for (var saver : List.of(inactive, active)) {
            var store = new UnreplicatedStore(saver);
            store.forEach(service, (stored, write) -> {
                var judged = recover(write, saver.equals(active) ? inactive : active, mode);
                listener.accept(judged);
                if (mode == Mode.DISCARD || (mode != Mode.LIST && judged.state() == UnreplicatedWrite.State.APPLIED)) {
                    store.remove(stored);
                }
                progress.report("unreplicated writes", Math.min(done.incrementAndGet(), total), total);
            });
            store.refresh();
        }
    }

    /** @param other the cluster that has not saved it */
    private Judged recover(UnreplicatedWrite write, Cluster other, Mode mode) throws ClusterException {
        if (!Selection.isIndexName(write.index())) {
            return ignore(write);
        }
        if (write.note() != null) {
            return conflict(write, write.note());
        }
        var catalog = active.readCatalog(Set.of(write.index()));
        var known = (other.equals(active) ? catalog : other.readCatalog(Set.of(write.index()))).find(write.index(),
                write.otherIndex());
        var index = catalog.indices().get(write.index());
        if (known == null || index == null) {
            return conflict(write, "its index was deleted or created again after the traffic had moved");
        }
        if (!known.isOpen() || !index.isOpen()) {
            return conflict(write, "its index is closed. Open it, and run this command again");
        }
        var moved = write.aliases().stream().filter(alias -> !index.aliases().contains(alias)).sorted().findFirst();
        if (moved.isPresent()) {
            return conflict(write, "in the active cluster, the alias " + moved.get() + " does not lead to its index");
        }
        if (selection.findPattern(index).isEmpty() || selection.findRefusal(index).isPresent()) {
            return ignore(write);
        }
        var inActive = get(active, index, write);
        var state = write.judge(other.equals(active) ? inActive : get(other, known, write), inActive,
                readStorage(active, index).digesterWith(readStorage(other, known)));
        if (state == UnreplicatedWrite.State.CONFLICT) {
            return conflict(write, inActive == null ? "the active cluster has deleted the document since" : CHANGED);
        }
        boolean applies = (state == UnreplicatedWrite.State.PENDING && (mode == Mode.APPLY || mode == Mode.CREATE))
                || (state == UnreplicatedWrite.State.MISSING && mode == Mode.CREATE);
        return applies ? apply(write, index, inActive, state) : new Judged(write, state, null);
    }

    /** Whoever can write the hidden index could otherwise change any document with the privileges of this command. */
    private Judged ignore(UnreplicatedWrite write) {
        return conflict(write, "ignored, because " + service + " does not replicate this index");
    }

    private static Judged conflict(UnreplicatedWrite write, String reason) {
        return new Judged(write, UnreplicatedWrite.State.CONFLICT, reason);
    }

    private Judged apply(UnreplicatedWrite write, IndexMetadata index, @Nullable Hit replaced,
            UnreplicatedWrite.State state) throws ClusterException {
        var request = new BulkRequest(List.of(new Write(write.id(), write.routing(), write.source(),
                replaced == null ? new Write.Absent() : new Write.Unchanged(replaced.seqNo(), replaced.primaryTerm()))),
                index.name(), false);
        var answer = active.bulk(index, request.body());
        return switch (request.evaluate(answer).getFirst()) {
            case WriteOutcome.Applied _,
                    WriteOutcome.Outdated _ ->
                new Judged(write, UnreplicatedWrite.State.APPLIED, null);
            case WriteOutcome.Refused(String reason) -> new Judged(write, state, reason);
            case WriteOutcome.Deferred deferred -> {
                if (answer.body().findPath("status").asInt() != 409) {
                    throw deferred.exception();
                }
                yield conflict(write, CHANGED);
            }
        };
    }

    private Storage readStorage(Cluster cluster, IndexMetadata index) throws ClusterException {
        var storage = storages.get(index.uuid());
        if (storage == null) {
            storage = Storage.read(cluster.index(index.name()));
            storages.put(index.uuid(), storage);
        }
        return storage;
    }

    /** In real time, and with its vectors. Null if there is no such document. */
    private @Nullable Hit get(Cluster cluster, IndexMetadata index, UnreplicatedWrite write) throws ClusterException {
        var found = MultiGet.withSource(cluster.index(write.index()), readStorage(cluster, index))
                .get(List.of(write.documentId()));
        return found.values().stream().map(Searchable::hit).findFirst().orElse(null);
    }
}
