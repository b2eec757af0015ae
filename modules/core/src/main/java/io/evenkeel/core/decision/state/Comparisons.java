package io.evenkeel.core.decision.state;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.CatchUp;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.text.Times;
import io.evenkeel.core.time.Durations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What agents and {@code run} have read of the data of each service. DECISION and ALERT each keep their own, and so
 * judge alike.
 */
public final class Comparisons {

    /** @param at when the agent began to read */
    public record Reading(DataComparison comparison, Instant at) {}

    /**
     * By service: the newest, the newest with both clusters, and by {@code service@cluster} the newest with that one.
     */
    private final Table<Reading> newest;
    private final Table<Reading> complete;
    private final Table<Reading> bySide;
    /** By cluster: when its last outage began or ended. It may have come back with other data. */
    private final Table<Instant> awayAt;

    /** By {@code cluster/index}. */
    private final Table<KnownQueue> queues;

    public Comparisons(Tables tables) {
        newest = tables.table("comparison", Reading.class);
        complete = tables.table("complete-comparison", Reading.class);
        bySide = tables.table("compared-side", Reading.class);
        awayAt = tables.table("away", Instant.class);
        queues = tables.table("queue", KnownQueue.class);
    }

    public void add(DataComparison comparison, Instant receivedAt) {
        var reading = new Reading(comparison, receivedAt.minus(comparison.age()));
        keepNewer(newest, comparison.service().value(), reading);
        comparison.sides().forEach(side -> keepNewer(bySide, comparison.service() + "@" + side.cluster(), reading));
        if (comparison.sides().size() == 2) {
            keepNewer(complete, comparison.service().value(), reading);
        }
    }

    public void add(QueueReading reading, Instant receivedAt) {
        var at = receivedAt.minus(reading.age());
        if (queue(reading.cluster(), reading.index()).filter(known -> known.at().isAfter(at)).isEmpty()) {
            queues.put(reading.cluster() + "/" + reading.index(), new KnownQueue(reading, at));
        }
    }

    /** Empty if the index was never read in this cluster. */
    public Optional<KnownQueue> queue(ClusterId cluster, String index) {
        return Optional.ofNullable(queues.get(cluster + "/" + index));
    }

    private static void keepNewer(Table<Reading> table, String key, Reading reading) {
        var known = table.get(key);
        if (known == null || !reading.at().isBefore(known.at())) {
            table.put(key, reading);
        }
    }

    public void noteOutage(ClusterTransition transition) {
        var known = awayAt.get(transition.cluster().value());
        if ((isAway(transition.from()) || isAway(transition.to()))
                && (known == null || transition.at().isAfter(known))) {
            awayAt.put(transition.cluster().value(), transition.at());
        }
    }

    private static boolean isAway(ClusterState state) {
        return state == ClusterState.FAILED || state == ClusterState.QUORUM_LOST;
    }

    /** Judges a cluster while the other one takes writes. */
    public DataVerdict judge(Service service, ClusterId target, Instant now) {
        return judge(service, target, now, now);
    }

    /**
     * Judges whether a cluster has the data of the other one. Dead letters count only against the primary: a failover
     * with a few missing documents is better than none.
     *
     * @param upTo until when the other one took writes: now, or the beginning of its outage
     */
    public DataVerdict judge(Service service, ClusterId target, Instant upTo, Instant now) {
        var verdicts = new ArrayList<DataVerdict>();
        var catchUp = service.catchUp();
        if (catchUp != null) {
            verdicts.add(judgeDirect(service, catchUp, target, upTo));
        }
        for (var queue : service.queues()) {
            verdicts.add(queue(target, queue.index())
                    .map(known -> known.judge(queue, awayAt.get(target.value()), target.equals(service.standby()), now))
                    .orElseGet(() -> new DataVerdict.Unknown(target + "/" + queue.index() + " was never checked")));
        }
        return verdicts.isEmpty()
                ? new DataVerdict.NotChecked("data not checked, because " + service.id() + " has no catchUp")
                : DataVerdict.worst(verdicts);
    }

