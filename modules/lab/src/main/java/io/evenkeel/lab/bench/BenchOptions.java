package io.evenkeel.lab.bench;

import java.util.List;
import java.util.function.Consumer;

/**
 * The options of a benchmark.
 *
 * @param rounds number of rounds; 0 for the benchmark's default
 * @param quick small and within a minute: shows that the bench works, not how fast Evenkeel is
 * @param progress receives lines for the user
 * @param evenkeel the command that starts Evenkeel, without a subcommand
 */
public record BenchOptions(int rounds, boolean quick, Consumer<String> progress, List<String> evenkeel) {

    public BenchOptions {
        if (rounds < 0) {
            throw new IllegalArgumentException("--rounds must be 0 or more, was " + rounds);
        }
        evenkeel = List.copyOf(evenkeel);
    }

    /** The requested number of rounds, or the default. */
    public int roundsOr(int usual, int whenQuick) {
        if (rounds > 0) {
            return rounds;
        }
        return quick ? whenQuick : usual;
    }

    public void log(String line) {
        progress.accept(line);
    }
}
