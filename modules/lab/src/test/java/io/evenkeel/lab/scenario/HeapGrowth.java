package io.evenkeel.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;

/** Finds a leak by comparing the live heap in the first and in the last rounds of a soak test. */
final class HeapGrowth {

    private static final int COMPARED_ROUNDS = 3;
    /** With fewer, a round would be compared with itself. */
    static final int LEAST_ROUNDS = 2 * COMPARED_ROUNDS;
    /** A fault loads classes, and fills the buffer pools of Kafka: run varies between 60 and 72 MiB. */
    private static final double TOLERATED = 1.2;

    private HeapGrowth() {}

    static void assertLevel(String process, List<Long> mebibytes) {
        assertThat(mebibytes).as("rounds of %s", process).hasSizeGreaterThanOrEqualTo(LEAST_ROUNDS);
        var last = mebibytes.reversed().stream().limit(COMPARED_ROUNDS).sorted().toList();
        long median = last.get(COMPARED_ROUNDS / 2);
        assertThat(median).as("live heap of %s in MiB, %s", process, mebibytes)
                .isLessThan(Math.round(TOLERATED * Collections.max(mebibytes.subList(0, COMPARED_ROUNDS))));
    }
}
