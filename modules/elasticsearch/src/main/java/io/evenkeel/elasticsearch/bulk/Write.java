package io.evenkeel.elasticsearch.bulk;

import org.jspecify.annotations.Nullable;

/**
 * One action of a bulk request.
 *
 * @param source one JSON object; null deletes the document
 * @param condition ignored by an index that appends
 */
@SuppressWarnings("ArrayRecordComponent") // Writes are never compared, and a copy of each document would cost time.
public record Write(String id, @Nullable String routing, byte @Nullable [] source, Condition condition) {

    /** What the index must have for the write to be applied. */
    public sealed interface Condition {}

    /** No higher version than this one, which the document then gets. */
    public record Version(long number) implements Condition {}

    /** No document with this id. */
    public record Absent() implements Condition {}

    /** The document as it was read. */
    public record Unchanged(long seqNo, long primaryTerm) implements Condition {}

    public Write(String id, byte @Nullable [] source, long version) {
        this(id, null, source, new Version(version));
    }

    public int bytes() {
        return id.length() + (source == null ? 0 : source.length);
    }
}
