package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.events.Topics;
import io.evenkeel.replication.rules.RetentionRules;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the {@code indices} of each service in turn, and then checks for conflicts between services. */
final class IndicesReader {

    /**
     * The highest allowed {@code epoch} of a queued index. The epoch is part of each document version. This limit fits
     * into a version, and is high enough to exceed existing versions that are nanoseconds since 1970.
     */
    private static final int MAX_EPOCH = 8_000_000;
    /**
     * The longest allowed retention of a queued index's topic. The writer's checkpoints are retained for 30 days, and
     * must outlast the writes in that topic.
     */
    private static final Duration MAX_RETENTION = Duration.ofDays(28);

    private final Topics topics;
    private final boolean hasEmbeddedBroker;
    private final Map<Section, QueuedIndex> queues = new LinkedHashMap<>();
    private final Map<Section, Replicated> replicated = new LinkedHashMap<>();
    private final Set<String> copies = new HashSet<>();
    private final Map<ServiceId, Map<String, Duration>> keepDeleted = new HashMap<>();
    private final Map<ServiceId, Map<String, Boolean>> keepVersions = new HashMap<>();

    private record Replicated(DirectIndex index, ServiceId service, List<ClusterId> clusters) {}

    IndicesReader(Topics topics, boolean hasEmbeddedBroker) {
        this.topics = topics;
        this.hasEmbeddedBroker = hasEmbeddedBroker;
    }

    /**
     * Validates and returns the queued indices. Call this once, after the last service, because services may share a
     * cluster.
     */
    List<QueuedIndex> finish(List<EvenkeelConfig.Service> services) {
        queues.forEach((entry, index) -> requireOneSource(entry, index, services));
        replicated.forEach((entry, index) -> requireOneSource(entry, index, services));
        return List.copyOf(queues.values());
    }

    /** See {@link Writes#keepDeleted}. */
    Map<ServiceId, Map<String, Duration>> keepDeleted() {
        return Map.copyOf(keepDeleted);
    }

    /** See {@link Writes#keepVersions}. */
    Map<ServiceId, Map<String, Boolean>> keepVersions() {
        return Map.copyOf(keepVersions);
    }

    /** Returns the direct indices of the service, and stores its queued indices for {@link #finish}. */
    List<DirectIndex> read(Section service, ServiceId id, ClusterId primary, ClusterId standby) {
        var entries = service.sections("indices");
        requireDataCheck(service, !entries.isEmpty(), standby);
        var direct = new ArrayList<DirectIndex>();
        for (var entry : entries) {
            String syncedBy = entry.text("syncedBy", "");
            switch (syncedBy) {
                case "queue" -> queues.put(entry, queuedIndex(entry, id, primary, standby));
                case "replication" -> direct.add(replicatedIndex(entry, direct, id, List.of(primary, standby)));
                case "external" -> direct.add(externalIndex(entry, direct));
                default -> {
                    entry.reportError("syncedBy",
                            "must be replication if Evenkeel copies it to the other cluster, queue if applications write through Kafka, or external if another program copies it"
                                    + (syncedBy.isEmpty() ? "" : "; was '" + syncedBy + "'"));
                    entry.acceptAllKeys();
                }
            }
        }
        return List.copyOf(direct);
    }

    /**
     * Requires either indices or an explicit {@code checkData: false}. An empty standby passes all other gates, so only
     * the user may decide to skip the data check.
     */
    private static void requireDataCheck(Section service, boolean hasIndices, ClusterId standby) {
        if (service.flag("checkData", true) != hasIndices) {
            service.reportError("checkData",
                    hasIndices
                            ? "must not be false, because the service has indices"
                            : "nothing checks that " + standby
                                    + " has the data. Add indices, such as [{name: orders, syncedBy: replication}]."
                                    + " To fail over even to an empty standby, set checkData: false");
        }
    }

    private void requireOneSource(Section entry, QueuedIndex index, List<EvenkeelConfig.Service> services) {
        var clusters = List.of(index.primary(), index.standby());
        services.stream()
                .filter(service -> clusters.stream().anyMatch(service::uses))
                .flatMap(service -> service.direct().stream())
                .filter(each -> each.covers(index.name()))
                .findFirst()
                .ifPresent(each -> entry.reportError("name", "must not match the direct index " + each.name()
                        + ", because a switch would block the writer; was '" + index.name() + "'"));
        index.copies()
                .stream()
                .map(QueuedCopy::id)
                .distinct()
                .filter(copy -> !copies.add(copy))
                .findFirst()
                .ifPresent(
                        copy -> entry.reportError("name", "must be listed once, but " + copy + " has a queue already"));
    }

