package io.evenkeel.topology.copy;

import io.evenkeel.events.TopicContents;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.topology.commit.EarlyCommits;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Copies records, including tombstones, byte for byte and adds the {@link Origin} headers. It needs no schema registry.
 */
final class CopyProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {

    private final TopicSpec<?> progress;

    /**
     * @param progress the topic whose records arrive every second and need no early commit, because no process waits
     *     for them
     */
    CopyProcessor(TopicSpec<?> progress) {
        this.progress = progress;
    }

    @Override
    public void process(Record<byte[], byte[]> bytes) {
        var source = context().recordMetadata()
                .orElseThrow(() -> new IllegalStateException("a source record without metadata"));
        Origin.mark(bytes.headers(), source.topic(), bytes.timestamp());
        TopicContents.checkSize(bytes.key(), bytes.value(), bytes.headers());
        context().forward(bytes);
        if (!source.topic().equals(progress.name())) {
            EarlyCommits.ofThisThread().afterOutput(context());
        }
    }
}
