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
 * What agents and {@code run} have read of the data of each service. DECISION and ALERT each keep their own, and so
 * judge alike.
 *
 * <p>
 * The comparisons of each vantage are judged on their own, and the median counts. So one vantage of three can neither
 * allow a move nor block it. Without signatures, all agents count as one vantage.
 */
public final class Comparisons {

    /**
     * A vantage loses its vote when its newest comparison is so much older than that of another, plus its maximum age.
     */
    private static final Duration SILENT_AFTER = Duration.ofMinutes(10);
    private static final Duration LOSS_COUNTS = Duration.ofHours(1);
    private static final Comparator<DataVerdict> BEST_FIRST =
            Comparator.comparing((DataVerdict verdict) -> !verdict.allowsMove())
                    .thenComparing(DataVerdict.Behind.class::isInstance);

    /** @param at when the agent began to read */
    public record Reading(DataComparison comparison, Instant at) {}

    /**
     * Readings in a row in which a cluster has lacked shards.
     *
     * @param seen each index from the reading with its newest document. The loss of more shards must not hide a lag
     */
    public record PartialReadings(Instant first, Instant last, Side seen) {}

    /**
     * By source, which is {@code service/vantage}: the newest, the newest with both clusters, and by
     * {@code source@cluster} the newest with that one.
     */
    private final Table<Reading> newest;
    private final Table<Reading> complete;
    private final Table<Reading> bySide;
    /**
     * By {@code source@cluster}: the first complete reading since a writer last checked the replicated indices there,
     * or the last one before an outage that no writer has checked.
     */
    private final Table<Reading> baseline;
    /** By {@code source@cluster}, until that cluster is read completely again. */
    private final Table<PartialReadings> partial;
    /** By {@code source@cluster}: each index as it was read last, or before it was lost. */
    private final Table<Side> held;
    /** By {@code source@cluster}: since when it has lost an index. */
    private final Table<Instant> lostAt;
    private final IndexChecks checks;
    /** By cluster. */
    private final Table<Absences> absences;
    /** By cluster: when its last outage began or ended. It may have come back with other data. */
    private final Table<Instant> awayAt;

    /**
     * By {@code source@cluster}: the newest comparison of both clusters in which it had less than in the one before.
     */
    private final Table<Instant> shrunkAt;
    /** By {@code cluster/index}. */
    private final Table<KnownQueue> queues;
    /** By service. */
    private final Table<KnownDefinitions> definitions;

    /** By {@code service/cluster}. */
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

