package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A document in a shard.
 *
 * @param source null if it was not asked for, or is unreadable
 */
@SuppressWarnings("ArrayRecordComponent") // Hits are never compared.
public record Hit(String id, @Nullable String routing, long seqNo, long primaryTerm, long version,
        byte @Nullable [] source) {

    /**
     * Whether an application has chosen its version. An internal one counts the writes, and each of these takes a
     * number.
     */
    public boolean hasExternalVersion() {
        return version < 1 || version > seqNo + 1;
    }

    /** The approximate size of its id and its content. */
    public int bytes() {
        return id.length() + (source == null ? 0 : source.length);
    }

    public DocumentId documentId() {
        return new DocumentId(id, routing);
    }

    /** Whether it has this routing and this content, with its vectors. False if a content is not known. */
    public boolean matches(@Nullable String otherRouting, byte @Nullable [] document, Digester digester) {
        return source != null && document != null && Objects.equals(routing, otherRouting)
                && digester.digest(source).matches(digester.digest(document));
    }
}
