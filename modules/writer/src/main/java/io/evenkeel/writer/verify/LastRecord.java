package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.index.ContentDigest;
import io.evenkeel.writer.checkpoint.RecordPosition;
import org.jspecify.annotations.Nullable;

/**
 * The last record of a document in the topic.
 *
 * @param content the digest of the record's value, or null if the record deletes the document
 */
public record LastRecord(RecordPosition position, @Nullable ContentDigest content) {

    public boolean deletes() {
        return content == null;
    }
}
