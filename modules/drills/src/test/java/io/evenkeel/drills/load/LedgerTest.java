package io.evenkeel.drills.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LedgerTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");

    private final Ledger ledger = new Ledger();

    @Test
    void lostDoubledAndLateWritesAreCountedOnceEach() {
        IntStream.rangeClosed(1, 4).forEach(number -> ledger.acknowledge(number, T0));
        ledger.fail();

        ledger.see(List.of(1, 2, 2), T0.plusSeconds(1));
        ledger.see(List.of(1, 2, 2, 3), T0.plusSeconds(11));
        ledger.lose(Set.of(4));

        assertThat(ledger.counts()).isEqualTo(new Ledger.Counts(4, 1, 1, 1, 1));
    }

    @Test
    void aLostWriteStaysLostWhenTheOldClusterReturns() {
        ledger.acknowledge(1, T0);
        ledger.lose(Set.of(1));

        ledger.see(List.of(1), T0.plusSeconds(300));

        assertThat(ledger.counts()).isEqualTo(new Ledger.Counts(1, 0, 1, 0, 0));
        assertThat(ledger.expected()).isEmpty();
    }

    @Test
    void aSearchMustFindOnlyWritesThatAreTenSecondsOld() {
        ledger.acknowledge(1, T0);
        ledger.acknowledge(2, T0.plusSeconds(5));

        assertThat(ledger.due(T0.plusSeconds(9))).isEmpty();
        assertThat(ledger.due(T0.plusSeconds(11))).contains(1);
    }
}
