package io.evenkeel.writer.restore;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.IndexProblems;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.QueuedIndex;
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

/** Finds out whether a queued index has a snapshot that its topic will reach back to. For one thread. */
public final class SnapshotAges {

    private final WriterClients clients;
    /** What each cluster listed last. A cluster that is down still has these. */
    private final Map<ClusterId, List<Snapshot>> listed = new HashMap<>();

    private final Set<ClusterId> down = new HashSet<>();

    public SnapshotAges(WriterClients clients) {
        this.clients = clients;
    }

    /**
     * Reads all repositories of each cluster once, and returns a report for each index. There is none if its snapshots
     * may be in a cluster that has never answered.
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

    /** Returns what could not be read; empty if everything was. One broken repository hides no other. */
    private Optional<String> list(ClusterId id) {
        var cluster = clients.cluster(id);
        try {
            var snapshots = new ArrayList<Snapshot>();
            String problem = null;
            for (var repository : cluster.get("/_snapshot").orThrow().properties()) {
                try {
                    snapshots.addAll(new SnapshotRepository(cluster, repository.getKey()).snapshots());
                } catch (ClusterException unreadable) {
                    problem = "failed to read repository " + repository.getKey() + ": " + unreadable.getMessage();
                }
            }
            listed.put(id, snapshots);
            return Optional.ofNullable(problem);
        } catch (ClusterException unreadable) {
            if (Obstacle.of(unreadable).kind() == Obstacle.Kind.UNAVAILABLE) {
                down.add(id);
            }
            return Optional.of("failed to list the repositories: " + unreadable.getMessage());
        }
    }

    private ProblemReported report(QueuedIndex index, Map<ClusterId, String> problems, Instant now)
            throws InterruptedException {
        // The other half is the time to take a snapshot, and to replay from it.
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
