package io.evenkeel.writer.apply;

import static io.evenkeel.writer.TestCopies.PRODUCTS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.json.Json;
import io.evenkeel.writer.Obstacle;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchTest {

    private static final String APPLIED = "{\"index\": {\"_index\": \"products\", \"status\": 201}}";

    private static ConsumerRecord<byte[], byte[]> write(String value) {
        return new ConsumerRecord<>("writes", 0, 7, "id".getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static String failed(int status, String type, String reason) {
        return """
                {"index": {"status": %d, "error": {"index": "products", "type": "%s", "reason": "%s"}}}"""
                .formatted(status, type, reason);
    }

    /** The result of three writes. */
    private static Batch.Result evaluate(String... items) {
        return new Batch(PRODUCTS, Collections.nCopies(3, write("{}")), 3)
                .evaluate(Json.tree("{\"items\": " + List.of(items) + "}"), "products");
    }

    @Test
    void aDocumentKeepsItsBytesExceptForLineBreaks() {
        assertThat(new Batch(PRODUCTS, List.of(write("{\n\"a\":1.10}")), 1).body()).asString(UTF_8).isEqualTo("""
                {"index":{"_id":"id","version_type":"external","version":1099511627783}}
                { "a":1.10}
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{", "{}{}", "{} x", "{\"a\": \"line\nbreak\"}", "{\0}\0"})
    void anythingButOneJsonObjectIsNotSent(String value) {
        assertThat(new Batch(PRODUCTS, List.of(write(value)), 1).hasActions()).isFalse();
    }

    @Test
    void aKeyMustBeText() {
        var record = new ConsumerRecord<>("writes", 0, 0, new byte[]{-1}, "{}".getBytes(UTF_8));

        assertThat(RecordFormat.findDefect(record, 1)).get().asString().contains("string serializer");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            429, es_rejected_execution_exception, UNAVAILABLE
            503, unavailable_shards_exception,    UNAVAILABLE
            503, cluster_block_exception,         UNAVAILABLE
            429, cluster_block_exception,         REFUSED
            403, security_exception,              REFUSED
            404, index_not_found_exception,       REFUSED
            400, illegal_argument_exception,      REFUSED
            409, unknown_exception,               REFUSED
            """)
    void nothingIsFinishedFromTheFirstFailureOn(int status, String type, Obstacle.Kind kind) {
        var result = evaluate(APPLIED, failed(status, type, "why"), APPLIED);

        assertThat(result.finished()).isEqualTo(1);
        assertThat(result.rejections()).isEmpty();
        assertThat(requireNonNull(result.obstacle()).kind()).isEqualTo(kind);
    }

    @Test
    void aRejectionNamesTheFieldButNotItsValue() {
        var result = evaluate(failed(400, "mapper_parsing_exception", "field [pin]. Preview of field's value: '1234'"),
                APPLIED, APPLIED);

        assertThat(result.finished()).isEqualTo(3);
        assertThat(result.rejections()).extracting(Batch.Rejection::reason)
                .containsExactly("400 mapper_parsing_exception: field [pin]");
    }

    @Test
    void aWriteToAnotherIndexIsNotFinished() {
        assertThat(evaluate(APPLIED.replace("products", "products-2"), APPLIED, APPLIED).finished()).isZero();
    }

    @Test
    void anIncompleteAnswerFinishesNothing() {
        assertThat(evaluate(APPLIED, APPLIED).finished()).isZero();
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aReasonThatQuotesManySpacesIsReadInTime() {
        var result = evaluate(failed(400, "mapper_parsing_exception", " ".repeat(1_000_000)), APPLIED, APPLIED);

        assertThat(result.rejections()).hasSize(1);
    }
}
