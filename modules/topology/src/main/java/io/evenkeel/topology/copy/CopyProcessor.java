package io.evenkeel.topology.copy;

import io.evenkeel.events.TopicContents;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.topology.commit.PromptCommits;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/** Copies records byte by byte, tombstones too, and adds the {@link Origin} headers. Needs no schema registry. */
final class CopyProcessor extends ContextualProcessor<byte[], byte[], byte[], byte[]> {

    private final PromptCommits commits;
    private final TopicSpec<?> progress;

    /** @param progress the topic that no process waits for; its records come every second */
    CopyProcessor(PromptCommits commits, TopicSpec<?> progress) {
        this.commits = commits;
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
            commits.afterOutput(context());
        }
    }
}
