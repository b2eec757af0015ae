package io.evenkeel.replication.rules;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A write or a delete that one cluster has acknowledged, and that the other one never got. The first one stores it.
 *
 * @param aliases that the index had. If one has moved, applications may no longer read this index
 * @param source the document; null for a delete. The stored field is required, so that a missing one deletes nothing
 * @param otherIndex the UUID of the index in the other cluster; null if that had deleted it
 * @param base the version of the document there, from before this write; null if it had none, or had changed it
 * @param wasAbsent whether the other cluster had no such document
 * @param note for operators, if this entry is about a whole index; otherwise null
 */
@SuppressWarnings("ArrayRecordComponent") // They are never compared.
public record UnreplicatedWrite(String service, String index, Set<String> aliases, String id, @Nullable String routing,
        @JsonProperty(required = true) byte @Nullable [] source, @Nullable String otherIndex,
        Write.@Nullable Unchanged base, boolean wasAbsent, Instant savedAt, @Nullable String note) {

    public UnreplicatedWrite {
        requireNonNull(service);
        requireNonNull(index);
        requireNonNull(aliases);
        requireNonNull(id);
        requireNonNull(savedAt);
    }

    /** A change of a whole index, which only an operator can make again: its creation, its deletion or its aliases. */
    public static UnreplicatedWrite ofIndex(ServiceId service, String index, Instant now, String note) {
        return new UnreplicatedWrite(service.value(), index, Set.of(), "*", null, null, null, null, true, now, note);
    }

    /** Whether it is about a whole index. A document may have the id {@code *} too. */
    public boolean concernsIndex() {
        return note != null;
    }

    public enum State {
        /** The active side has not changed the document since. */
        PENDING,
        /** The active side lacks the document. It may never have got it, or may have deleted it. */
        MISSING,
        /** The active side has changed or deleted the document, or its index. */
        CONFLICT,
        /** The active side has what this write would leave. */
        APPLIED
    }

    /**
     * Only the sequence number proves that a document is unchanged, and only in the other cluster. After a switch back,
     * that cluster gets each change by replication.
     *
     * @param inOther the document in {@link #otherIndex}; null if there is none
     * @param inActive the same, unless the traffic has moved again
     */
    public State judge(@Nullable Hit inOther, @Nullable Hit inActive, Digester digester) {
        if (inActive == null) {
            return source == null ? State.APPLIED : wasAbsent && inOther == null ? State.MISSING : State.CONFLICT;
        }
        if (inActive.matches(routing, source, digester)) {
            return State.APPLIED;
        }
        return inOther != null && new Write.Unchanged(inOther.seqNo(), inOther.primaryTerm()).equals(base)
                && inActive.matches(inOther.routing(), inOther.source(), digester) ? State.PENDING : State.CONFLICT;
    }

    public DocumentId documentId() {
        return new DocumentId(id, routing);
    }

    public UnreplicatedWrite withSource(byte[] other) {
        return new UnreplicatedWrite(service, index, aliases, id, routing, other, otherIndex, base, wasAbsent, savedAt,
                note);
    }
}
