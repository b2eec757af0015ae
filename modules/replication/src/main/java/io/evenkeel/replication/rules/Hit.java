package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A document as read from a shard, with its sequence number and version.
 *
 * @param source the content; null if it was not requested or is unreadable
 */
@SuppressWarnings("ArrayRecordComponent") // Hits are never compared.
public record Hit(String id, @Nullable String routing, long seqNo, long primaryTerm, long version,
        byte @Nullable [] source) {

    /**
     * Returns the condition under which a write replaces a document, or creates it.
     *
     * @param existing null if the document does not exist
     * @param version the version that the document should get; null if that does not matter. The write is conditional
     *     on the sequence number wherever that yields this version, and if the existing version is higher
     */
    public static Write.Condition conditionToReplace(@Nullable Hit existing, @Nullable Long version) {
        if (existing == null) {
            return version == null || version == 1 ? new Write.Absent() : new Write.Newer(version);
        }
        if (version == null || version < existing.version() || version - 1 == existing.version()) {
            return new Write.Unchanged(existing.seqNo(), existing.primaryTerm());
        }
        return version == existing.version() ? new Write.Version(version) : new Write.Newer(version);
    }

    /** Returns the approximate size of the id and the content, in bytes. */
    public int bytes() {
        return id.length() + (source == null ? 0 : source.length);
    }

    public DocumentId documentId() {
        return new DocumentId(id, routing);
    }

    /**
     * Returns whether the document has this routing and this content, including vectors. Returns false if either
     * content is unknown.
     */
    public boolean matches(@Nullable String otherRouting, byte @Nullable [] document, Digester digester) {
        return source != null && document != null && Objects.equals(routing, otherRouting)
                && digester.digest(source).matches(digester.digest(document));
    }
}
