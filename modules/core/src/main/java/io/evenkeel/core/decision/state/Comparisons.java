package io.evenkeel.core.decision.state;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DataComparison.Side;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import io.evenkeel.core.time.Gaps;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores what the agents and {@code run} have read about the data of each service, and decides from it whether a
 * cluster has the data to take the traffic. The DECISION and ALERT applications each keep their own instance, so both
 * reach the same verdict.
 *
 * <p>
 * The comparisons of each vantage point are evaluated separately, and the median verdict wins. So one vantage point of
 * three can neither allow nor block a move. If records are not signed, all agents count as one vantage point.
 *
 * <p>
 * In table keys, {@code source} stands for {@code service/vantage}. This class is not thread-safe.
 */
public final class Comparisons {

    /**
     * A vantage point is ignored once its newest comparison is this much older than that of another vantage point. For
     * direct indices, the maximum age of a comparison is added to this time.
     */
    private static final Duration SILENT_AFTER = Duration.ofMinutes(10);
    private static final Duration LOSS_COUNTS = Duration.ofHours(1);
    private static final Comparator<DataVerdict> BEST_FIRST =
            Comparator.comparing((DataVerdict verdict) -> !verdict.allowsMove())
                    .thenComparing(DataVerdict.Behind.class::isInstance);

    /**
     * One agent's comparison of the indices in the two clusters of a service.
     *
     * <p>
     * The rules use Kafka's clock, but the timestamps of documents agree only with the agent's. Convert one of the two
     * before you compare them. The stored timestamps stay as they are, so that they are equal in every reading.
     *
     * @param at when the agent began to read, by Kafka's clock
     */
    public record Reading(DataComparison comparison, Instant at) {

        /** Returns when the agent began to read, by its own clock. */
        Instant agentTime() {
            return Objects.requireNonNullElse(comparison.readAt(), at);
        }

        Instant toAgentTime(Instant kafkaTime) {
            return kafkaTime.plus(Duration.between(at, agentTime()));
        }

        Instant toKafkaTime(Instant timestamp) {
            return timestamp.plus(Duration.between(agentTime(), at));
        }
    }

    /**
     * Consecutive readings of a cluster in which some shards could not be read.
     *
     * @param seen for each index, the reading that had its newest document, so that the loss of more shards cannot hide
     *     a lag
     */
    public record PartialReadings(Instant first, Reading last, Side seen) {}

    /**
     * The newest comparison, by {@code source}, which is {@code service/vantage}. {@code complete} has the newest
     * comparison that covers both clusters, and {@code bySide} has, by {@code source@cluster}, the newest that covers
     * that cluster.
     */
    private final Table<Reading> newest;
    private final Table<Reading> complete;
    private final Table<Reading> bySide;
    /**
     * The reading against which a later loss in the replicated indices is detected, by {@code service/vantage@cluster}.
     * It is the first complete reading since a writer last checked those indices. If no writer has checked them since
     * an outage, it is the last reading before that outage.
     */
    private final Table<Reading> baseline;
    /**
     * The readings in which shards were missing, by {@code service/vantage@cluster}. A row is removed when the cluster
     * is read completely again.
     */
    private final Table<PartialReadings> partial;
    /** Each index as it was last read, or as it was before it was lost, by {@code service/vantage@cluster}. */
    private final Table<Side> held;
    /** Since when the cluster has been missing an index that it had, by {@code service/vantage@cluster}. */
    private final Table<Instant> lostAt;
    private final IndexChecks checks;
    /** The recent outages of each cluster, by cluster id. */
    private final Table<Absences> absences;
    /** By cluster: when its last outage began or ended. The cluster may have come back with different data. */
    private final Table<Instant> awayAt;

    /**
     * The time of the newest complete comparison in which the cluster had less data than in the previous comparison, by
     * {@code service/vantage@cluster}.
     */
    private final Table<Instant> shrunkAt;
    /** The newest lag reading of each queued index, by {@code cluster/index}. */
    private final Table<KnownQueue> queues;
    /** The last comparison of index definitions, such as mappings and aliases, by service id. */
    private final Table<KnownDefinitions> definitions;

