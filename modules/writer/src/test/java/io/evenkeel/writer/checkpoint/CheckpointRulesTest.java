package io.evenkeel.writer.checkpoint;

import static io.evenkeel.writer.TestCopies.PRODUCTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

final class CheckpointRulesTest {

    private static Checkpoint atTen(long generation, int epoch) {
        return new Checkpoint(generation, epoch, "topic", List.of(10L), "products", List.of("history"));
    }

    private static TopicState endingAt(long end) {
        return new TopicState("topic", List.of(0L), Map.of(), List.of(end));
    }

    @Test
    void onlyCommitsOfTheSameGenerationCount() {
        var checkpoint = atTen(2, 1);

        assertThat(checkpoint.resumeAt(0, checkpoint.commitAt(50))).isEqualTo(50);
        assertThat(checkpoint.resumeAt(0, checkpoint.commitAt(3))).as("a commit that went back").isEqualTo(10);
        assertThat(checkpoint.resumeAt(0, atTen(1, 1).commitAt(50))).isEqualTo(10);
        assertThat(checkpoint.resumeAt(0, new OffsetAndMetadata(50))).isEqualTo(10);
        assertThat(checkpoint.resumeAt(0, null)).isEqualTo(10);
    }

    @Test
    void aTopicThatHasLostAppliedRecordsIsRefused() {
        assertThatThrownBy(() -> CheckpointRules.requireOrdered(PRODUCTS, atTen(1, 1), endingAt(9)))
                .hasMessageContaining("has lost records");
    }

    @Test
    void aWriterWithAnOldEpochIsRefused() {
        assertThatThrownBy(() -> CheckpointRules.requireOrdered(PRODUCTS, atTen(1, 2), endingAt(10)))
                .hasMessageContaining("has epoch 2, but the configuration says 1");
    }
}
