package io.evenkeel.dashboard.api;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.History;
import io.evenkeel.admin.OperatorActions;
import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The dependencies of the API: everything that it reads from and writes to. The API has no other access to Kafka.
 *
 * @param probeInterval returns the probe interval of a cluster, which a what-if prediction needs
 * @param problems returns the reasons why this process is not ready; empty if it is ready
 * @param incidentReports returns the HTML report of an incident, given its id
 * @param findings returns the findings of {@code watch}, as lines grouped by cluster and then by heading
 */
public record ApiPorts(FleetView fleet, History history, OperatorActions operatorActions,
        Function<ClusterId, Duration> probeInterval, Supplier<List<String>> problems,
        Function<String, Optional<String>> incidentReports,
        Supplier<Map<String, Map<String, List<String>>>> findings) {}