    /** The newest reading of the replication into each cluster, by {@code service/cluster}. */
    private final Table<KnownReplication> replications;

    public Comparisons(Tables tables) {
        newest = tables.table("comparison", Reading.class);
        complete = tables.table("complete-comparison", Reading.class);
        bySide = tables.table("compared-side", Reading.class);
        baseline = tables.table("baseline", Reading.class);
        partial = tables.table("partial-comparison", PartialReadings.class);
        held = tables.table("held-data", Side.class);
        lostAt = tables.table("lost", Instant.class);
        checks = new IndexChecks(tables);
        absences = tables.table("absences", Absences.class);
        awayAt = tables.table("away", Instant.class);
        shrunkAt = tables.table("shrunk", Instant.class);
        queues = tables.table("queue", KnownQueue.class);
        definitions = tables.table("definitions", KnownDefinitions.class);
        replications = tables.table("replication", KnownReplication.class);
    }

    /**
     * Stores a comparison.
     *
     * @param vantage the vantage point that signed the comparison; null if it is not signed
     */
    public void add(DataComparison comparison, @Nullable String vantage, Instant receivedAt) {
        String source = comparison.service() + "/" + Objects.requireNonNullElse(vantage, "");
        var reading = new Reading(comparison, receivedAt.minus(comparison.age()));
        keepNewer(newest, source, reading);
        comparison.checks()
                .forEach(check -> checks.add(comparison.service(), Objects.requireNonNullElse(vantage, ""), check,
                        reading.at()));
        comparison.sides().forEach(side -> add(source + "@" + side.cluster(), side, reading));
        if (comparison.sides().size() == 2 && comparison.sides().stream().noneMatch(Side::partial)) {
            noteShrinking(source, reading);
            keepNewer(complete, source, reading);
        }
    }

    private void add(String key, Side side, Reading reading) {
        var whole = bySide.get(key);
        var before = partial.get(key);
        if (whole != null && reading.at().isBefore(whole.at())) {
            return;
        }
        if (before != null && reading.at().isBefore(before.last().at())) {
            // The shards are still missing. But the rules expect a whole reading for each complete comparison.
            if (whole == null && !side.partial()) {
                bySide.put(key, reading);
            }
            return;
        }
        if (side.partial()) {
            partial.put(key, before == null
                    ? new PartialReadings(reading.at(), reading, side)
                    : new PartialReadings(before.first(), reading, side.keeping(before.seen(), IndexData::endsBefore)));
        } else {
            partial.remove(key);
            bySide.put(key, reading);
            hold(key, side, reading);
            advanceBaseline(key, side.cluster(), reading);
        }
    }

    private void advanceBaseline(String key, ClusterId cluster, Reading reading) {
        var known = baseline.get(key);
        var away = awayAt.get(cluster.value());
        Optional.ofNullable(replications.get(reading.comparison().service() + "/" + cluster))
                .flatMap(KnownReplication::data)
                .map(ReplicatedData::checkedAt)
                .filter(checkedAt -> known == null
                        || (!known.at().isAfter(checkedAt) && (away == null || away.isBefore(checkedAt))))
                .ifPresent(_ -> baseline.put(key, reading));
    }

    /**
     * Remembers how many documents each index of a cluster had, to detect a later data loss. If both clusters have had
     * much less data for an hour, the documents are assumed to be deleted on purpose.
     */
    private void hold(String key, Side side, Reading reading) {
        var other =
                reading.comparison().sides().stream().filter(each -> !each.equals(side) && !each.partial()).findFirst();
        var since = Objects.requireNonNullElse(lostAt.get(key), reading.at());
        var kept = side.keeping(Objects.requireNonNullElse(held.get(key), side),
                (now, before) -> now.isFractionOf(before)
                        && (!now.exists() || since.plus(LOSS_COUNTS).isAfter(reading.at())
                                || other.map(there -> now.isFractionOf(there.index(now.name()))).orElse(true)));
        held.put(key, kept);
        if (kept.indices().equals(side.indices())) {
            lostAt.remove(key);
        } else {
            lostAt.put(key, since);
        }
    }

