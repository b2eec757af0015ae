package io.evenkeel.replication.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StatusProblemsTest {

    private static IndexStatus stopped(String name, FailureCode code) {
        return new IndexStatus(name, IndexStatus.State.STOPPED,
                new IndexStatus.Progress(100, 0, 0, List.of(), 0, List.of(), false), code.because("any text"),
                List.of());
    }

    private static List<Problem> list(Stream<IndexStatus> indices) {
        var status =
                new ReplicationStatus(Instant.EPOCH, indices.toList(), List.of(), List.of(), List.of(), null, false);
        return ReportLimits.limit(StatusProblems.list(status, Set.of()), null);
    }

    @ParameterizedTest
    @CsvSource({"FOREIGN_WRITE, WRITTEN", "SOURCE_LOST_WRITES, SOURCE_LOST", "SOURCE_REPLACED, SOURCE_LOST",
            "REVERSED, STOPPED", "UNKNOWN, STOPPED"})
    void onlyTheCodeOfAStopDecidesTheState(FailureCode code, State expected) {
        assertThat(list(Stream.of(stopped("a", code)))).containsExactly(new Problem(expected, "a", "any text"));
    }

    /** Case 239. */
    @Test
    void aThousandStoppedIndicesDoNotHideTheOneWhoseSourceHasLostData() {
        var others =
                IntStream.range(0, 1_000).mapToObj(number -> stopped("a" + number, FailureCode.DEFINITION_CONFLICT));

        assertThat(list(Stream.concat(others, Stream.of(stopped("z", FailureCode.SOURCE_LOST_WRITES))))).hasSize(6)
                .contains(new Problem(State.SOURCE_LOST, "z", "any text"));
    }

    /** Case 234. */
    @ParameterizedTest
    @CsvSource({"10, 990, COPYING", "10, 10, REFUSED", "1, 0, REFUSED"})
    void rejectedDocumentsHaveTheToleranceOfTheJudge(long rejected, long copied, State expected) {
        var index = new IndexStatus("a", IndexStatus.State.FOLLOWING,
                new IndexStatus.Progress(copied, 0, 0, List.of(), rejected, List.of(), false), null, List.of());

        assertThat(list(Stream.of(index))).extracting(Problem::state).containsExactly(expected);
    }
}
