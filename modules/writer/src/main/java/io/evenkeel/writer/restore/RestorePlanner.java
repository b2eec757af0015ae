package io.evenkeel.writer.restore;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.ShellLine;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.index.TargetIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides for each requested index how to restore it: which snapshot to use, and from which offsets to replay its
 * topic. It changes no document and no checkpoint.
 */
record RestorePlanner(WriterSettings settings, WriterClients clients, RestoreRequest request, Instant now) {

    List<IndexPlan> plan() throws ClusterException, InterruptedException {
        var queued = new LinkedHashMap<String, QueuedCopy>();
        settings.copies()
                .stream()
                .filter(copy -> copy.cluster().equals(request.cluster()))
                .forEach(copy -> queued.put(copy.index().name(), copy));
        var repository = request.repository() == null
                ? null
                : new SnapshotRestore(clients.cluster(request.cluster()), request.repository());
        var snapshots = repository == null
                ? List.<Snapshot>of()
                : repository.snapshots()
                        .stream()
                        .filter(snapshot -> request.snapshot() == null || snapshot.name().equals(request.snapshot()))
                        .toList();
        var plans = new ArrayList<IndexPlan>();
        for (String index : request.indices().isEmpty() ? allIndices(queued.values(), snapshots) : request.indices()) {
            var copy = queued.get(index);
            if (repository == null) {
                plans.add(copy == null
                        ? new IndexPlan.Blocked(index,
                                "it has no topic, because no service lists it with syncedBy: queue")
                        : replayOnly(copy));
            } else {
                plans.add(copy == null
                        ? snapshotOnly(index, repository, snapshots)
                        : rebuild(copy, repository, snapshots));
            }
        }
        return plans;
    }

    /**
     * Lists the indices whose writes are queued in Kafka, and those of the newest snapshot, except hidden and system
     * indices (leading dot).
     */
    private List<String> allIndices(Collection<QueuedCopy> queued, List<Snapshot> snapshots)
            throws InterruptedException {
        var names = new TreeSet<>(snapshots.isEmpty() ? List.<String>of() : snapshots.getFirst().indices());
        names.removeIf(name -> name.startsWith("."));
        for (var copy : queued) {
            for (String stored : Snapshot.namesOf(copy, clients.checkpoints())) {
                snapshots.stream()
                        .findFirst()
                        .ifPresent(newest -> newest.select(List.of(stored)).forEach(names::remove));
            }
            names.add(copy.index().name());
        }
        return List.copyOf(names);
    }

    private IndexPlan replayOnly(QueuedCopy copy) throws ClusterException, InterruptedException {
        String index = copy.index().name();
        var existing = new TargetIndex(clients.index(copy)).read();
        if (existing.isEmpty()) {
            return new IndexPlan.Blocked(index, "it does not exist. Create it, or restore it with --repository");
        }
        if (existing.get().members().size() > 1) {
            return new IndexPlan.Blocked(index,
                    "it has rolled over, so a replay would duplicate its documents. To add the missing ones: "
                            + CommandLine.of(new Remedy.Repair(copy.index().service(), index)));
        }
        var topic = readTopic(copy);
        long deleted = topic.gap(topic.origin());
        return new IndexPlan.Rebuild(index,
                "replay " + topic.lag(topic.starts())
                        + " writes. The index must already contain all writes older than the topic"
                        + (deleted == 0 ? "" : ", also the " + deleted + " writes that Kafka has deleted")
                        + ". Documents that were deleted directly will return",
                copy, null, topic.id(), topic.starts());
    }

    private IndexPlan snapshotOnly(String index, SnapshotRestore repository, List<Snapshot> snapshots)
            throws ClusterException {
        var existing = repository.find(index).orElse(null);
        var usable = usable(snapshots, List.of(index), existing);
        if (usable.isEmpty()) {
            return existing == null
                    ? noSnapshot(index)
                    : new IndexPlan.Keep(index, "keep: it exists, and has no topic");
        }
        var snapshot = usable.getFirst();
        return new IndexPlan.SnapshotOnly(index, describe(snapshot) + ". It has no topic, so later writes are missing",
                new IndexPlan.Source(repository.name(), snapshot, index));
    }

