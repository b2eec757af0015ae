package io.evenkeel.elasticsearch.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ByteRateTest {

    @ParameterizedTest
    @CsvSource({"40mb, 41943040", "1.5GB, 1610612736", "80k, 81920", "41943040b, 41943040", "0, 0", "-1, 0", "'', 0"})
    void aLimitIsReadInEachSpellingOfTheEngines(String text, long bytes) {
        assertThat(ByteRate.parse(text).orElse(0)).isEqualTo(bytes);
    }
}
