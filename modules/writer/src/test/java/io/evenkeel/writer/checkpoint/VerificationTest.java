package io.evenkeel.writer.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.Coverage;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VerificationTest {

    private static Verification found(int second, long fullPasses, int differing) {
        var at = Instant.ofEpochSecond(second);
        return new Verification(at, fullPasses, at, List.of(),
                new IndexResult(9, 9, Coverage.all(9), differing, 0, 0, List.of(), List.of()), Map.of(),
                new Verification.Known(List.of(DocumentId.of("a")), differing, 0, 0, List.of(), List.of()));
    }

    private static void assertWins(Verification winner, Verification loser) {
        assertThat(List.of(winner.merge(loser), loser.merge(winner))).containsOnly(winner);
    }

    @Test
    void aRoundThatBeganEarlierDoesNotBringItsDifferencesBack() {
        assertWins(found(2, 0, 0), found(1, 0, 5));
    }

    @Test
    void aSampleDuringAFullPassDoesNotHideWhatThatPassFinds() {
        assertWins(found(1, 1, 5), found(2, 0, 0));
    }

    @Test
    void aResultIsReadAsItWasWritten() throws IOException {
        assertThat(CheckpointLog.parse(Json.bytes(found(1, 1, 5)))).isEqualTo(found(1, 1, 5));
    }
}
