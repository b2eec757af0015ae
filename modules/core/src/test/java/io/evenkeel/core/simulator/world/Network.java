package io.evenkeel.core.simulator.world;

import java.util.ArrayList;
import java.util.List;

/**
 * The network between vantages and zones. Its failures affect only the agents, never the clusters: a cluster's own
 * network is part of its {@link Node}s.
 */
public final class Network {

    private final double lost;
    private final int[][] cuts = new int[Zones.COUNT][Zones.COUNT];
    private final double[][] burst = new double[Zones.COUNT][Zones.COUNT];
    private final List<Periods> troubled = new ArrayList<>();

    /** @param lost share of probes that are lost although nothing is broken, 0 to 1 */
    Network(double lost) {
        this.lost = lost;
        for (int vantage = 0; vantage < Zones.COUNT; vantage++) {
            troubled.add(new Periods());
        }
    }

    public void cut(int vantage, int zone) {
        cuts[vantage][zone]++;
    }

    public void heal(int vantage, int zone) {
        cuts[vantage][zone]--;
    }

    /** @param share of probes that are lost from now on, 0 to 1 */
    public void burst(int vantage, int zone, double share) {
        burst[vantage][zone] = share;
    }

    public boolean isCut(int vantage, int zone) {
        return cuts[vantage][zone] > 0;
    }

    /** Whether one probe is lost. */
    public boolean loses(int vantage, int zone, Chance chance) {
        return chance.happens(Math.max(lost, burst[vantage][zone]));
    }

    /** Periods in which a vantage had a fault: in its agent, its host or its network. */
    public Periods troubled(int vantage) {
        return troubled.get(vantage);
    }

    /** Number of vantages that had a fault at any moment of the span. */
    public int troubledWithin(long from, long to) {
        int count = 0;
        for (var periods : troubled) {
            count += periods.within(from, to) ? 1 : 0;
        }
        return count;
    }
}
