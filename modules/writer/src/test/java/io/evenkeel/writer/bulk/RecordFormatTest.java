package io.evenkeel.writer.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.TestCopies;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RecordFormatTest {

    private static Optional<String> defect(byte[] key, String value) {
        return new RecordFormat(TestCopies.PRODUCTS)
                .findDefect(new ConsumerRecord<>("writes", 0, 7, key, value.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{", "{}{}", "{} x", "{\"a\": \"line\nbreak\"}", "{\0}\0"})
    void anythingButOneJsonObjectIsNotSent(String value) {
        assertThat(defect(new byte[]{'a'}, value)).get().asString().contains("one JSON object");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"42\"", "{\"id\":42}", "Struct{id=42}", "\0\0\0\0\1T", "ÿ"})
    void aKeyMustBePlainText(String key) {
        assertThat(defect(key.getBytes(StandardCharsets.ISO_8859_1), "{}")).get()
                .asString()
                .contains("string serializer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"schema\": {}, \"payload\": {}}",
            "{\"before\": null, \"after\": {}, \"source\": {}, \"op\": \"c\"}"})
    void anEnvelopeIsNoDocument(String value) {
        assertThat(defect(new byte[]{'a'}, value)).get().asString().contains("envelope");
    }

    private static Optional<String> defectOfLine(String value) {
        var like = TestCopies.PRODUCTS;
        var logs = new QueuedIndex(like.service(), "logs", like.topic(), 1, like.primary(), like.standby(),
                like.maxLag(), QueuedIndex.Mode.APPEND);
        return new RecordFormat(logs).findDefect(new ConsumerRecord<>("writes", 0, 7, null, value.getBytes(UTF_8)));
    }

    @Test
    void aLineThatNamesAPipelineIsNotStoredWithoutIt() {
        assertThat(defectOfLine("{\"@metadata\": {\"beat\": {}, \"pipeline\": \"nginx\"}, \"message\": \"a\"}")).get()
                .asString()
                .contains("index.default_pipeline");
        assertThat(defectOfLine("{\"@metadata\": {\"beat\": {}}, \"pipeline\": 1, \"a\": {\"pipeline\": 2}}"))
                .isEmpty();
    }

    @Test
    void aBatchOfOpenTelemetryIsNoLine() {
        assertThat(defectOfLine("{\"resourceLogs\": []}")).get().asString().contains("OTLP");
    }

    @Test
    void similarKeysAndDocumentsPass() {
        assertThat(defect("{3F2504E0-4F89}".getBytes(UTF_8),
                "{\"schema\": 1, \"payload\": 2, \"source\": {\"after\": 3, \"op\": 4}}")).isEmpty();
    }
}
