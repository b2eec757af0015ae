package io.evenkeel.server.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.server.access.ClusterNeeds;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the indices of each active cluster that no service lists under {@code indices}. They could be missing from the
 * passive cluster unnoticed, because a search for a pattern that matches no index still succeeds.
 */
record CoverageChecks(EvenkeelConfig config) {

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final int NAMED = 50;
    private static final String OWN_PREFIX = "evenkeel-";
    /**
     * The REST path that lists all indices. It reads the cluster state, which the agents' user may read.
     * {@code _resolve/index} would hide the indices that this user may not search.
     */
    private static final String METADATA = "/_cluster/state/metadata?local=true&filter_path=metadata.cluster_uuid,"
            + "metadata.indices.*.state,metadata.indices.*.aliases,metadata.indices.*.system,"
            + "metadata.indices.*.settings.index.hidden,metadata.data_stream";

    /** An index or a data stream that applications can search. */
    private record Searchable(String name, List<String> aliases) {}

    /** Warns about each protection that the configuration of a service disables. */
    List<Finding> gaps() {
        var findings = new ArrayList<>(List.of(Finding.OK));
        for (var service : config.policies().decision().services()) {
            FailoverCheck.Gap.of(service, service.standby())
                    .forEach(gap -> findings
                            .add(Finding.warning(service.id() + " is not fully protected: " + gap.text(), gap.fix())));
        }
        return findings;
    }

    List<Finding> beforeStart() {
        return check(Service::primary);
    }

    List<Finding> whileRunning(KafkaAccess kafka) {
        try (var session = kafka.openSession()) {
            return check(service -> session.fleet()
                    .service(service.id())
                    .map(ServiceStatus::active)
                    .orElse(service.primary()));
        }
    }

    List<Finding> check(Function<Service, ClusterId> activeOf) {
        var active = config.services().stream().map(activeOf).toList();
        return config.clusters()
                .stream()
                .filter(cluster -> active.contains(cluster.id()))
                .flatMap(cluster -> check(cluster).stream())
                .toList();
    }

    private List<Finding> check(Cluster cluster) {
        try (var http = new ProbeHttp(cluster.credentials(cluster.auth()), 1)) {
            var answer = http.get(cluster.urls().getFirst().toString(), METADATA, TIMEOUT);
            var metadata = answer instanceof ProbeResponse.Response(var status, var body) && status == 200
                    ? Json.tree(body).get("metadata")
                    : null;
            return metadata == null
                    ? notListed(cluster, Elasticsearch.problem(answer))
                    : Stream.concat(findUncovered(cluster, metadata), findOutsideRoles(cluster, metadata)).toList();
        } catch (IllegalArgumentException | IllegalStateException unusable) {
            return notListed(cluster, String.valueOf(unusable.getMessage()));
        }
    }

    private static List<Finding> notListed(Cluster cluster, String problem) {
        return List.of(Finding.unknown("the indices of " + cluster.id() + " cannot be listed: " + problem));
    }

    private Stream<Finding> findOutsideRoles(Cluster cluster, JsonNode metadata) {
        var needs = new ClusterNeeds(config, cluster);
        var replicated = config.directIn(cluster.id()).stream().filter(DirectIndex::isReplicated).toList();
        return indices(metadata).filter(_ -> !cluster.auth().equals(RequestCredentials.NONE))
                .filter(index -> !needs.allowsReplicationOf(index.name()) && replicated.stream()
                        .anyMatch(entry -> entry.pattern().selects(index.name(), index.aliases())))
                .map(index -> Finding.warning(cluster.id() + ": " + index.name()
                        + " is listed only by its alias, so the roles of 'prepare' do not allow its replication",
                        "add a pattern that matches it to the indices of the service. Then: " + AccessChecks.PREPARE));
    }

    private Stream<Finding> findUncovered(Cluster cluster, JsonNode metadata) {
        var uncovered = Stream.concat(indices(metadata), dataStreams(metadata.path("data_stream")))
                .filter(each -> !each.name().startsWith(".") && !each.name().startsWith(OWN_PREFIX))
                .filter(each -> !isCovered(cluster, each))
                .map(Searchable::name)
                .sorted()
                .toList();
        var excluded = uncovered.stream()
                .filter(name -> config.directIn(cluster.id())
                        .stream()
                        .anyMatch(entry -> entry.pattern().excludes(name)))
                .toList();
        var unlisted = uncovered.stream().filter(name -> !excluded.contains(name)).toList();
        var ofUnlisted = Finding.warning(
                cluster.id() + " has indices that no check covers: " + Finding.list(unlisted, NAMED)
                        + ". If the other cluster lacks them, a"
                        + " search of a pattern gets 200 with no hits there, in a fallback and after a failover",
                "if applications search them, copy them to the other cluster and add them to the indices of the service");
        var ofExcluded = Finding.warning(
                cluster.id() + " has indices that are unprotected, because a pattern excludes them: "
                        + Finding.list(excluded, NAMED) + ". After a failover, they are missing or outdated",
                "if applications need them, remove the exclusion from the indices of the service");
        return Stream.concat(Stream.of(ofUnlisted.when(!unlisted.isEmpty())),
                Stream.of(ofExcluded).filter(_ -> !excluded.isEmpty()));
    }

    /** Returns the open, visible indices. The backing indices of a data stream are hidden, so they are not included. */
    private static Stream<Searchable> indices(JsonNode metadata) {
        return metadata.path("indices")
                .propertyStream()
                .filter(index -> index.getValue().path("state").asText().equals("open"))
                .filter(index -> !index.getValue().path("system").asBoolean()
                        && !index.getValue().at("/settings/index/hidden").asBoolean())
                .map(index -> new Searchable(index.getKey(), texts(index.getValue().path("aliases"))));
    }

    private static Stream<Searchable> dataStreams(JsonNode streams) {
        return streams.path("data_stream")
                .propertyStream()
                .filter(stream -> !stream.getValue().path("system").asBoolean()
                        && !stream.getValue().path("hidden").asBoolean())
                .map(stream -> new Searchable(stream.getKey(),
                        streams.path("data_stream_aliases")
                                .propertyStream()
                                .filter(alias -> texts(alias.getValue().path("data_streams")).contains(stream.getKey()))
                                .map(Map.Entry::getKey)
                                .toList()));
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    /** Returns whether any service covers the index. Services may share a cluster, and each checks its own indices. */
    private boolean isCovered(Cluster cluster, Searchable index) {
        var names = Stream.concat(Stream.of(index.name()), index.aliases().stream()).toList();
        return names.contains(cluster.canaryIndex())
                || config.directIn(cluster.id())
                        .stream()
                        .anyMatch(each -> each.pattern().selects(index.name(), index.aliases()))
                || config.copiesIn(cluster.id()).stream().anyMatch(copy -> names.contains(copy.index().name()));
    }
}
