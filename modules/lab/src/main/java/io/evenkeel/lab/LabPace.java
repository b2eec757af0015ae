package io.evenkeel.lab;

import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The timers of a lab, chosen for the CPU that the host has to spare. Short timers save the time of the person who
 * waits. But on a busy host, probes of healthy nodes then time out, and Evenkeel reports a false failure.
 *
 * @param freeCores how many cores were free when the lab started
 * @param slowdown the factor for the timers of Evenkeel's rules, and for each wait of a scenario. A check that nothing
 *     happens grows by the same factor, so it outlasts the same timers on every host
 */
public record LabPace(double freeCores, int slowdown, Duration probeInterval, Duration probeTimeout) {

    /** The usual timers are made for two idle cores, of which a measurement finds at least this much. */
    private static final double TWO_CORES = 1.5;
    private static final double FOUR_CORES = 3.5;
    private static final int MAX_SLOWDOWN = 5;

    /**
     * Chooses the timers.
     *
     * @param isDemanding whether the lab itself may saturate two cores after its start
     */
    static LabPace choose(double freeCores, boolean isDemanding) {
        if (freeCores < TWO_CORES) {
            int slowdown = Math.clamp((long) Math.ceil(2 / freeCores), 2, MAX_SLOWDOWN);
            return tolerant(freeCores, slowdown, LabPlan.PROBE_INTERVAL.multipliedBy(slowdown));
        }
        if (isDemanding && freeCores < FOUR_CORES) {
            return tolerant(freeCores, 1, LabPlan.PROBE_INTERVAL.multipliedBy(2));
        }
        return new LabPace(freeCores, 1, LabPlan.PROBE_INTERVAL, LabPlan.PROBE_INTERVAL.dividedBy(2));
    }

    /** A probe may take almost its whole interval. */
    private static LabPace tolerant(double freeCores, int slowdown, Duration interval) {
        return new LabPace(freeCores, slowdown, interval, interval.minusMillis(500));
    }

    boolean isSlowHost() {
        return slowdown > 1;
    }

    /** Converts a time for two idle cores into the time for this host. */
    public Duration scale(Duration time) {
        return time.multipliedBy(slowdown);
    }

    /** Describes the present load of the host, beside the measurement that has chosen these timers. */
    String describeLoad() {
        return String.format(Locale.ROOT,
                "load of this host: %s, including the lab; %.1f cores were free when the lab chose its timers",
                HostLoad.describeAverage(), freeCores);
    }

    /** Explains why the timers are not the usual ones. Empty if they are. */
    Optional<String> explain() {
        if (isSlowHost()) {
            return Optional.of(String.format(Locale.ROOT,
                    "this host is busy: %.1f cores are free, and the lab needs 2. Its timers are %d times as long",
                    freeCores, slowdown));
        }
        if (!probeInterval.equals(LabPlan.PROBE_INTERVAL)) {
            return Optional
                    .of(String.format(Locale.ROOT, "this lab can saturate the %.1f free cores, so a probe may take %s",
                            freeCores, Durations.text(probeTimeout)));
        }
        return Optional.empty();
    }
}
