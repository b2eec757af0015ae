package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.log.ReadFailedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LiveFeedTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private volatile Map<String, Object> parts = Map.of("a", 1, "b", 1, "c", 1);
    private volatile boolean readable = true;
    private volatile boolean allowed = true;
    private final LiveFeed feed = LiveFeed.start(this::read, () -> World.NOW);

    @AfterEach
    void stop() {
        feed.close();
    }

    private Map<String, Object> read() {
        if (!readable) {
            throw new ReadFailedException("no broker");
        }
        return parts;
    }

    private ByteArrayOutputStream open() {
        return open("ann");
    }

    private ByteArrayOutputStream open(String caller) {
        var out = new ByteArrayOutputStream();
        Thread.startVirtualThread(() -> {
            try {
                feed.stream(text -> out.writeBytes(text.getBytes(UTF_8)), caller, "hi", () -> allowed);
                out.writeBytes("ended".getBytes(UTF_8));
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        });
        return out;
    }

    private static void awaitText(ByteArrayOutputStream out, String... texts) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(out.toString(UTF_8)).containsSubsequence(texts));
    }

    @Test
    void aStreamGetsEverythingOnceAndThenOnlyChanges() {
        var out = open();
        awaitText(out, "event: hello", "event: snapshot\ndata: {\"a\":1,\"b\":1,\"c\":1}\n\n");

        parts = Map.of("a", 1, "b", "two\nlines");

        awaitText(out, "event: change\ndata: {\"b\":\"two\\nlines\",\"c\":null}\n\n");
    }

    @Test
    @Tag("slow")
    void theLastStateStaysWhileKafkaIsAway() {
        var out = open();
        awaitText(out, "event: snapshot");

        readable = false;
        awaitText(out, "no broker");
        awaitText(open(), "no broker", "event: snapshot");

        readable = true;
        awaitText(out, "no broker", "\"problem\":null");
        assertThat(out.toString(UTF_8)).doesNotContain("event: change");
    }

    @Test
    void aStreamEndsWithTheAccessOfItsCaller() {
        var out = open();
        awaitText(out, "event: snapshot");

        allowed = false;

        awaitText(out, "ended");
    }

    @Test
    void oneTokenCannotTakeTheStreamsOfOthers() {
        var before = open("ann");
        awaitText(before, "event: snapshot");
        var greedy = IntStream.range(0, 2 * LiveFeed.MAX_STREAMS).mapToObj(_ -> open("eve")).toList();
        greedy.forEach(out -> await().pollDelay(Duration.ZERO).atMost(LIMIT).until(() -> out.size() > 0));

        var after = open("bob");
        parts = Map.of("a", 2);

        awaitText(before, "\"a\":2");
        awaitText(after, "\"a\":2");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(greedy).filteredOn(out -> !out.toString(UTF_8).endsWith("ended"))
                        .hasSize(LiveFeed.MAX_STREAMS - 2));
    }
}
