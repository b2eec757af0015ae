package io.evenkeel.replication.shard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.cluster.StateStore.Stored;
import io.evenkeel.replication.cluster.StoredJson;
import io.evenkeel.replication.definition.IndexDefinition.Request;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.ShardListing;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A shard and its position in memory. {@link TargetShardContractFaultIT} checks that it behaves as the engines do. */
final class MemoryShard implements TargetShard, TargetShard.PositionStore {

    /** The shard refuses a document with this content. */
    static final String MALFORMED = "{\"price\":\"none\"}";

    final Map<String, Hit> documents = new TreeMap<>();
    private final Map<String, Long> tombstones = new HashMap<>();
    private boolean keepsTombstones = true;
    private long end = -1;
    private long term = 1;
    private @Nullable Stored<Position> position;

    @Override
    public @Nullable Stored<Position> read(@Nullable Stored<Position> known) {
        return known != null && position != null && known.version().equals(position.version()) ? known : position;
    }

    @Override
    public @Nullable Stored<Position> write(Position next, @Nullable Stored<Position> expected)
            throws ClusterException {
        if (expected == null ? position != null : position == null || !expected.version().equals(position.version())) {
            return null;
        }
        position = new Stored<>(StoredJson.read(StoredJson.write(next), Position.class, "position"),
                new Write.Unchanged(position == null ? 0 : position.version().seqNo() + 1, 1));
        return position;
    }

    /** A new primary fills the sequence numbers of the writes that it has not received. */
    void promote(int gaps) {
        term++;
        end += gaps;
    }

    void expireTombstones() {
        tombstones.clear();
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public long readEnd() {
        return end;
    }

    @Override
    public long digest(byte[] document) {
        return Arrays.hashCode(document);
    }

    @Override
    public Map<String, Hit> get(List<DocumentId> ids) {
        var found = new HashMap<>(documents);
        found.keySet().retainAll(ids.stream().map(DocumentId::id).toList());
        return found;
    }

    @Override
    public List<Result> write(List<Write> writes) {
        return write(writes, keepsTombstones);
    }

    List<Result> write(List<Write> writes, boolean seesTombstones) {
        return writes.stream().map(write -> {
            if (!seesTombstones) {
                tombstones.remove(write.id());
            }
            return apply(write);
        }).toList();
    }

    @Override
    public <T> T withoutTombstones(Request<T> request) throws ClusterException {
        keepsTombstones = false;
        try {
            return request.send();
        } finally {
            keepsTombstones = true;
        }
    }

    private Result apply(Write write) {
        if (Arrays.equals(write.source(), MALFORMED.getBytes(UTF_8))) {
            return new Result(new WriteOutcome.Refused("malformed"), -1, -1);
        }
        var existing = documents.get(write.id());
        Long current = existing == null ? tombstones.get(write.id()) : Long.valueOf(existing.version());
        boolean holds = switch (write.condition()) {
            case Write.Absent _ -> existing == null;
            case Write.Unchanged(long seqNo, long primaryTerm) ->
                existing != null && existing.seqNo() == seqNo && existing.primaryTerm() == primaryTerm;
            case Write.Newer(long number) -> current == null || current < number;
            case Write.Version(long number) -> current == null || current <= number;
        };
        if (!holds) {
            return new Result(write.isVersioned()
                    ? new WriteOutcome.Outdated(current)
                    : new WriteOutcome.Deferred(ClusterException.Kind.STALLED,
                            "a document has changed since it was read"),
                    -1, -1);
        }
        long version = switch (write.condition()) {
            case Write.Newer(long number) -> number;
            case Write.Version(long number) -> number;
            case Write.Absent _,
                    Write.Unchanged _ -> current == null ? 1 : current + 1;
        };
        end++;
        if (write.source() == null) {
            documents.remove(write.id());
            tombstones.put(write.id(), version);
        } else {
            documents.put(write.id(), new Hit(write.id(), write.routing(), end, term, version, write.source()));
            tombstones.remove(write.id());
        }
        return new Result(new WriteOutcome.Applied(), end, version);
    }

    @Override
    public View open() {
        return open(() -> {});
    }

    /** @param pause runs between each two requests that a real view would send */
    View open(Runnable pause) {
        long endBefore = end;
        long termBefore = term;
        pause.run();
        var seen = documents.values().stream().sorted(Comparator.comparingLong(Hit::seqNo)).toList();
        return new View() {

            @Override
            public long end() {
                return endBefore;
            }

            @Override
            public long term() {
                return termBefore;
            }

            @Override
            public void readAbove(long seqNo, ShardListing.Visitor visitor)
                    throws ClusterException, InterruptedException {
                visitor.visit(seen.stream().filter(hit -> hit.seqNo() > seqNo).toList());
            }

            @Override
            public long countUpTo(long seqNo) {
                return seen.stream().filter(hit -> hit.seqNo() <= seqNo).count();
            }

            @Override
            public Map<String, Long> lookUp(List<String> ids) {
                return seen.stream()
                        .filter(hit -> ids.contains(hit.id()))
                        .collect(Collectors.toMap(Hit::id, Hit::seqNo));
            }

            @Override
            public boolean isCurrent() {
                pause.run();
                return end == endBefore;
            }

            @Override
            public void close() {}
        };
    }
}
