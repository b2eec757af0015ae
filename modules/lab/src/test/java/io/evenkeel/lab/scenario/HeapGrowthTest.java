package io.evenkeel.lab.scenario;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HeapGrowthTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void aHeapThatDoublesFailsAfterAnyNumberOfRounds(int rounds) {
        var heaps = Stream.iterate(60L, heap -> 2 * heap).limit(rounds).toList();

        assertThatThrownBy(() -> HeapGrowth.assertLevel("run", heaps)).isInstanceOf(AssertionError.class);
    }

    @Test
    void aHeapThatGrowsSteadilyFails() {
        var heaps = List.of(40L, 50L, 60L, 70L, 80L, 90L);

        assertThatThrownBy(() -> HeapGrowth.assertLevel("run", heaps)).isInstanceOf(AssertionError.class);
    }

    @Test
    void aHeapThatOnlyVariesPasses() {
        HeapGrowth.assertLevel("run", List.of(64L, 65L, 60L, 60L, 75L, 68L));
    }
}
