package io.evenkeel.elasticsearch.bulk;

import org.jspecify.annotations.Nullable;

/**
 * One action of a bulk request.
 *
 * @param source one JSON object; null deletes the document
 * @param condition ignored for an append-only index
 */
@SuppressWarnings("ArrayRecordComponent") // Writes are never compared, and a copy of each document would cost time.
public record Write(String id, @Nullable String routing, byte @Nullable [] source, Condition condition) {

    /** The condition under which the cluster applies the write. */
    public sealed interface Condition {}

    /** The stored version must not be higher than this one. The document then gets this version. */
    public record Version(long number) implements Condition {}

    /** The stored version must be lower than this one. The document then gets this version. */
    public record Newer(long number) implements Condition {}

    /** No document with this id may exist. */
    public record Absent() implements Condition {}

    /** The document must be unchanged since it was read. */
    public record Unchanged(long seqNo, long primaryTerm) implements Condition {}

    public Write(String id, byte @Nullable [] source, long version) {
        this(id, null, source, new Version(version));
    }

    /** Returns whether the write names a version. The engines accept no other condition together with one. */
    public boolean isVersioned() {
        return condition instanceof Version || condition instanceof Newer;
    }

    public int bytes() {
        return id.length() + (source == null ? 0 : source.length);
    }
}