    private void noteShrinking(String source, Reading reading) {
        var before = complete.get(source);
        if (before != null && reading.at().isAfter(before.at())) {
            for (var side : reading.comparison().sides()) {
                if (before.comparison().side(side.cluster()).filter(side::hasLessThan).isPresent()) {
                    shrunkAt.put(source + "@" + side.cluster(), reading.at());
                }
            }
        }
    }

    public void add(QueueReading reading, Instant receivedAt) {
        var at = receivedAt.minus(reading.age());
        if (queue(reading.cluster(), reading.index()).filter(known -> known.at().isAfter(at)).isEmpty()) {
            queues.put(reading.cluster() + "/" + reading.index(), new KnownQueue(reading, at));
        }
    }

    public void add(DefinitionReading reading, Instant receivedAt) {
        String key = reading.service().value();
        definitions.put(key,
                Objects.requireNonNullElse(definitions.get(key), new KnownDefinitions(List.of(), receivedAt, null))
                        .after(reading, receivedAt));
    }

    public void add(ReplicationReading reading, Instant receivedAt) {
        String key = reading.service() + "/" + reading.cluster();
        var known = replications.get(key);
        replications.put(key,
                known == null
                        ? new KnownReplication(reading, receivedAt, null, null)
                        : known.after(reading, receivedAt));
    }

    /**
     * Records a move of the traffic, which invalidates earlier replication reports about the old cluster.
     *
     * @param left the cluster that had the traffic until this move
     */
    public void noteMove(Service service, ClusterId left, TrafficMove move) {
        if (!service.replicated().isEmpty()) {
            long saved = replication(service, left).map(known -> known.reading().unreplicated()).orElse(0L);
            replications.put(service.id() + "/" + left, KnownReplication.leftBy(move, service, left, saved));
        }
    }

    /**
     * Returns the state of the replication into this cluster. Empty if it was never read, or if the service has no
     * replicated index.
     */
    public Optional<KnownReplication> replication(Service service, ClusterId cluster) {
        return Optional.ofNullable(replications.get(service.id() + "/" + cluster))
                .filter(_ -> !service.replicated().isEmpty());
    }

    /** Returns the number of unreplicated writes that rewinds have saved, in both clusters. */
    public long countUnreplicated(Service service) {
        return Stream.of(service.primary(), service.standby())
                .flatMap(cluster -> replication(service, cluster).stream())
                .mapToLong(known -> known.reading().unreplicated())
                .sum();
    }

    /** Returns the last comparison of the index definitions, or empty if there was none. */
    public Optional<KnownDefinitions> definitions(Service service) {
        return Optional.ofNullable(definitions.get(service.id().value()));
    }

    public DataProblems doubts(Service service, ClusterId cluster) {
        return new DataProblems(this, service, cluster);
    }