    /** @param vantage that has signed it; null if it is not signed */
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
        if ((whole != null && reading.at().isBefore(whole.at()))
                || (before != null && reading.at().isBefore(before.last()))) {
            return;
        }
        if (side.partial()) {
            partial.put(key,
                    before == null
                            ? new PartialReadings(reading.at(), reading.at(), side)
                            : new PartialReadings(before.first(), reading.at(),
                                    side.keeping(before.seen(), IndexData::endsBefore)));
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

    /** If both clusters have had much less for an hour, a person has deleted these documents on purpose. */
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

    /** @param left the cluster that has had the traffic until this move */
    public void noteMove(Service service, ClusterId left, TrafficMove move) {
        if (!service.replicated().isEmpty()) {
            long saved = replication(service, left).map(known -> known.reading().unreplicated()).orElse(0L);
            replications.put(service.id() + "/" + left, KnownReplication.leftBy(move, service, left, saved));
        }
    }

    /** Into this cluster. Empty if it was never read, or the service has no replicated index. */
    public Optional<KnownReplication> replication(Service service, ClusterId cluster) {
        return Optional.ofNullable(replications.get(service.id() + "/" + cluster))
                .filter(_ -> !service.replicated().isEmpty());
    }

    /** The writes that rewinds have saved, in both clusters. */
    public long countUnreplicated(Service service) {
        return Stream.of(service.primary(), service.standby())
                .flatMap(cluster -> replication(service, cluster).stream())
                .mapToLong(known -> known.reading().unreplicated())
                .sum();
    }

    /** Empty if they were never read. */
    public Optional<KnownDefinitions> definitions(Service service) {
        return Optional.ofNullable(definitions.get(service.id().value()));
    }

    public Doubts doubts(Service service, ClusterId cluster) {
        return new Doubts(this, service, cluster);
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
        if ((transition.from().acceptsNoWrites() || transition.to().acceptsNoWrites())
                && (known == null || transition.at().isAfter(known))) {
            awayAt.put(transition.cluster().value(), transition.at());
            absences.put(transition.cluster().value(), absences(transition.cluster()).after(transition));
        }
    }

    private Absences absences(ClusterId cluster) {
        return Objects.requireNonNullElse(absences.get(cluster.value()), Absences.NONE);
    }

    /** Since when the cluster takes no writes; empty if it does. */
    public Optional<Instant> absentSince(ClusterId cluster) {
        return Optional.ofNullable(absences(cluster).since());
    }

    /** The periods in which the other cluster took no writes that this one could lack. */
    Gaps sourceAbsences(Service service, ClusterId target, Instant now) {
        return absences(service.other(target)).upTo(now);
    }

    /** Judges a cluster while the other one takes writes. */
    public DataVerdict judge(Service service, ClusterId target, Instant now) {
        return judge(service, target, now, now);
    }

    /**
     * Judges whether a cluster has the data of another one that has not FAILED. It tolerates some wrong documents: see
     * {@link Doubts}.
     *
     * @param upTo until when the other one took writes: now, or the beginning of its outage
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

    /** Judges whether a cluster could take over if the other one were FAILED. See {@link SurvivorRule}. */
    public DataVerdict judgeSurvivor(Service service, ClusterId target, Instant now) {
        var facts = Stream.of(agentFacts(service, target, now), replicationFacts(service, target, now),
                queueFacts(service, target, now));
        return service.checksData() ? SurvivorRule.judge(facts.flatMap(List::stream).toList()) : notChecked(service);
    }

    /** What a writer has found that rules out a failover, and that is no mere lag. */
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

    /** The facts of the vantage point whose verdict is the median. */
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

    /** When the oldest of the checks began that {@link #judge} uses; empty if there is none. */
    public Optional<Instant> checkedAt(Service service, ClusterId cluster) {
        var compared = median(service, source -> Optional.ofNullable(complete.get(source)).map(Reading::at),
                Comparator.comparing((Optional<Instant> at) -> at.orElse(null),
                        Comparator.nullsLast(Comparator.<Instant>reverseOrder())))
                .flatMap(at -> at)
                .filter(_ -> service.direct() != null);
        return Stream.concat(compared.stream(), queues(service, cluster).map(KnownQueue::at))
                .min(Comparator.naturalOrder());
    }

    /** An index of the cluster that is missing, is emptied or needs a restore. The other cluster may be long dead. */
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

    /** What the cluster had of the direct indices and has lost. */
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

    /** Whether the cluster had less at the newest comparison than at the one before. */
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

    /** Whether the cluster is only red, and the newest readings since then have found all shards of the service. */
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

    /** What the agents' last comparison has found, although {@link #judgeSurvivor} may accept it. */
    Optional<String> describeDirectDoubt(Service service, ClusterId cluster) {
        return median(service, source -> rules(source, service, cluster).describeDoubt(),
                Comparator.comparing(Optional::isPresent)).flatMap(doubt -> doubt);
    }

    /**
     * The answer in the middle, or the worse of two. Empty if no vantage has compared the service.
     *
     * @param answer of one source
     */
    private <T> Optional<T> median(Service service, Function<String, T> answer, Comparator<T> bestFirst) {
        // '0' is the character after '/'.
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

    /** Why the cluster refuses the writes of the service. */
    public Optional<String> describeReadOnly(Service service, ClusterId cluster) {
        return describeFollowers(service, cluster).or(() -> checks.describeWriteBlock(service, cluster));
    }

    /** How much older the newest documents of the external indices are in this cluster. Empty if that is unknown. */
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

    /** If indices of the cluster are CCR followers: which ones, and how to promote them. */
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

    /** Indices of the cluster with writes after this time that the other cluster still lacks after {@code maxLag}. */
    public List<String> findUncopiedWrites(Service service, ClusterId cluster, Instant after) {
        return median(service, source -> findUncopiedWrites(source, cluster, after),
                Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private List<String> findUncopiedWrites(String source, ClusterId cluster, Instant after) {
        return Optional.ofNullable(complete.get(source))
                .stream()
                .flatMap(reading -> reading.comparison().side(cluster).stream())
                .flatMap(side -> side.indices().stream())
                .filter(index -> index.newestUncopied() != null && index.newestUncopied().isAfter(after))
                .map(IndexData::name)
                .toList();
    }
}
