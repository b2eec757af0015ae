package io.evenkeel.core.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the seeds that system properties choose, on all cores. Without properties, it runs one short seed.
 * docs/understand/architecture.md lists the properties.
 */
@Tag("seeds")
class SeedsTest {

    private static final long FIRST = Long.getLong("seed", 0);
    private static final SimulationOptions OPTIONS =
            new SimulationOptions(Integer.getInteger("clusters", SimulationOptions.CLUSTERS), number("hours", 0.2),
                    number("lost", SimulationOptions.LOST_PROBES));

    private static double number(String property, double otherwise) {
        String value = System.getProperty(property);
        return value == null ? otherwise : Double.parseDouble(value);
    }

    @Test
    void everyRuleHoldsAfterEveryEvent() {
        var reports =
                LongStream.range(FIRST, FIRST + Long.getLong("seeds", 1)).parallel().mapToObj(SeedsTest::run).toList();
        var summary = new Summary();
        reports.forEach(summary::add);
        summary.lines(OPTIONS, FIRST).forEach(System.out::println);

        assertNoFailure(reports);
    }

    @Test
    @Tag("slow")
    void everyRuleHoldsForTheSeedsThatFindTheBrokenParts() {
        assertNoFailure(List.copyOf(BrokenPartSeeds.HOURS.entrySet())
                .parallelStream()
                .map(seed -> Simulation.run(seed.getKey(), BrokenPartSeeds.options(seed.getValue())))
                .toList());
    }

    private static void assertNoFailure(List<SeedReport> reports) {
        assertThat(reports).isNotEmpty();
        assertThat(reports.stream().flatMap(report -> report.failureLines().stream()).collect(Collectors.joining("\n")))
                .isEmpty();
    }

    private static SeedReport run(long seed) {
        String wanted = System.getProperty("trace");
        if (wanted == null) {
            return Simulation.run(seed, OPTIONS);
        }
        return Simulation.run(seed, OPTIONS, line -> {
            if (line.contains(wanted)) {
                System.out.println(line);
            }
        });
    }
}
