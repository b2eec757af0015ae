package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.rule.Statistics;
import io.evenkeel.core.simulator.rule.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Result of one seed.
 *
 * @param clusterHours virtual hours times clusters
 * @param targetHours virtual hours times nodes
 * @param events number of events
 * @param hash of all events; equal for equal seeds
 * @param counted actions and transitions of the pipeline
 * @param reference the same for plain thresholds
 * @param applied how often rules and their exceptions have applied
 * @param failure empty when every rule held
 */
public record SeedReport(long seed, SimulationOptions options, double clusterHours, double targetHours, long events,
        long hash, Statistics.Count counted, Statistics.Count reference, SortedMap<String, Long> applied,
        Optional<Failure> failure) {

    /**
     * A rule that was broken.
     *
     * @param at virtual time of the event that broke it
     * @param recent the last notes before it, oldest first
     */
    public record Failure(Violation violation, Instant at, List<String> recent) {
        public Failure {
            recent = List.copyOf(recent);
        }
    }

    /** The command that runs this seed again. */
    public String replay() {
        return options.replay(seed);
    }

    /** Lines that describe the failure and how to reproduce it; empty when there is none. */
    public List<String> failureLines() {
        var lines = new ArrayList<String>();
        failure.ifPresent(found -> {
            lines.add("seed " + seed + " breaks " + found.violation());
            lines.add("at " + found.at() + ", event " + events + "; notes before it:");
            found.recent().forEach(line -> lines.add("  " + line));
            lines.add("again: " + replay());
        });
        return lines;
    }
}
