package io.evenkeel.dashboard.api;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.History;
import io.evenkeel.admin.Orders;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Everything that the API reads from and writes to.
 *
 * @param probeInterval of a cluster, which a prediction needs
 * @param problems why this process does not do all of its work; empty if it does
 */
public record ApiPorts(FleetView fleet, History history, Orders orders, Function<ClusterId, Duration> probeInterval,
        Supplier<List<String>> problems) {}
