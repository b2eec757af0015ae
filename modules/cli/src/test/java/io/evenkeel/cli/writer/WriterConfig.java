package io.evenkeel.cli.writer;

import static io.evenkeel.writer.testing.TwoClusters.PRIMARY;

import io.evenkeel.writer.testing.TestIndex;
import io.evenkeel.writer.testing.TwoClusters;
import java.util.stream.Collectors;

/** The configuration file for a {@link TestIndex}. */
final class WriterConfig {

    private WriterConfig() {}

    static String of(TestIndex index, TwoClusters clusters, String registry, int metricsPort) {
        String groups = index.groups.entrySet()
                .stream()
                .map(group -> group.getKey() + ": " + group.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
        return """
                kafka: {bootstrapServers: "%s", topicPrefix: %s, replicationFactor: 1}
                schemaRegistry: {url: "%s", autoRegister: true}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["%s"], %s}, {id: standby, seeds: ["%s"], %s}]
                services: [{name: search, primary: primary, standby: standby, dns: {strategy: health-check, healthCheckId: none, checkRecords: false}}]
                writer:
                  indices: [{service: search, name: %s, partitions: %d, epoch: %d, groups: %s}]
                  clusters: {primary: {%s}, standby: {%s}}
                  metrics: {port: %d}
                """
                .formatted(index.kafka.bootstrapServers(), index.topics.prefix(), registry, clusters.url(PRIMARY),
                        clusters.access(), index.standbyUrl, clusters.access(), index.name, TestIndex.PARTITIONS,
                        index.epoch, groups, clusters.login(), clusters.login(), metricsPort);
    }
}
