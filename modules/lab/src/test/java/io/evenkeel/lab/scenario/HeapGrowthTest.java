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
    void aHeapThatOnlyVariesPasses() {
        HeapGrowth.assertLevel("run", List.of(60L, 61L, 60L, 72L, 64L, 72L));
    }
}