    private IndexPlan rebuild(QueuedCopy copy, SnapshotRestore repository, List<Snapshot> snapshots)
            throws ClusterException, InterruptedException {
        String index = copy.index().name();
        var topic = readTopic(copy);
        var existing = repository.find(index).orElse(null);
        var names = Snapshot.namesOf(copy, clients.checkpoints());
        var usable = usable(snapshots, names, existing);
        if (usable.isEmpty()) {
            return existing == null ? noSnapshot(index) : keep(copy, existing.index());
        }
        var chosen = chooseStart(copy, usable, topic);
        var snapshot = chosen.getKey();
        var start = chosen.getValue();
        String description = describe(snapshot) + ", then replay " + topic.lag(start.offsets()) + " writes"
                + (copy.index().appends()
                        ? ". Documents in the snapshot from before its last rollover will be duplicated"
                        : "")
                + (start.isConfirmed() ? "" : ". No checkpoint confirms that the index was complete in this snapshot")
                + (start.missing() == null ? "" : ". Missing: " + start.missing());
        if (start.missing() != null && !request.acceptsLoss()) {
            return new IndexPlan.Blocked(index, description + ". Take a new snapshot of " + copy.peer().cluster()
                    + " and add " + ShellLine.option("--taken-by", copy.peer().cluster()) + ", or add --accept-loss");
        }
        String stored = String.join(",", snapshot.select(names));
        return new IndexPlan.Rebuild(index, description, copy,
                new IndexPlan.Source(repository.name(), snapshot, stored), topic.id(), start.offsets());
    }

    /** Chooses the best snapshot. Among equally good snapshots the first wins, which is the newest. */
    private Map.Entry<Snapshot, ReplayStart> chooseStart(QueuedCopy copy, List<Snapshot> snapshots, TopicState topic)
            throws InterruptedException {
        var named = copy.index().copies().stream().filter(each -> each.cluster().equals(request.takenBy())).toList();
        var sources = new ArrayList<NavigableMap<Instant, Checkpoint>>();
        for (var source : named.isEmpty() ? copy.index().copies() : named) {
            sources.add(clients.checkpoints().history(source));
        }

        return snapshots.stream()
                .map(snapshot -> Map.entry(snapshot,
                        ReplayStart.between(snapshot.startedAt(), snapshot.endedAt(), sources, topic,
                                settings.clockMargin())))
                .min(Map.Entry.comparingByValue(ReplayStart.PREFERENCE))
                .orElseThrow();
    }

    /**
     * Returns the snapshots from which the index can be restored. If the index already exists in the cluster, only the
     * snapshot of its unfinished restore qualifies.
     */
    private static List<Snapshot> usable(List<Snapshot> snapshots, List<String> names,
            SnapshotRestore.@Nullable Existing existing) {
        return snapshots.stream()
                .filter(snapshot -> !snapshot.select(names).isEmpty())
                .filter(snapshot -> existing == null || existing.restoredFrom().equals(snapshot.uuid()))
                .toList();
    }

    private IndexPlan keep(QueuedCopy copy, String existing) throws InterruptedException {
        try {
            long lag = new Inspector(clients, copy).inspect().lag();
            return new IndexPlan.CatchUp(copy.index().name(),
                    "keep, and compare: it exists, and is " + lag + " writes behind", copy);
        } catch (ClusterException broken) {
            // A red index can be lost for good, but it can also be recovering. Only the operator can tell.
            String caution = broken.kind() == ClusterException.Kind.REFUSED
                    ? ""
                    : " This may be temporary, so wait until the cluster has recovered, and try again first.";
            var url = requireNonNull(settings.clusters().get(copy.cluster())).urls().getFirst();
            String path = existing.startsWith(".ds-")
                    ? "/_data_stream/" + UrlText.encode(copy.index().name())
                    : "/" + UrlText.encode(existing);
            return new IndexPlan.Blocked(copy.index().name(), broken.getMessage() + "." + caution
                    + " A restore never overwrites an index. If you no longer need its documents: curl -X DELETE "
                    + ShellLine.quote(url + path));
        }
    }

    private TopicState readTopic(QueuedCopy copy) throws ClusterException, InterruptedException {
        var last = clients.checkpoints().last(copy).orElse(null);
        var topic = clients.readTopic(copy);
        CheckpointRules.requireOrdered(copy.index(), last, topic);
        return topic;
    }

    private IndexPlan noSnapshot(String index) {
        return new IndexPlan.Blocked(index,
                "no complete snapshot " + (request.snapshot() == null ? "" : "named " + request.snapshot() + " ")
                        + "in repository " + request.repository() + " has it");
    }

    private String describe(Snapshot snapshot) {
        var age = Duration.between(snapshot.startedAt(), now);
        return "restore snapshot " + snapshot.name() + " (" + age.toHours() + " h " + age.toMinutesPart() + " min old)";
    }
}