    /** Returns the newest reading of a queued index, or empty if it was never read in this cluster. */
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
        if ((transition.from().acceptsNoWrites() || transition.to().acceptsNoWrites())
                && (known == null || transition.at().isAfter(known))) {
            awayAt.put(transition.cluster().value(), transition.at());
            absences.put(transition.cluster().value(), absences(transition.cluster()).after(transition));
        }
    }

    private Absences absences(ClusterId cluster) {
        return Objects.requireNonNullElse(absences.get(cluster.value()), Absences.NONE);
    }

    /** Returns since when the cluster has accepted no writes, or empty if it accepts them. */
    public Optional<Instant> absentSince(ClusterId cluster) {
        return Optional.ofNullable(absences(cluster).since());
    }

    /**
     * Returns the outages of the service's other cluster, which is the source of {@code target}. The source accepted no
     * writes during them, so they do not count toward the lag of {@code target}.
     */
    Gaps sourceAbsences(Service service, ClusterId target, Instant now) {
        return absences(service.other(target)).upTo(now);
    }

    /**
     * Evaluates whether the target cluster has caught up with the service's other cluster, which still accepts writes.
     */
    public DataVerdict judge(Service service, ClusterId target, Instant now) {
        return judge(service, target, now, now);
    }

    /**
     * Evaluates whether a cluster has the data of the other cluster, which has not FAILED. Some wrong documents are
     * tolerated: see {@link DataProblems}.
     *
     * @param upTo until when the other cluster accepted writes: now, or the start of its outage
     */
    public DataVerdict judge(Service service, ClusterId target, Instant upTo, Instant now) {
        var verdicts = new ArrayList<DataVerdict>();
        if (service.direct() != null) {
            verdicts.add(median(service, source -> rules(source, service, target).judge(upTo), BEST_FIRST)
                    .orElseGet(() -> new DataVerdict.Unknown("the data of " + target + " was never compared")));
        }
        service.replicated()
                .stream()
                .map(DirectIndex::maxLag)
                .min(Comparator.naturalOrder())
                .ifPresent(maxLag -> verdicts.add(replication(service, target).map(known -> known.judge(maxLag, upTo))
                        .orElseGet(() -> new DataVerdict.Unknown(
                                "the replication into " + target + " was never checked"))));
        if (!service.queues().isEmpty()) {
            verdicts.add(SurvivorRule.judge(queueFacts(service, target, now)));
        }
        return service.checksData() ? DataVerdict.worst(verdicts) : notChecked(service);
    }

    private static DataVerdict notChecked(Service service) {
        return new DataVerdict.NotChecked("data not checked, because " + service.id() + " has checkData: false");
    }

    /** Evaluates whether a cluster could take over if the other cluster were FAILED. See {@link SurvivorRule}. */
    public DataVerdict judgeSurvivor(Service service, ClusterId target, Instant now) {
        var facts = Stream.of(agentFacts(service, target, now), replicationFacts(service, target, now),
                queueFacts(service, target, now));
        return service.checksData() ? SurvivorRule.judge(facts.flatMap(List::stream).toList()) : notChecked(service);
    }

    /** Describes a problem that a writer has found and that rules out a failover. A mere lag does not count. */
    Optional<String> describeDamage(Service service, ClusterId target, Instant now) {
        return SurvivorRule.findDamage(queueFacts(service, target, now))
                .or(() -> SurvivorRule.findDamage(replicationFacts(service, target, now)));
    }

    private List<DataFact> queueFacts(Service service, ClusterId target, Instant now) {
        return service.queues()
                .stream()
                .map(queue -> queue(target, queue.index())
                        .map(known -> known.facts(queue, awayAt.get(target.value()), now))
                        .orElseGet(() -> unknown(target + "/" + queue.index() + " was never checked")))
                .flatMap(List::stream)
                .toList();
    }

    private List<DataFact> replicationFacts(Service service, ClusterId target, Instant now) {
        return service.replicated().isEmpty()
                ? List.of()
                : replication(service, target)
                        .map(known -> known.facts(service, sourceAbsences(service, target, now), now))
                        .orElseGet(() -> unknown("the replication into " + target + " was never checked"));
    }

    /**
     * Returns what the target cluster lacks according to the agents' comparisons. It uses the vantage point whose
     * verdict is the median.
     */
    private List<DataFact> agentFacts(Service service, ClusterId target, Instant now) {
        if (service.direct() == null) {
            return List.of();
        }
        return median(service, source -> agentFacts(source, service, target, now),
                Comparator.comparing(SurvivorRule::judge, BEST_FIRST))
                .orElseGet(() -> unknown("the data of " + target + " was never compared"));
    }

    private List<DataFact> agentFacts(String source, Service service, ClusterId target, Instant now) {
        var rules = rules(source, service, target);
        var facts = new ArrayList<DataFact>();
        rules.findBlindSpot().ifPresent(facts::add);
        if (!rules.direct().entries().equals(service.replicated())) {
            facts.addAll(rules.findExternalFacts(now));
        }
        replication(service, target).flatMap(KnownReplication::data)
                .map(data -> rules.findReplicatedFacts(data.checkedAt(), baseline.get(source + "@" + target)))
                .ifPresent(facts::addAll);
        return facts;
    }

    private static List<DataFact> unknown(String detail) {
        return List.of(new DataFact.Unknown(detail));
    }

    /** Returns when the oldest comparison or lag reading that {@link #judge} uses began, or empty if there is none. */
    public Optional<Instant> checkedAt(Service service, ClusterId cluster) {
        var compared = median(service, source -> Optional.ofNullable(complete.get(source)).map(Reading::at),
                Comparator.comparing((Optional<Instant> at) -> at.orElse(null),
                        Comparator.nullsLast(Comparator.<Instant>reverseOrder())))
                .flatMap(at -> at)
                .filter(_ -> service.direct() != null);
        return Stream.concat(compared.stream(), queues(service, cluster).map(KnownQueue::at))
                .min(Comparator.naturalOrder());
    }

    /**
     * Describes an index of the cluster that is missing, was emptied or needs a restore. This works even if the
     * service's other cluster has long been dead.
     */
    public Optional<String> describeLoss(Service service, ClusterId cluster) {
        return queues(service, cluster).flatMap(known -> known.describeLoss().stream())
                .findFirst()
                .or(() -> Optional.ofNullable(service.direct())
                        .flatMap(direct -> median(service, source -> describeLoss(source, service, direct, cluster),
                                Comparator.comparing(Optional::isPresent)))
                        .flatMap(loss -> loss));
    }

    private Optional<String> describeLoss(String source, Service service, DirectIndices direct, ClusterId cluster) {
        var original = side(source, service.other(cluster));
        return side(source, cluster).stream()
                .flatMap(copy -> copy.indices().stream())
                .filter(index -> direct.names().contains(index.name()))
                .flatMap(index -> original.map(side -> index.describeLossOfDue(side.index(index.name())))
                        .orElseGet(() -> index.describeLoss(index))
                        .stream())
                .findFirst()
                .map(loss -> cluster + " lacks data: " + loss);
    }

    /** Describes data in the direct indices that the cluster once had and has lost. */
    public Optional<String> describeOwnLoss(Service service, ClusterId cluster) {
        return median(service, source -> describeOwnLoss(source, service, cluster),
                Comparator.comparing(Optional::isPresent)).flatMap(loss -> loss);
    }

    private Optional<String> describeOwnLoss(String source, Service service, ClusterId cluster) {
        if (partial.contains(source + "@" + cluster)) {
            return Optional.of("shards of its indices cannot be read");
        }
        return Optional.ofNullable(held.get(source + "@" + cluster))
                .flatMap(before -> side(source, cluster).flatMap(
                        now -> now.describeLossSince(before, side(source, service.other(cluster)).orElse(before),
                                service.replicated().stream().map(DirectIndex::name).toList())));
    }

    /** Returns whether the cluster had less data in the newest comparison than in the previous one. */
    public boolean hasShrunk(Service service, ClusterId cluster) {
        return median(service,
                source -> Optional.ofNullable(complete.get(source))
                        .filter(reading -> reading.at().equals(shrunkAt.get(source + "@" + cluster)))
                        .isPresent(),
                Comparator.<Boolean>naturalOrder()).orElse(false);
    }

    public Stream<KnownQueue> queues(Service service, ClusterId cluster) {
        return service.queues().stream().flatMap(queue -> queue(cluster, queue.index()).stream());
    }

    /**
     * Returns whether the cluster is red only in indices that the service does not use. The newest readings since it
     * turned red must have found all shards of the service.
     */
    public boolean isRedElsewhere(Service service, ClusterSituation situation, Instant now) {
        var cluster = situation.cluster();
        var since = situation.since();
        return situation.isOnlyRed() && since != null && service.checksData()
                && service.queues()
                        .stream()
                        .allMatch(queue -> queue(cluster, queue.index())
                                .filter(known -> known.reading().problem() == null && !known.at().isBefore(since))
                                .isPresent())
                && (service.direct() == null
                        || median(service, source -> rules(source, service, cluster).hasAllShards(since, now),
                                Comparator.<Boolean>reverseOrder()).orElse(false));
    }

    /**
     * Describes why the agents' last comparison did not show the cluster as caught up, even if {@link #judgeSurvivor}
     * would allow a failover to it.
     */
    Optional<String> describeDirectDoubt(Service service, ClusterId cluster) {
        return median(service, source -> rules(source, service, cluster).describeDoubt(),
                Comparator.comparing(Optional::isPresent)).flatMap(doubt -> doubt);
    }

    /**
     * Returns the median result of the vantage points, or the worse of the two middle results. Empty if no vantage
     * point has compared the service.
     *
     * @param answer computes the result of one source
     */
    private <T> Optional<T> median(Service service, Function<String, T> answer, Comparator<T> bestFirst) {
        // '0' is the character after '/', so this range selects all keys with the prefix.
        var sources = newest.rows().subMap(service.id() + "/", service.id() + "0");
        var direct = service.direct();
        var silence = direct == null ? SILENT_AFTER : SILENT_AFTER.plus(direct.maxAge());
        var answers = sources.entrySet()
                .stream()
                .filter(source -> sources.values()
                        .stream()
                        .noneMatch(other -> source.getValue().at().plus(silence).isBefore(other.at())))
                .map(source -> answer.apply(source.getKey()))
                .sorted(bestFirst)
                .toList();
        return answers.stream().skip(answers.size() / 2).findFirst();
    }

    private DirectRules rules(String source, Service service, ClusterId target) {
        var other = service.other(target);
        return new DirectRules(requireNonNull(service.direct()), requireNonNull(newest.get(source)),
                complete.get(source), readings(source, other), readings(source, target));
    }

    private DirectRules.ClusterReadings readings(String source, ClusterId cluster) {
        return new DirectRules.ClusterReadings(cluster, bySide.get(source + "@" + cluster),
                partial.get(source + "@" + cluster), awayAt.get(cluster.value()), absences(cluster));
    }

    private Optional<Side> side(String source, ClusterId cluster) {
        return Optional.ofNullable(bySide.get(source + "@" + cluster))
                .flatMap(reading -> reading.comparison().side(cluster));
    }

    public IndexChecks checks() {
        return checks;
    }

    /** Describes why the cluster rejects the writes of the service. */
    public Optional<String> describeReadOnly(Service service, ClusterId cluster) {
        return describeFollowers(service, cluster).or(() -> checks.describeWriteBlock(service, cluster));
    }

    /**
     * Returns the lag of the indices that an external program replicates: how much older their newest documents are in
     * this cluster than in the service's other cluster. Empty if that is unknown.
     */
    public Optional<Duration> externalLag(Service service, ClusterId cluster, Instant now) {
        return Optional.ofNullable(service.direct())
                .flatMap(direct -> median(service,
                        source -> Optional.ofNullable(complete.get(source))
                                .filter(reading -> reading.at().plus(direct.maxAge()).isAfter(now))
                                .flatMap(reading -> reading.comparison().lag(cluster, service.other(cluster))),
                        Comparator.comparing((Optional<Duration> lag) -> lag.orElse(null),
                                Comparator.nullsLast(Comparator.<Duration>naturalOrder()))))
                .flatMap(lag -> lag);
    }

    /** If indices of the cluster are CCR followers, names them and explains how to promote them. */
    public Optional<String> describeFollowers(Service service, ClusterId cluster) {
        if (service.direct() == null) {
            return Optional.empty();
        }
        return median(service, source -> side(source, cluster).map(Side::followers).orElse(List.of()),
                Comparator.comparingInt(List::size))
                .filter(followers -> !followers.isEmpty())
                .map(followers -> cluster + " rejects writes to its CCR followers: " + followers.getFirst()
                        + (followers.size() > 1 ? " and " + (followers.size() - 1) + " more" : "")
                        + ". Promote each with POST /INDEX/_ccr/pause_follow, /INDEX/_close, /INDEX/_ccr/unfollow"
                        + " and /INDEX/_open. On OpenSearch: POST /_plugins/_replication/INDEX/_stop");
    }

    /**
     * Returns the indices in which this cluster has received writes after the given time that the service's other
     * cluster still lacks after {@code maxLag}.
     */
    public List<String> findUncopiedWrites(Service service, ClusterId cluster, Instant after) {
        return median(service, source -> findUncopiedWrites(source, cluster, after),
                Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private List<String> findUncopiedWrites(String source, ClusterId cluster, Instant after) {
        var reading = complete.get(source);
        if (reading == null) {
            return List.of();
        }
        return reading.comparison()
                .side(cluster)
                .stream()
                .flatMap(side -> side.indices().stream())
                .filter(index -> index.newestUncopied() != null
                        && index.newestUncopied().isAfter(reading.toAgentTime(after)))
                .map(IndexData::name)
                .toList();
    }
}
