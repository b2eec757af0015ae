package io.evenkeel.replication.rewind;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.BulkRequest;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.elasticsearch.index.Digester;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.cluster.PointInTime;
import io.evenkeel.replication.cluster.PrimaryShard;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.cluster.UnreplicatedStore;
import io.evenkeel.replication.definition.IndexDefinition;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.SeqNoRange;
import io.evenkeel.replication.rules.UnreplicatedWrite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a {@link RewindStep.Drain}. Each line is in the active cluster or saved before it is deleted, so the
 * drain can be repeated after a crash.
 *
 * @param writtenAfter see {@link UnreplicatedWrite}
 */
record LogDrain(Clusters clusters, ServiceId service, IndexMetadata old, LogHome home, @Nullable Instant writtenAfter) {

    @FunctionalInterface
    private interface Visitor {
        void visit(int shard, List<Hit> page) throws ClusterException, InterruptedException;
    }

    /** Counts the lines. Those that the active cluster already has are included. Read-only. */
    void count(IndexRewind.Tally tally, ConcurrencyLimits.Work proceed) throws ClusterException, InterruptedException {
        visit(false, (_, page) -> {
            proceed.run();
            page.forEach(hit -> (hit.version() == 1 ? tally.carried() : tally.saved()).incrementAndGet());
        });
    }

    /** Returns how many sequence numbers the old index has used. */
    long countWrites() throws ClusterException {
        return ShardStats.countWrites(clusters.target().readStats(old));
    }

    /** Fails if the old index has received a write since {@link #countWrites} returned this number. */
    void requireQuiet(long writes) throws ClusterException {
        if (countWrites() != writes) {
            throw stillGetsWrites();
        }
    }

    private ClusterException stillGetsWrites() {
        return FailureCode.TRANSIENT
                .exception(old.name() + " still gets writes in " + clusters.target().client().name());
    }

    void run(IndexRewind.Tally tally, ConcurrencyLimits.Work proceed) throws ClusterException, InterruptedException {
        var opened = home.open(clusters, old);
        var index = requireNonNull(opened.index());
        var found = new IndexClient(clusters.source().client(), opened.name(), true);
        found.refresh();
        visit(true, (shard, page) -> {
            proceed.run();
            carryOrSave(shard, page, index, readExisting(found, page), tally);
            if (old.isBacking()) {
                delete(page);
            }
        });
        if (old.isBacking() && clusters.target().count(old.name()) > 0) {
            throw stillGetsWrites();
        }
    }

    private void visit(boolean needsContent, Visitor visitor) throws ClusterException, InterruptedException {
        var format = new IndexDefinition(clusters).readFormat(home.index(), old);
        for (int number = 0; number < old.shards(); number++) {
            var shard = PrimaryShard.read(clusters.target(), old, number);
            shard.refresh();
            try (var view = new PointInTime(shard, format.maxHits(), clusters.limits())) {
                if (needsContent) {
                    view.read(SeqNoRange.above(-1), format.inTarget(), page -> visitor.visit(shard.number(), page));
                } else {
                    view.list(List.of(SeqNoRange.above(-1)), page -> visitor.visit(shard.number(), page));
                }
            }
        }
    }

    /**
     * Returns whether the active cluster has each line unchanged, by the ids that it has. It looks in all indices of
     * the name, because they may have rolled over since an earlier attempt.
     */
    private Map<String, Boolean> readExisting(IndexClient found, List<Hit> page) throws ClusterException {
        var byId = page.stream().collect(Collectors.toMap(Hit::id, hit -> hit));
        var byIndex = new HashMap<String, List<DocumentId>>();
        for (var hit : found
                .search(Map.of("size", page.size(), "_source", false, "query",
                        Searchable.query(List.copyOf(byId.keySet()))))
                .at("/hits/hits")) {
            byIndex.computeIfAbsent(hit.path("_index").asText(), _ -> new ArrayList<>())
                    .add(Searchable.hit(hit).documentId());
        }
        var existing = new HashMap<String, Boolean>();
        for (var each : byIndex.entrySet()) {
            var documents = new CurrentDocuments(clusters.source().index(each.getKey()));
            var digester = new Digester(documents.storage().vectors());
            for (var ids = each.getValue(); !ids.isEmpty();) {
                var part = documents.readFirst(ids);
                for (var other : part.stream().flatMap(Optional::stream).toList()) {
                    var own = requireNonNull(byId.get(other.id()));
                    existing.merge(own.id(), other.matches(own.routing(), own.source(), digester), Boolean::logicalOr);
                }
                ids = ids.subList(part.size(), ids.size());
            }
        }
        return existing;
    }

    private void carryOrSave(int shard, List<Hit> page, IndexMetadata index, Map<String, Boolean> existing,
            IndexRewind.Tally tally) throws ClusterException {
        var lines = new LinkedHashMap<String, UnreplicatedWrite>();
        var saved = new LinkedHashMap<String, UnreplicatedWrite>();
        for (var hit : page) {
            if (existing.getOrDefault(hit.id(), false)) {
                continue;
            }
            UnreplicatedStore.requireSavable(hit, old, clusters.target());
            boolean isAbsent = !existing.containsKey(hit.id());
            (isAbsent && hit.version() == 1 ? lines : saved).put(UnreplicatedStore.key(old, shard, hit.seqNo(), hit),
                    new UnreplicatedWrite(service.value(), index.name(), Set.of(), hit.id(), hit.routing(),
                            hit.source(), index.uuid(), null, isAbsent, clusters.clock().instant(), null, null,
                            writtenAfter));
        }
        var left = new ActiveIndex(clusters.source(), index).carryOver(lines);
        saved.putAll(left);
        new UnreplicatedStore(clusters.target()).save(saved);
        tally.carried().addAndGet(lines.size() - left.size());
        tally.saved().addAndGet(saved.size());
    }

    /** A generation can be neither deleted nor created again, so it must become empty before it can become a copy. */
    private void delete(List<Hit> page) throws ClusterException {
        var link = clusters.store().readRegistry().links().get(old.name());
        if (link != null && link.targetUuid() != null) {
            throw FailureCode.TAKEN_OVER.exception("another process is working on " + old.name());
        }
        var request = new BulkRequest(page.stream()
                .map(hit -> new Write(hit.id(), hit.routing(), null, Hit.conditionToReplace(hit, null)))
                .toList(), old.name(), false);
        for (var outcome : request.evaluate(clusters.target().bulk(old, request.body()))) {
            if (outcome instanceof WriteOutcome.Deferred deferred) {
                throw deferred.exception();
            }
        }
    }
}