    /** If the cluster lacks queued writes that only it has rejected: how many, of the first such index. */
    public Optional<String> describeRejected(Service service, ClusterId cluster) {
        return service.queues()
                .stream()
                .flatMap(queue -> queue(cluster, queue.index()).flatMap(KnownQueue::describeRejected).stream())
                .findFirst();
    }

    private DataVerdict judgeDirect(Service service, CatchUp catchUp, ClusterId target, Instant upTo) {
        var reading = complete.get(service.id().value());
        if (reading == null || !covers(reading, service.primary(), catchUp)
                || !covers(reading, service.standby(), catchUp)) {
            return unknown(service, target, "was never compared");
        }
        var lastAway = awayAt.get(target.value());
        if (lastAway != null && reading.at().isBefore(lastAway)) {
            return unknown(service, target, "was not compared since its outage");
        }
        if (reading.at().plus(catchUp.maxAge()).isBefore(upTo)) {
            return unknown(service, target, "was last compared at " + Times.minute(reading.at(), upTo));
        }
        return compare(service, catchUp, target, reading.comparison());
    }

    /** An agent with an older file may compare other clusters or indices. */
    private static boolean covers(Reading reading, ClusterId cluster, CatchUp catchUp) {
        return reading.comparison()
                .side(cluster)
                .filter(side -> side.indices().stream().map(IndexData::name).toList().containsAll(catchUp.indices()))
                .isPresent();
    }

    private DataVerdict unknown(Service service, ClusterId target, String why) {
        var reading = newest.get(service.id().value());
        String problem = reading == null ? null : reading.comparison().problem();
        return new DataVerdict.Unknown(
                "the data of " + target + " " + why + (problem == null ? "" : " (" + problem + ")"));
    }

    private DataVerdict compare(Service service, CatchUp catchUp, ClusterId target, DataComparison comparison) {
        var source = comparison.side(service.other(target)).orElseThrow();
        var copy = comparison.side(target).orElseThrow();
        // The target may have lost an index since the source died.
        var copyNow = side(service, target).orElse(copy);
        var lags = new ArrayList<String>();
        for (String index : catchUp.indices()) {
            var original = source.index(index);
            copyNow.index(index)
                    .describeLoss(original)
                    .or(() -> copy.index(index).describeLag(original, catchUp.maxLag()))
                    .ifPresent(lags::add);
        }
        return lags.isEmpty()
                ? new DataVerdict.CaughtUp(
                        target + " is at most " + Durations.text(catchUp.maxLag()) + " behind " + source.cluster())
                : new DataVerdict.Behind(target + " is behind " + source.cluster() + ": " + String.join("; ", lags));
    }

    private Optional<Side> side(Service service, ClusterId cluster) {
        if (service.catchUp() == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(bySide.get(service.id() + "@" + cluster))
                .flatMap(reading -> reading.comparison().side(cluster));
    }

    /** If indices of the cluster are CCR followers: which ones, and how to promote them. */
    public Optional<String> describeFollowers(Service service, ClusterId cluster) {
        return side(service, cluster).map(Side::followers)
                .filter(followers -> !followers.isEmpty())
                .map(followers -> cluster + " rejects writes to its CCR followers: " + followers.getFirst()
                        + (followers.size() > 1 ? " and " + (followers.size() - 1) + " more" : "")
                        + ". Promote each with POST /INDEX/_ccr/pause_follow, /INDEX/_close, /INDEX/_ccr/unfollow"
                        + " and /INDEX/_open. On OpenSearch: POST /_plugins/_replication/INDEX/_stop");
    }

    /** Indices of the cluster with writes after this time that the other cluster still lacks after {@code maxLag}. */
    public List<String> findUncopiedWrites(Service service, ClusterId cluster, Instant after) {
        return Optional.ofNullable(complete.get(service.id().value()))
                .stream()
                .flatMap(reading -> reading.comparison().side(cluster).stream())
                .flatMap(side -> side.indices().stream())
                .filter(index -> index.newestUncopied() != null && index.newestUncopied().isAfter(after))
                .map(IndexData::name)
                .toList();
    }
}
