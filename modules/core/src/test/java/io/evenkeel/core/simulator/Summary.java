package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.rule.Statistics.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** The results of all seeds together. */
final class Summary {

    private static final double PER = 100_000;

    private final SortedMap<String, Long> applied = new TreeMap<>();
    private int seeds;
    private double clusterHours;
    private double targetHours;
    private Count counted = Count.NONE;
    private Count reference = Count.NONE;

    void add(SeedReport report) {
        seeds++;
        report.applied().forEach((what, times) -> applied.merge(what, times, Long::sum));
        clusterHours += report.clusterHours();
        targetHours += report.targetHours();
        counted = counted.plus(report.counted());
        reference = reference.plus(report.reference());
    }

    List<String> lines(SimulationOptions options, long first) {
        var lines = new ArrayList<String>();
        lines.add(String.format(Locale.ROOT,
                "%d seeds from %d, %.0f h with %d clusters each: %,.0f cluster-hours, %,.0f target-hours", seeds, first,
                options.hours(), options.clusters(), clusterHours, targetHours));
        lines.add(String.format(Locale.ROOT,
                "%,d nodes went DOWN, %,d clusters FAILED; %,d replacements, %,d failovers, %,d overtaken by events",
                counted.downs(), counted.faileds(), counted.replacements(), counted.failovers(),
                counted.overtakenActions()));
        lines.add(figures("evenkeel", counted));
        lines.add(figures("plain thresholds", reference));
        applied.forEach((what, times) -> lines.add(String.format(Locale.ROOT, "%-28s %,7d", what, times)));
        return lines;
    }

    private String figures(String who, Count count) {
        return String.format(Locale.ROOT,
                "%-16s  false DOWN %d (%.2f per 100,000 target-hours), wrong actions %d (%.2f)", who,
                count.falseDowns(), per(count.falseDowns()), count.wrongActions(), per(count.wrongActions()));
    }

    private double per(long number) {
        return targetHours == 0 ? 0 : number * PER / targetHours;
    }
}
