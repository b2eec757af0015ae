package io.evenkeel.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CoverageTest {

    @Test
    void itSaysWhatWasRead() {
        assertThat(List.of(new Coverage(52_000_000, 0, 3_000L), new Coverage(5_240_000, 900, 3_000L),
                new Coverage(2_010, 2_000, null), Coverage.all(200))).map(Coverage::describe)
                .containsExactly("sampled 3,000 of 52 million", "sampled 3,000 of 5.2 million, left out 900",
                        "compared 10 of 2,010", "compared all 200");
    }

    @Test
    void moreThanAQuarterIsMuch() {
        assertThat(Coverage.all(100).without(25).leavesOutMuch()).isFalse();
        assertThat(Coverage.all(100).without(26).leavesOutMuch()).isTrue();
    }
}
