package io.evenkeel.replication.shard;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.replication.rules.Claim;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One batch of documents and deletes for a shard, which this class converts into conditional writes for the target. No
 * I/O.
 *
 * @param documents the documents as the source has them. A document without content is unreadable
 */
record Batch(Position position, List<Hit> documents, List<DocumentId> deletes) {

    /**
     * Returns the ids whose current version must be read from the target. The other documents are most likely new, and
     * are sent as creates. If one exists after all, its write fails, and its claim causes a lookup at the next attempt.
     */
    List<DocumentId> toLookUp(boolean expectsRepeats) {
        var claimed = new HashSet<String>();
        position.target().claims().stream().forEach(claim -> claimed.add(claim.id()));
        position.findDiffering().forEach(id -> claimed.add(id.id()));
        var ids = new ArrayList<DocumentId>();
        for (var hit : documents) {
            if (expectsRepeats || hit.version() != 1 || claimed.contains(hit.id())
                    || hit.seqNo() <= position.source().highestCopied()) {
                ids.add(hit.documentId());
            }
        }
        ids.addAll(deletes);
        return ids;
    }

    /**
     * Returns the conditional writes, in the order of the source. It fails if an existing document is above
     * {@code ownUpTo}, because that document may be a foreign write.
     *
     * @param existing the documents from {@link #toLookUp} that the target has
     */
    List<Write> writes(Map<String, Hit> existing) throws ClusterException {
        if (existing.values().stream().anyMatch(hit -> hit.seqNo() > position.target().ownUpTo())) {
            throw FailureCode.TRANSIENT.exception("the target has new writes, which must be checked first");
        }
        var writes = new ArrayList<Write>();
        for (var hit : documents) {
            if (hit.source() != null) {
                writes.add(new Write(hit.id(), hit.routing(), hit.source(), conditionFor(existing.get(hit.id()))));
            }
        }
        for (var id : deletes) {
            if (existing.containsKey(id.id())) {
                writes.add(new Write(id.id(), id.routing(), null, conditionFor(existing.get(id.id()))));
            }
        }
        return writes;
    }

    private static Write.Condition conditionFor(@Nullable Hit existing) {
        return existing == null ? new Write.Absent() : new Write.Unchanged(existing.seqNo(), existing.primaryTerm());
    }

    static Claim claim(Write write, Digester digester) {
        byte[] source = write.source();
        return new Claim(write.id(), write.condition() instanceof Write.Unchanged stored ? stored.seqNo() : null,
                source == null ? null : digester.digest(source).digest());
    }

    List<String> ids() {
        return Stream.concat(documents.stream().map(Hit::id), deletes.stream().map(DocumentId::id)).toList();
    }

    Map<String, Position.Rejected> rejected(List<Write> writes, List<WriteOutcome> outcomes) {
        var rejected = new LinkedHashMap<String, Position.Rejected>();
        for (var hit : documents) {
            if (hit.source() == null) {
                rejected.put(hit.id(), new Position.Rejected(hit.routing(),
                        "replication cannot read it from the source, because it is larger than 32 MiB or is not JSON in UTF-8"));
            }
        }
        for (int i = 0; i < writes.size(); i++) {
            if (outcomes.get(i) instanceof WriteOutcome.Refused(String reason)) {
                rejected.put(writes.get(i).id(),
                        new Position.Rejected(writes.get(i).routing(), "the target responds " + reason));
            }
        }
        return rejected;
    }
}
