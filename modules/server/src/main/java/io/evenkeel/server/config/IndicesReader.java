package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.ExternalIndex;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads {@code indices} of one service after the other. */
final class IndicesReader {

    /** Fits into a version, and is above versions that are nanoseconds since 1970. */
    private static final int MAX_EPOCH = 8_000_000;
    /** Checkpoints are kept for 30 days, and must outlast the writes. */
    private static final Duration MAX_RETENTION = Duration.ofDays(28);

    private final Topics topics;
    private final Map<Section, QueuedIndex> queues = new LinkedHashMap<>();
    private final Set<String> copies = new HashSet<>();

    IndicesReader(Topics topics) {
        this.topics = topics;
    }

    /**
     * Checks and returns the queued indices. Call it once, after the last service, because services may share a
     * cluster.
     */
    List<QueuedIndex> finish(List<EvenkeelConfig.Service> services) {
        queues.forEach((entry, index) -> requireOneSource(entry, index, services));
        return List.copyOf(queues.values());
    }

    /** Returns the external indices of the service, and keeps its queued ones. */
    List<ExternalIndex> read(Section service, ServiceId id, ClusterId primary, ClusterId standby) {
        var entries = service.sections("indices");
        requireDataCheck(service, !entries.isEmpty(), standby);
        var external = new ArrayList<ExternalIndex>();
        for (var entry : entries) {
            String filledBy = entry.text("filledBy", "");
            switch (filledBy) {
                case "queue" -> queues.put(entry, queuedIndex(entry, id, primary, standby));
                case "external" -> external.add(externalIndex(entry, external));
                default -> {
                    entry.complain("filledBy",
                            "must be queue if applications write through Kafka, or external if another program fills the other cluster"
                                    + (filledBy.isEmpty() ? "" : "; was '" + filledBy + "'"));
                    entry.acceptAllKeys();
                }
            }
        }
        return List.copyOf(external);
    }

    /** An empty standby passes all other gates. So only the user may decide that nothing checks its data. */
    private static void requireDataCheck(Section service, boolean hasIndices, ClusterId standby) {
        if (service.flag("checkData", true) != hasIndices) {
            service.complain("checkData", hasIndices
                    ? "must not be false, because the service has indices"
                    : "nothing checks that " + standby
                            + " has the data. Add indices, such as [{name: orders, filledBy: external, timeField: updated_at}]."
                            + " To fail over even to an empty standby, set checkData: false");
        }
    }

    private void requireOneSource(Section entry, QueuedIndex index, List<EvenkeelConfig.Service> services) {
        var clusters = List.of(index.primary(), index.standby());
        services.stream()
                .filter(service -> clusters.contains(service.primary()) || clusters.contains(service.standby()))
                .flatMap(service -> service.external().stream())
                .filter(each -> each.covers(index.name()))
                .findFirst()
                .ifPresent(each -> entry.complain("name", "must not match the external index " + each.name()
                        + ", because a switch would block the writer; was '" + index.name() + "'"));
        index.copies()
                .stream()
                .map(IndexCopy::id)
                .distinct()
                .filter(copy -> !copies.add(copy))
                .findFirst()
                .ifPresent(copy -> entry.complain("name", "must be listed once, but " + copy + " has a queue already"));
    }

    private static ExternalIndex externalIndex(Section entry, List<ExternalIndex> earlier) {
        String name = entry.text("name");
        if (!name.matches("(?![.]+$)[a-z0-9.][a-z0-9._*-]*")) {
            entry.complain("name", "must be a name or a pattern, such as orders or logs-*, was '" + name + "'");
        } else if (earlier.stream().anyMatch(each -> each.name().equals(name))) {
            entry.complain("name", "must be listed once, but an earlier entry has " + name);
        }
        String timeField = entry.text("timeField");
        if (timeField.isBlank()) {
            entry.complain("timeField", "must name a date field, such as updated_at, but is empty");
        }
        return new ExternalIndex(name, timeField, maxLag(entry));
    }

    private QueuedIndex queuedIndex(Section entry, ServiceId service, ClusterId primary, ClusterId standby) {
        String name = entry.text("name");
        if (!QueuedIndex.NAME.matcher(name).matches()) {
            entry.complain("name",
                    "must be one index or alias: at most 100 lower-case letters, digits, '.', '_' and '-', was '" + name
                            + "'");
        }
        int partitions = entry.integer("partitions", Topics.SPREAD, 1, 1_000);
        var retention = entry.duration("retention", Duration.ofDays(7), Duration.ofHours(1), MAX_RETENTION);
        int epoch = entry.integer("epoch", 1, 0, MAX_EPOCH);
        var mode = entry.choice("mode", "upsert", "upsert", "append").equals("append")
                ? QueuedIndex.Mode.APPEND
                : QueuedIndex.Mode.UPSERT;
        var topic = entry.optionalText("topic");
        var groups = groups(entry.section("groups"), primary, standby);
        if (topic.isPresent() && groups.size() < 2) {
            entry.complain("topic", "needs groups for both clusters, because the writer reads only its own topics");
        }
        if (mode == QueuedIndex.Mode.APPEND && !groups.isEmpty()) {
            entry.complain("mode",
                    "must not be append with groups, because another consumer chooses other ids. Use filledBy: external");
        }
        var own = topics.writes(service, name, partitions, retention);
        return new QueuedIndex(service, name,
                new TopicSpec<>(topic.orElse(own.name()), byte[].class, partitions, own.configs()), epoch, primary,
                standby, maxLag(entry), groups, mode);
    }

    private static Duration maxLag(Section entry) {
        return entry.duration("maxLag", DecisionPolicy.MAX_LAG, Duration.ofSeconds(1), Duration.ofDays(1));
    }

    private static Map<ClusterId, String> groups(Section section, ClusterId primary, ClusterId standby) {
        var groups = new HashMap<ClusterId, String>();
        for (var cluster : List.of(primary, standby)) {
            section.optionalText(cluster.value()).ifPresent(group -> groups.put(cluster, group));
        }
        if (Set.copyOf(groups.values()).size() < groups.size()) {
            section.complain(standby.value(), "must not be the group of the other cluster");
        }
        return Map.copyOf(groups);
    }
}
