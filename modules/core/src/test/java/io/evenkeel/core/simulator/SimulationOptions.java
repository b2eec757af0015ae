package io.evenkeel.core.simulator;

/**
 * Options of a simulated world.
 *
 * @param clusters 2 to 1,000; each pair is a service with a standby
 * @param hours of virtual time, over 0
 * @param lostProbes share of probes that are lost although nothing is broken, 0 to 0.2
 */
public record SimulationOptions(int clusters, double hours, double lostProbes) {

    /** The project's goals assume a loss of 1 %. */
    public static final double LOST_PROBES = 0.01;

    public static final int CLUSTERS = 10;

    public SimulationOptions {
        if (clusters < 2 || clusters > 1_000) {
            throw new IllegalArgumentException("clusters must be 2 to 1000, was " + clusters);
        }
        if (!(hours > 0)) {
            throw new IllegalArgumentException("hours must be over 0, was " + hours);
        }
        if (!(lostProbes >= 0 && lostProbes <= 0.2)) {
            throw new IllegalArgumentException("lost must be 0 to 0.2, was " + lostProbes);
        }
    }

    /** The command that runs one seed again with these options. */
    public String replay(long seed) {
        return "mvn -pl modules/core test -Dtest=SeedsTest -Dseed=" + seed + " -Dhours=" + text(hours)
                + (clusters == CLUSTERS ? "" : " -Dclusters=" + clusters)
                + (lostProbes == LOST_PROBES ? "" : " -Dlost=" + text(lostProbes));
    }

    private static String text(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }
}
