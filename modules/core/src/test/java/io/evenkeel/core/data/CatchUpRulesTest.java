package io.evenkeel.core.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.IndexData.Documents;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpRulesTest {

    private static final Instant NOW = Instant.parse("2026-11-22T10:00:00Z");

    /** Each number is the age of a document in minutes. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            no new writes       | 90 60    | 90 60 |
            after a quiet day   | 1440 0   | 1440  |
            recent inserts      | 9 1 0 0  | 9 1   |
            the copy is ahead   | 9        | 9 5   |
            both are empty      | ''       | ''    |
            emptied             | 1 0      | ''    | orders has 0 of 2 documents
            last insert is lost | 61 60    | 61    | orders has 1 of 2 documents, and its newest document is 1m older
            last update is lost | 60       | 61    | orders has 1 of 1 documents, and its newest document is 1m older
            all updates lost    | 60 0     | 60 9  | orders has 2 of 2 documents, and its newest document is 9m older
            gap from an outage  | 60 9 8 0 | 60 0  | orders has 2 of 4 documents
            """)
    void aCopyIsBehindIfItLacksMoreThanRecentWrites(String name, String source, String copy, @Nullable String lag) {
        var primary = new DataComparison.Side(new ClusterId("primary"), List.of(index(source)), List.of());
        var standby = new DataComparison.Side(new ClusterId("standby"), List.of(index(copy)), List.of());
        var reading = new AgentComparisons.Reading(
                new DataComparison(new ServiceId("search"), Duration.ZERO, List.of(primary, standby), null), NOW);
        var rules = new CatchUpRules(DirectIndices.of(new DirectIndex("orders", "at", Duration.ofMinutes(2))),
                primary.cluster(), standby.cluster(), NOW, Gaps.NONE);

        var verdict = Strictness.SWITCH.judge(rules.findFacts(reading, reading, null, reading).orElseThrow());

        assertThat(verdict.detail()).as(name)
                .isEqualTo(lag == null ? "standby is at most 2m behind primary" : "standby is behind primary: " + lag);
    }

    @Test
    void aPatternThatMatchesNothingInBothClustersRefusesNoSwitch() {
        var sides = Stream.of("primary", "standby")
                .map(id -> new DataComparison.Side(new ClusterId(id), List.of(IndexData.missing("logs-*")), List.of()))
                .toList();
        var reading = new AgentComparisons.Reading(
                new DataComparison(new ServiceId("search"), Duration.ZERO, sides, null), NOW);
        var rules = new CatchUpRules(DirectIndices.of(DirectIndex.replicated("logs-*", Duration.ofMinutes(2))),
                sides.getFirst().cluster(), sides.getLast().cluster(), NOW, Gaps.NONE);

        assertThat(rules.findFacts(reading, reading, null, reading).orElseThrow()).isEmpty();
    }

    private static IndexData index(String ages) {
        return new IndexData("orders", true, atLeast(0, ages), atLeast(2, ages), null);
    }

    private static Documents atLeast(int minutes, String ages) {
        var times = Stream.of(ages.split(" "))
                .filter(age -> !age.isEmpty())
                .map(Long::valueOf)
                .filter(age -> age >= minutes)
                .map(age -> NOW.minus(Duration.ofMinutes(age)))
                .toList();
        return times.isEmpty() ? Documents.NONE : new Documents(times.size(), times.getLast());
    }
}
