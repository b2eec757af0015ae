package io.evenkeel.writer.restore;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.IndexProblems;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that each queued index has a snapshot that is recent enough for the topic's retention to cover all later
 * writes. Not thread-safe.
 */
public final class SnapshotAges {

    private final WriterClients clients;
    /** The snapshots that each cluster listed last. They are assumed to still exist while the cluster is down. */
    private final Map<ClusterId, List<Snapshot>> listed = new HashMap<>();

    private final Set<ClusterId> down = new HashSet<>();

    public SnapshotAges(WriterClients clients) {
        this.clients = clients;
    }

    /**
     * Reads all snapshot repositories of each cluster once, and returns the alert about missing snapshots, or its
     * resolution, for each index. No alert fires for an index whose snapshots may be in a cluster that has never
     * responded.
     */
    public List<ProblemReported> check(List<QueuedIndex> indices, Instant now) throws InterruptedException {
        down.clear();
        var problems = new HashMap<ClusterId, String>();
        indices.stream()
                .flatMap(index -> Stream.of(index.primary(), index.standby()))
                .distinct()
                .forEach(cluster -> list(cluster).ifPresent(problem -> problems.put(cluster, problem)));
        var reports = new ArrayList<ProblemReported>();
        for (var index : indices) {
            var report = report(index, problems, now);
            boolean isUnknown = Stream.of(index.primary(), index.standby())
                    .anyMatch(id -> down.contains(id) && !listed.containsKey(id));
            if (!isUnknown || report.status() == Alert.Status.RESOLVED) {
                reports.add(report);
            }
        }
        return reports;
    }

    /**
     * Lists a cluster's snapshots, and returns the error if there was one. If one repository is unreadable, the
     * snapshots of the others are still listed.
     */
    private Optional<String> list(ClusterId id) {
        var cluster = clients.cluster(id);
        try {
            var snapshots = new ArrayList<Snapshot>();
            String problem = null;
            for (var repository : cluster.get("/_snapshot").orThrow().properties()) {
                try {
                    snapshots.addAll(new SnapshotRestore(cluster, repository.getKey()).snapshots());
                } catch (ClusterException unreadable) {
                    problem = "failed to read repository " + repository.getKey() + ": " + unreadable.getMessage();
                }
            }
            listed.put(id, snapshots);
            return Optional.ofNullable(problem);
        } catch (ClusterException unreadable) {
            if (WriteFailure.of(unreadable).kind() == WriteFailure.Kind.UNAVAILABLE) {
                down.add(id);
            }
            return Optional.of("failed to list the repositories: " + unreadable.getMessage());
        }
    }

    private ProblemReported report(QueuedIndex index, Map<ClusterId, String> problems, Instant now)
            throws InterruptedException {
        // A snapshot may be at most half as old as the topic's retention. The other half is reserved for taking a
        // snapshot and replaying from it.
        var maxAge = index.retention().dividedBy(2);
        var findings = new ArrayList<String>();
        for (var copy : index.copies()) {
            var names = Snapshot.namesOf(copy, clients.checkpoints());
            var newest = listed.getOrDefault(copy.cluster(), List.of())
                    .stream()
                    .filter(snapshot -> !snapshot.select(names).isEmpty())
                    .map(Snapshot::startedAt)
                    .max(Comparator.naturalOrder());
            if (newest.filter(now.minus(maxAge)::isBefore).isPresent()) {
                return new IndexProblems(index.service(), index.name()).snapshots(maxAge, List.of());
            }
            String problem = problems.get(copy.cluster());
            findings.add(
                    copy.cluster() + ": "
                            + newest.map(at -> "the newest is from " + at.truncatedTo(ChronoUnit.SECONDS))
                                    .orElse("no complete snapshot found")
                            + (problem == null ? "" : " (" + problem + ")"));
        }
        return new IndexProblems(index.service(), index.name()).snapshots(maxAge, findings);
    }
}
