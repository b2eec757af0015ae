package io.evenkeel.elasticsearch.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UpsertsTest {

    private final Upserts upserts = new Upserts(Set.of());

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\": [1, -2.5, \"1.10\"]}", "{\"a\": 18446744073709551615}", "{\"a\": 1.10"})
    void aDocumentWithoutAnOddNumberNeedsNoSecondWrite(String document) {
        byte[] bytes = document.getBytes(UTF_8);

        assertThat(upserts.asStored(bytes)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"1.10, 1.1", "1e3, 1000.0", "-0, 0", "0.1234567890123456789, 0.12345678901234568"})
    void anOddNumberIsWrittenAsTheEngineDoes(String number, String stored) {
        assertThat(upserts.asStored(("{\"a\":" + number + "}").getBytes(UTF_8))).asString(UTF_8)
                .isEqualTo("{\"a\":" + stored + "}");
    }
}
