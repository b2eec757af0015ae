package io.evenkeel.replication.definition;

import static java.util.Objects.requireNonNull;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.index.ShardStats;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rules.AliasRules;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.IndexRules;
import io.evenkeel.replication.rules.PendingAlias;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads each {@link PendingAlias} from the source, at the first poll that sees it wait. Not thread-safe. */
public final class PendingAliases {

    /** Each one is a part of the report. More aliases than this wait only during an initial sync. */
    private static final int MOST = 20;

    private final ReplicatedCluster source;
    private Map<String, PendingAlias> pending = Map.of();

    public PendingAliases(ReplicatedCluster source) {
        this.source = source;
    }

    /** @param inSource the statistics of this poll, by index UUID and shard number */
    public List<PendingAlias> update(IndexRules rules, List<AliasRules.Decision> decisions,
            Map<String, Map<Integer, ShardStats>> inSource) {
        var waiting = findUnfinished(rules, decisions).limit(MOST).toList();
        var aliases = waiting.isEmpty() ? Map.<String, Set<String>>of() : rules.source().aliases();
        var next = new TreeMap<String, PendingAlias>();
        for (String alias : waiting) {
            var indices = aliases.getOrDefault(alias, Set.of())
                    .stream()
                    .map(name -> requireNonNull(rules.source().indices().get(name)))
                    .toList();
            var known = pending.get(alias);
            if (known != null && hasExactly(known, indices)) {
                next.put(alias, known);
            } else if (!indices.isEmpty() && indices.stream()
                    .allMatch(index -> inSource.getOrDefault(index.uuid(), Map.of()).size() == index.shards())) {
                read(alias, indices, inSource).ifPresent(found -> next.put(alias, found));
            }
        }
        pending = next;
        return new ArrayList<>(next.values());
    }

    /** An alias that may move is still pending, because the request can fail. */
    private static Stream<String> findUnfinished(IndexRules rules, List<AliasRules.Decision> decisions) {
        var inTarget = rules.target().aliases();
        return decisions.stream().flatMap(decision -> switch (decision) {
            case AliasRules.Wait(var alias, _) -> Stream.of(alias);
            case AliasRules.Point(var alias, var indices, _) ->
                indices.equals(inTarget.get(alias)) ? Stream.empty() : Stream.of(alias);
            case AliasRules.Conflict _,
                    AliasRules.Unselected _ -> Stream.empty();
        });
    }

    private static boolean hasExactly(PendingAlias known, List<IndexMetadata> indices) {
        return known.indices().size() == indices.size() && indices.stream().allMatch(index -> {
            var own = known.indices().get(index.name());
            return own != null && own.uuid().equals(index.uuid());
        });
    }

    /** Returns empty if the source fails, or has moved the alias again. The next poll then tries again. */
    private Optional<PendingAlias> read(String alias, List<IndexMetadata> indices,
            Map<String, Map<Integer, ShardStats>> inSource) {
        try {
            var definitions = source.readAliases(indices.stream().map(IndexMetadata::name).toList());
            var found = new HashMap<String, PendingAlias.Index>();
            for (var index : indices) {
                var own = definitions.get(index.name());
                if (own == null || !own.has(alias)) {
                    return Optional.empty();
                }
                var shards = new TreeMap<>(requireNonNull(inSource.get(index.uuid())));
                found.put(index.name(), new PendingAlias.Index(index.uuid(), own.path(alias).toString(),
                        shards.values().stream().map(ShardStats::maxSeqNo).toList()));
            }
            return Optional.of(new PendingAlias(alias, found));
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }
}
