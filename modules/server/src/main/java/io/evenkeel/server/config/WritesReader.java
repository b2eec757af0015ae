package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.CatchUp;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the section {@code writer}. */
record WritesReader(Topics topics, List<Cluster> clusters, List<Service> services) {

    private static final int METRICS_PORT = 9466;
    /** Fits into a version, and is above versions that are nanoseconds since 1970. */
    private static final int MAX_EPOCH = 8_000_000;
    /** Checkpoints are kept for 30 days, and must outlast the writes. */
    private static final Duration MAX_RETENTION = Duration.ofDays(28);

    Writes read(Section section) {
        var indices = section.sections("indices").stream().flatMap(index -> index(index).stream()).toList();
        var seen = new HashSet<String>();
        indices.stream()
                .flatMap(index -> index.copies().stream())
                .map(IndexCopy::id)
                .filter(id -> !seen.add(id))
                .findFirst()
                .ifPresent(id -> section.complain("indices",
                        "must list each index of a cluster once, but lists " + id + " twice"));
        var targets = new HashMap<ClusterId, Writes.Target>();
        clusters.forEach(cluster -> targets.put(cluster.id(),
                target(section.section("clusters").section(cluster.id().value()), cluster)));
        return new Writes(indices, Map.copyOf(targets), ConfigReader.metrics(section.section("metrics"), METRICS_PORT));
    }

    private Optional<QueuedIndex> index(Section section) {
        String name = section.text("name");
        if (!QueuedIndex.NAME.matcher(name).matches()) {
            section.complain("name",
                    "must be one index or alias: at most 100 lower-case letters, digits, '.', '_' and '-', was '" + name
                            + "'");
        }
        int partitions = section.integer("partitions", Topics.SPREAD, 1, 1_000);
        var retention = section.duration("retention", Duration.ofDays(7), Duration.ofHours(1), MAX_RETENTION);
        int epoch = section.integer("epoch", 1, 0, MAX_EPOCH);
        var mode = section.choice("mode", "upsert", "upsert", "append").equals("append")
                ? QueuedIndex.Mode.APPEND
                : QueuedIndex.Mode.UPSERT;
        String wanted = section.text("service");
        var found = services.stream().filter(service -> service.id().value().equals(wanted)).findFirst();
        if (found.isEmpty()) {
            section.complain("service", "must be the name of a service in this file, was '" + wanted + "'");
        }
        if (found.flatMap(Service::catchUp).filter(direct -> direct.covers(name)).isPresent()) {
            section.complain("name", "must not match catchUp.indices of " + wanted
                    + ", because a switch would block the writer; was '" + name + "'");
        }
        var maxLag = section.duration("maxLag", CatchUp.MAX_LAG, Duration.ofSeconds(1), Duration.ofDays(1));
        var topic = section.optionalText("topic");
        var groups = groups(section.section("groups"), found);
        if (topic.isPresent() && groups.size() < 2) {
            section.complain("topic", "needs groups for both clusters, because the writer reads only its own topics");
        }
        if (mode == QueuedIndex.Mode.APPEND && !groups.isEmpty()) {
            section.complain("mode",
                    "must not be append with groups, because another consumer chooses other ids. Use catchUp");
        }
        return found.map(service -> {
            var own = topics.writes(service.id(), name, partitions, retention);
            return new QueuedIndex(service.id(), name,
                    new TopicSpec<>(topic.orElse(own.name()), byte[].class, partitions, own.configs()), epoch,
                    service.primary(), service.standby(), maxLag, groups, mode);
        });
    }

    private static Map<ClusterId, String> groups(Section section, Optional<Service> service) {
        var groups = new HashMap<ClusterId, String>();
        service.ifPresentOrElse(known -> Stream.of(known.primary(), known.standby())
                .forEach(cluster -> section.optionalText(cluster.value())
                        .ifPresent(group -> groups.put(cluster, group))),
                section::acceptAllKeys);
        if (Set.copyOf(groups.values()).size() < groups.size()) {
            section.complain(service.orElseThrow().standby().value(), "must not be the group of the other cluster");
        }
        return Map.copyOf(groups);
    }

    private static Writes.Target target(Section section, Cluster cluster) {
        var urls = ConfigReader.urls(section, "urls");
        if (urls.isEmpty()) {
            urls = cluster.urls();
        }
        var login = ClusterLogin.read(section, urls.size() == 1);
        return new Writes.Target(urls, login,
                section.has("manage") ? ClusterLogin.read(section.section("manage"), urls.size() == 1) : login,
                cluster.caCertificate(), cluster.clientCertificate());
    }
}
