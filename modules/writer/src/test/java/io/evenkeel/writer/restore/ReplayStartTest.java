package io.evenkeel.writer.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.TopicState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ReplayStartTest {

    private static final TopicState TOPIC = new TopicState("topic", List.of(10L), Map.of(), List.of(900L));

    private final NavigableMap<Instant, Checkpoint> primary = new TreeMap<>();
    private final NavigableMap<Instant, Checkpoint> standby = new TreeMap<>();

    private static Instant minute(int minute) {
        return Instant.EPOCH.plus(Duration.ofMinutes(minute));
    }

    private static Checkpoint checkpoint(long generation, String topic, long offset) {
        return new Checkpoint(generation, 1, topic, List.of(offset), "products", List.of("history"));
    }

    private static ReplayStart snapshotAt(int minute, List<NavigableMap<Instant, Checkpoint>> sources) {
        return ReplayStart.between(minute(minute), minute(minute + 2), sources, TOPIC, Duration.ofMinutes(1));
    }

    @BeforeEach
    void addCheckpoints() {
        for (int minute = 1; minute <= 20; minute++) {
            primary.put(minute(minute), checkpoint(1, "topic", 10L * minute));
        }
    }

    @Test
    void theReplayStartsAtTheLastCheckpointThatIsSurelyOlder() {
        assertThat(snapshotAt(10, List.of(primary)).offsets()).containsExactly(90L);
    }

    @Test
    void ofTwoPossibleSourcesTheSlowerOneCounts() {
        standby.put(minute(5), checkpoint(1, "topic", 20));

        assertThat(snapshotAt(10, List.of(primary, standby)).offsets()).containsExactly(20L);
    }

    @Test
    void aReplayDuringTheSnapshotLowersTheOffsets() {
        primary.put(minute(10), checkpoint(2, "topic", 30));

        assertThat(snapshotAt(10, List.of(primary)).offsets()).containsExactly(30L);
    }

    @Test
    void writesThatTheTopicLacksAreMissing() {
        standby.put(minute(5), checkpoint(1, "older topic", 500));

        assertThat(snapshotAt(0, List.of(primary)).missing()).contains("up to 10 writes");
        assertThat(snapshotAt(10, List.of(standby)).missing()).contains("old topic");
    }

    @Test
    void aSnapshotAfterTheLastCheckpointIsNotPreferredBecauseItMayBeEmpty() {
        var best = Stream.of(30, 10, 5, 0)
                .map(minute -> snapshotAt(minute, List.of(primary)))
                .min(ReplayStart.PREFERENCE)
                .orElseThrow();

        assertThat(best).isEqualTo(snapshotAt(10, List.of(primary)));
    }
}
