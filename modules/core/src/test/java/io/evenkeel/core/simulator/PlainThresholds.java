package io.evenkeel.core.simulator;

import io.evenkeel.core.simulator.rule.Statistics;
import io.evenkeel.core.simulator.rule.Truth;
import io.evenkeel.core.simulator.world.Node;
import io.evenkeel.core.simulator.world.Zones;

/**
 * The reference: plain health checks on the same probe results, by Route 53's rule. A checker changes its state after 3
 * equal results in a row, and an endpoint is healthy while more than 18 % of its checkers say so. An Auto Scaling group
 * would replace an unhealthy one at once. Here this is only counted.
 */
final class PlainThresholds {

    private static final int IN_A_ROW = 3;
    private static final double HEALTHY_SHARE = 0.18;

    private final Truth truth;
    private final Statistics.Reference statistics;
    private final byte[][] against;
    private final boolean[][] unhealthy;
    private final boolean[] down;

    PlainThresholds(int targets, Truth truth, Statistics.Reference statistics) {
        this.truth = truth;
        this.statistics = statistics;
        against = new byte[Zones.COUNT][targets];
        unhealthy = new boolean[Zones.COUNT][targets];
        down = new boolean[targets];
    }

    void observe(int vantage, int target, Node node, boolean healthy) {
        if (healthy != unhealthy[vantage][target]) {
            against[vantage][target] = 0;
            return;
        }
        if (++against[vantage][target] < IN_A_ROW) {
            return;
        }
        against[vantage][target] = 0;
        unhealthy[vantage][target] = !healthy;
        boolean next = !isHealthy(target, node.target().vantages().size());
        if (next && !down[target]) {
            statistics.wentDown(truth.isHealthy(node), truth.isAlive(node));
        }
        down[target] = next;
    }

    private boolean isHealthy(int target, int checkers) {
        int healthy = 0;
        for (int vantage = 0; vantage < checkers; vantage++) {
            healthy += unhealthy[vantage][target] ? 0 : 1;
        }
        return healthy > HEALTHY_SHARE * checkers;
    }
}
