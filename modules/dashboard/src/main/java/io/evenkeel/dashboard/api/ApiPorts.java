package io.evenkeel.dashboard.api;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.History;
import io.evenkeel.admin.Orders;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Everything that the API reads from and writes to.
 *
 * @param probeInterval of a cluster, which a prediction needs
 * @param problems why this process does not do all of its work; empty if it does
 * @param incidentReports the HTML page about an incident, by its id
 * @param findings of {@code watch}: by cluster, lines below their headings
 */
public record ApiPorts(FleetView fleet, History history, Orders orders, Function<ClusterId, Duration> probeInterval,
        Supplier<List<String>> problems, Function<String, Optional<String>> incidentReports,
        Supplier<Map<String, Map<String, List<String>>>> findings) {}