    private static String directName(Section entry, List<DirectIndex> earlier, boolean isReplicated) {
        String name = entry.text("name");
        var pattern = IndexPattern.parse(name);
        if (!Stream.concat(Stream.of(pattern.inclusion()), pattern.exclusions().stream())
                .allMatch(part -> part.matches("(?![.]+$)[a-z0-9.][a-z0-9._*-]*"))) {
            entry.reportError("name",
                    "must be a name or a pattern, such as orders, logs-* or, with an exclusion, 'shop-*,-shop-tmp-*'. Give each its own entry; was '"
                            + name + "'");
        } else if (!pattern.exclusions().isEmpty() && !(isReplicated && pattern.inclusion().contains("*"))) {
            entry.reportError("name", "may have exclusions only after a pattern with syncedBy: replication, as in"
                    + " 'shop-*,-shop-tmp-*'; was '" + name + "'");
        } else if (isReplicated && name.startsWith(BackingIndex.PREFIX)) {
            entry.reportError("name", "must name a data stream, not its generations; was '" + name + "'");
        } else if (earlier.stream().anyMatch(each -> each.name().equals(name))) {
            entry.reportError("name", "must be listed once, but an earlier entry has " + name);
        }
        return name;
    }

    private DirectIndex replicatedIndex(Section entry, List<DirectIndex> earlier, ServiceId service,
            List<ClusterId> clusters) {
        var index = new DirectIndex(
                directName(entry, earlier, true), null, entry.duration("maxLag", DecisionPolicy.MAX_LAG,
                        ReplicationReading.INTERVAL.multipliedBy(3), Duration.ofDays(1)),
                entry.flag("aliasesOnly", false), appends(entry) ? Boolean.TRUE : null);
        earlier.stream()
                .filter(each -> each.isReplicated() && each.onlyAppends() != index.onlyAppends()
                        && each.covers(index.pattern().inclusion()))
                .findFirst()
                .ifPresent(each -> entry.reportError("name", "must come before the entry " + each.name()
                        + ", whose mode would otherwise apply to it; was '" + index.name() + "'"));
        earlier.stream()
                .filter(each -> each.aliasesOnly() && !index.aliasesOnly() && each.covers(index.pattern().inclusion()))
                .findFirst()
                .ifPresent(each -> entry.reportError("name", "must come before the entry " + each.name()
                        + ", whose aliasesOnly would otherwise apply to it; was '" + index.name() + "'"));
        if (entry.has("keepDeleted")) {
            keepDeleted.computeIfAbsent(service, _ -> new HashMap<>())
                    .put(index.pattern().inclusion(), entry.duration("keepDeleted", RetentionRules.LONGEST_RETENTION,
                            RetentionRules.SHORTEST_RETENTION, RetentionRules.LONGEST_RETENTION));
        }
        if (entry.has("keepVersions")) {
            keepVersions.computeIfAbsent(service, _ -> new HashMap<>())
                    .put(index.pattern().inclusion(), entry.flag("keepVersions", false));
        }
        replicated.put(entry, new Replicated(index, service, clusters));
        return index;
    }

    /**
     * Rejects a replicated entry of {@code indices} that overlaps with an external entry, or with an entry of another
     * service in the same cluster. Otherwise, two programs would write to the same index, or two services could
     * replicate it in opposite directions.
     */
    private static void requireOneSource(Section entry, Replicated own, List<EvenkeelConfig.Service> services) {
        services.stream()
                .filter(service -> own.clusters().stream().anyMatch(service::uses))
                .flatMap(service -> service.direct()
                        .stream()
                        .filter(each -> !each.isReplicated() || !service.id().equals(own.service())))
                .filter(each -> each.covers(own.index().pattern().inclusion())
                        || own.index().covers(each.pattern().inclusion()))
                .findFirst()
                .ifPresent(each -> entry.reportError("name",
                        "must not overlap with the entry " + each.name()
                                + ", which is synced in another way or belongs to another service; was '"
                                + own.index().name() + "'"));
    }

    private static DirectIndex externalIndex(Section entry, List<DirectIndex> earlier) {
        String name = directName(entry, earlier, false);
        return new DirectIndex(name, entry.text("timeField"), maxLag(entry));
    }

    private QueuedIndex queuedIndex(Section entry, ServiceId service, ClusterId primary, ClusterId standby) {
        if (hasEmbeddedBroker) {
            entry.reportError("syncedBy",
                    "must not be queue without your own Kafka. Applications cannot reach the embedded"
                            + " broker, and its one disk would have the only copy of their writes. Use syncedBy: replication,"
                            + " or add kafka and schemaRegistry beside a standalone section");
        }
        String name = entry.text("name");
        if (!QueuedIndex.NAME.matcher(name).matches()) {
            entry.reportError("name",
                    "must be one index or alias: at most 100 lower-case letters, digits, '.', '_' and '-', was '" + name
                            + "'");
        }
        int partitions = entry.integer("partitions", Topics.SPREAD, 1, 1_000);
        var retention = entry.duration("retention", Duration.ofDays(7), Duration.ofHours(1), MAX_RETENTION);
        int epoch = entry.integer("epoch", 1, 0, MAX_EPOCH);
        var mode = appends(entry) ? QueuedIndex.Mode.APPEND : QueuedIndex.Mode.UPSERT;
        return new QueuedIndex(service, name, topics.writes(service, name, partitions, retention), epoch, primary,
                standby, maxLag(entry), mode);
    }

    private static boolean appends(Section entry) {
        return entry.choice("mode", "upsert", "upsert", "append").equals("append");
    }

    private static Duration maxLag(Section entry) {
        return entry.duration("maxLag", DecisionPolicy.MAX_LAG, Duration.ofSeconds(1), Duration.ofDays(1));
    }
}
