package io.evenkeel.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VersionSumTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0                                       |   1 |   0 | true
            1 2                                     |   2 |   0 | true
            1 2                                     |   3 |   0 | false
            5                                       | 100 |  97 | true
            5                                       | 100 |  96 | false
            9000000000000000000 9000000000000000000 |   2 |   0 | true
            1 1 2 2                                 |   2 |   4 | false
            """)
    void versionsAreExternalIfTheWritesCannotExplainThem(String versions, long writes, long existing,
            boolean isExternal) {
        var sum = new VersionSum();
        Stream.of(versions.split(" ", -1)).map(Long::parseLong).forEach(sum::add);

        assertThat(sum.provesExternal(writes, existing)).isEqualTo(isExternal);
    }

    @Test
    void internalVersionsAreNeverTakenForExternalOnes() {
        var random = new Random(0);
        var versions = new HashMap<Integer, Long>();
        for (int writes = 1; writes < 2_000; writes++) {
            versions.merge(random.nextInt(50), 1L, Long::sum);
            var sum = new VersionSum();
            versions.values().forEach(sum::add);

            assertThat(sum.provesExternal(writes, versions.size())).isFalse();
        }
    }
}
