package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code writer} section. */
final class WritesReader {

    private static final int METRICS_PORT = 9466;

    private WritesReader() {}

    static Writes read(Section section, List<QueuedIndex> indices, Map<ServiceId, Map<String, Duration>> keepDeleted,
            Map<ServiceId, Map<String, Boolean>> keepVersions, List<Cluster> clusters, DefaultUsers users) {
        var targets = new HashMap<ClusterId, Writes.Target>();
        clusters.forEach(cluster -> targets.put(cluster.id(),
                target(section.section("clusters").section(cluster.id().value()), cluster, users)));
        int batchSize = section.integer("batchSize", ClusterAccess.DEFAULT_BATCH_SIZE, 1, ClusterAccess.MAX_BATCH_SIZE);
        var pace = new Pace(section.integer("parallel", Pace.DEFAULT.parallel(), 1, Pace.MAX_PARALLEL),
                section.duration("pollInterval", Pace.DEFAULT.pollInterval(), Pace.SHORTEST_POLL, Pace.LONGEST_POLL));
        return new Writes(indices, keepDeleted, keepVersions, Map.copyOf(targets), batchSize, pace,
                ConfigReader.metrics(section.section("metrics"), METRICS_PORT));
    }

    private static Writes.Target target(Section section, Cluster cluster, DefaultUsers users) {
        var urls = ConfigReader.urls(section, "urls");
        if (urls.stream().map(url -> url.getPath().replaceFirst("/+$", "")).distinct().count() > 1) {
            section.reportError("urls", "must all have the same path, was " + urls);
        }
        ConfigReader.requireOneScheme(section, "urls", urls);
        if (urls.isEmpty()) {
            urls = cluster.urls();
        }
        var auth = users.read(section, urls.size() == 1, cluster.id(), "writer");
        var manage = users.read(section.section("manage"), urls.size() == 1, cluster.id(), "manage");
        return new Writes.Target(urls, auth, section.has("manage") || users.directory().isPresent() ? manage : auth,
                cluster.caCertificate(), cluster.clientCertificate(),
                section.has("compress") ? section.flag("compress", true) : null);
    }
}
