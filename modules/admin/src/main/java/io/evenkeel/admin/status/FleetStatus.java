package io.evenkeel.admin.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.evenkeel.admin.DataAge;
import io.evenkeel.admin.FleetView;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The status of the whole fleet, as {@code evenkeel status} shows it.
 *
 * @param policy the revision of the policy that DECISION follows
 * @param stalls the stalled components, for the headline. They are missing from the alerts while ALERT itself is
 *     stalled
 * @param start the progress of a pipeline that is starting, for the headline; otherwise null
 * @param alerts the firing alerts, most urgent first
 * @param lastAction the latest action that took effect; null if there is none
 */
public record FleetStatus(DataAge age, String policy, @JsonIgnore List<String> stalls,
        @JsonIgnore @Nullable ProblemReported start, List<AlertRow> alerts, List<ServiceRow> services,
        List<QueueRow> queues, List<ReplicationRow> replications, List<ActionRow> inProgress,
        List<OverrideRow> overrides, List<ClusterRow> clusters, @Nullable ActionRow lastAction) {

    /**
     * Reads the current status.
     *
     * @throws io.evenkeel.admin.log.ReadFailedException if any part cannot be read
     */
    public static FleetStatus read(FleetView fleet) {
        var askedAt = fleet.now();
        return read(fleet, fleet.decision(), askedAt);
    }

    static FleetStatus read(FleetView fleet, DecisionSnapshot decision, Instant askedAt) {
        var age = fleet.age().including(decision.asOf()).at(askedAt);
        var policy = decision.policies().decision();
        var drills = fleet.drills();
        var services = ServiceRow.list(decision, policy.services(), drills);
        var acknowledgements = fleet.acknowledgements();
        var alerts = fleet.rankedAlerts().stream().map(firing -> AlertRow.of(firing, acknowledgements)).toList();
        var clusters = ClusterRow.list(fleet, decision);
        return new FleetStatus(age, policy.revision(), fleet.stalls().stream().map(ProblemReported::title).toList(),
                fleet.start().orElse(null), alerts, services, QueueRow.list(decision), ReplicationRow.list(decision),
                ActionRow.inProgress(decision.state()), fleet.overrides().all().stream().map(OverrideRow::of).toList(),
                clusters, fleet.lastAction().map(ActionRow::ended).orElse(null));
    }

    @JsonProperty
    public Headline headline() {
        return Headline.of(this);
    }

    /** Returns the pages and warnings that are not suppressed. */
    public List<AlertRow> incidents() {
        return filter(alerts, AlertRow::needsAttention);
    }

    /** Returns only what concerns this cluster or the whole fleet. Returns empty if there is no such cluster. */
    public Optional<FleetStatus> narrowTo(String cluster) {
        var row = filter(clusters, each -> each.name().equals(cluster));
        if (row.isEmpty()) {
            return Optional.empty();
        }
        var itsServices = filter(services, service -> service.uses(cluster));
        var names = new HashSet<>(List.of(cluster, Subject.everything().toString()));
        itsServices.forEach(service -> names.add(service.name()));
        return Optional.of(new FleetStatus(age, policy, stalls, start,
                filter(alerts, alert -> alert.cluster() == null || Objects.equals(alert.cluster(), cluster)),
                itsServices, filter(queues, queue -> queue.cluster().equals(cluster)),
                filter(replications, replication -> names.contains(replication.service())),
                filter(inProgress, action -> action.subjects().contains(cluster)),
                filter(overrides, override -> mayCover(override, names)), row,
                lastAction != null && lastAction.subjects().contains(cluster) ? lastAction : null));
    }

    private static boolean mayCover(OverrideRow override, Set<String> names) {
        return override.subject() instanceof Subject.Matching
                || names.contains(override.subject().withoutAction().withoutNode().toString());
    }

    private static <T> List<T> filter(List<T> rows, Predicate<T> wanted) {
        return rows.stream().filter(wanted).toList();
    }
}
