package io.evenkeel.integration.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.DeadLetters;
import io.evenkeel.integration.pipeline.RecordedEvents.Seen;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs {@code evenkeel run} with a real broker and registry, and publishes the results of agents. */
@Tag("on-apicurio")
@ExtendWith(SharedPipeline.Resolver.class)
final class PipelineIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Topics TOPICS = SharedPipeline.TOPICS;

    private static PipelineBench bench;
    private static HealthTopics health;

    @BeforeAll
    static void start(SharedPipeline shared) {
        bench = shared.bench();
        health = new HealthTopics(bench, TOPICS);
    }

    @AfterAll
    static void stop() {
        health.close();
    }

    @Test
    void resultsBecomeTransitionsInAnUnbrokenChain() throws Exception {
        var agent = bench.reports("flips");
        agent.expect();
        for (boolean healthy : List.of(true, false, true)) {
            sent(agent.report(healthy));
        }
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(health.states(agent)).containsExactly(NodeState.UP, NodeState.DOWN,
                        NodeState.UP));
        var told = health.transitions(agent);
        assertThat(told.getFirst().previousVersion()).isZero();
        for (int i = 1; i < told.size(); i++) {
            assertThat(told.get(i).previousVersion()).isEqualTo(told.get(i - 1).version());
            assertThat(told.get(i).version()).isGreaterThan(told.get(i - 1).version());
        }
        assertThat(told.get(1).reason()).contains("CONNECT_REFUSED: nobody listens");
    }

    @Test
    void poisonBecomesADeadLetterAndTheNextResultIsEvaluated() throws Exception {
        var agent = bench.reports("poisoned");
        agent.expect();
        byte[] noise = {42, 1, 2, 3};
        byte[] unknownSchema = {0, 0, 9, 9, 9, 1, 2};
        var first = health.sendRaw("poisoned", noise);
        var second = health.sendRaw("poisoned", unknownSchema);
        sent(agent.report(true));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(health.states(agent)).containsExactly(NodeState.UP));
        await().atMost(LIMIT).untilAsserted(() -> assertThat(health.lettersOf("poisoned")).hasSize(2));
        var letters = health.lettersOf("poisoned");
        assertThat(letters).extracting(Seen::event).containsExactly(noise, unknownSchema);
        assertThat(letters).extracting(letter -> header(letter, DeadLetters.TOPIC))
                .containsOnly(TOPICS.probeResults().name());
        assertThat(letters).extracting(letter -> header(letter, DeadLetters.PARTITION))
                .containsExactly(Integer.toString(first.partition()), Integer.toString(second.partition()));
        assertThat(letters).extracting(letter -> header(letter, DeadLetters.OFFSET))
                .containsExactly(Long.toString(first.offset()), Long.toString(second.offset()));
        assertThat(letters).extracting(letter -> header(letter, DeadLetters.REASON))
                .containsExactly("BAD_MAGIC_BYTE", "UNKNOWN_SCHEMA_ID");
    }

    private static void sent(CompletionStage<RecordMetadata> sending) throws Exception {
        sending.toCompletableFuture().get(30, TimeUnit.SECONDS);
    }

    private static String header(Seen<byte[]> letter, String name) {
        return new String(letter.bytes().headers().lastHeader(name).value(), UTF_8);
    }
}
