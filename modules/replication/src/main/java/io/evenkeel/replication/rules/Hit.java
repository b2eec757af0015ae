package io.evenkeel.replication.rules;

import io.evenkeel.writer.elasticsearch.DocumentId;
import org.jspecify.annotations.Nullable;

/**
 * A document in a shard.
 *
 * @param source null if it was not asked for, or is too large to read
 */
@SuppressWarnings("ArrayRecordComponent") // Hits are never compared.
public record Hit(String id, @Nullable String routing, long seqNo, long primaryTerm, long version,
        byte @Nullable [] source) {

    public DocumentId documentId() {
        return new DocumentId(id, routing);
    }
}
