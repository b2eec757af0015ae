package io.evenkeel.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of {@link Strictness}. */
final class StrictnessTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration BEYOND = LIMIT.plusSeconds(1);

    private static void assertBlocks(DataFact fact, String row) {
        assertThat(Stream.of(Strictness.values())
                .map(strictness -> strictness.judge(List.of(fact)).allowsMove() ? "-" : "x")).as("%s", fact)
                .containsExactly(row.split(" ", -1));
    }

    @Test
    void theLessUrgentAMoveIsTheLessItTolerates() {
        assertBlocks(new DataFact.Lag(LIMIT, LIMIT, "", ""), "- - - - -");
        assertBlocks(new DataFact.Lag(BEYOND, LIMIT, "", ""), "x x x x x");
        assertBlocks(new DataFact.PendingDeletes(BEYOND, LIMIT, ""), "- x x x x");
        assertBlocks(new DataFact.Missing(10, 1_000, ""), "- - - - x");
        assertBlocks(new DataFact.Missing(11, 1_000, ""), "x x x x x");
        assertBlocks(new DataFact.Missing(10, 10, ""), "x x x x x");
        assertBlocks(new DataFact.Differing(10, 1_000, ""), "- - - - x");
        assertBlocks(new DataFact.Differing(11, 1_000, ""), "- - - x x");
        assertBlocks(new DataFact.BrokenSearches(false, ""), "- x - x x");
        assertBlocks(new DataFact.BrokenSearches(true, ""), "x x - x x");
        assertBlocks(new DataFact.Undeleted(""), "- x x x x");
        assertBlocks(new DataFact.OutOfSync(""), "- - x x x");
        assertBlocks(new DataFact.NotCompared(""), "- - x x x");
        assertBlocks(new DataFact.OtherHistory(""), "x x x x x");
        assertBlocks(new DataFact.Unknown(""), "x x x x x");
    }
}
