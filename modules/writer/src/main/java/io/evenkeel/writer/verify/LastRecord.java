package io.evenkeel.writer.verify;

import io.evenkeel.elasticsearch.index.Content;
import io.evenkeel.writer.checkpoint.Position;
import org.jspecify.annotations.Nullable;

/**
 * What the topic says about a document.
 *
 * @param content of its value; null if it deletes the document
 */
public record LastRecord(Position position, @Nullable Content content) {

    public boolean deletes() {
        return content == null;
    }
}
