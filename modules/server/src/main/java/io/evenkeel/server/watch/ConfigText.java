package io.evenkeel.server.watch;

import com.fasterxml.jackson.databind.node.TextNode;
import io.evenkeel.server.watch.NamedCluster.Auth;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Generates configuration files for {@code watch}. They refer to secrets by location, and never contain one. */
public final class ConfigText {

    /**
     * The index pattern that probes search if the cluster has no canary index. Searching a pattern that matches no
     * index is not an error, so the nodes are still probed, and the cluster is not DEGRADED.
     */
    private static final String NO_INDEX = NamedCluster.CANARY + "*";
    private static final List<String> EXAMPLE_ZONES = List.of("us-east-1a", "us-east-1b", "us-east-1c");

    private ConfigText() {}

    static String forOneRequest(NamedCluster cluster) {
        return "clusters:\n" + cluster(cluster, false);
    }

    /** Returns a standalone configuration with short intervals, because the user is waiting for the result. */
    static String forWatch(List<NamedCluster> clusters, Path directory) {
        String items = clusters.stream()
                .map(cluster -> cluster(cluster, false) + """
                        canaryIndex: %s
                        probe: {interval: 4s, timeout: 3s}
                        health: {successThreshold: 1, minimumHealthy: 0s, startupGrace: 0s}
                        """.formatted(quoted(Objects.requireNonNullElse(cluster.index(), NO_INDEX))).indent(4))
                .collect(Collectors.joining());
        return """
                standalone: {directory: %s}
                decision: {approval: []}
                metrics: {enabled: false}
                clusters:
                %s%s""".formatted(quoted(directory), items, service(clusters));
    }

    /**
     * Returns a configuration template for a distributed installation.
     *
     * @param findings in the same order as the clusters
     */
    public static String forInstallation(List<NamedCluster> clusters, List<Findings> findings) {
        var text = new StringBuilder("""
                # Written by evenkeel watch. Fill in each line that says CHANGE, then run: evenkeel config check
                # This is a dry run: Evenkeel records what it would do, and changes nothing.
                kafka: {bootstrapServers: "kafka-1:9092,kafka-2:9092,kafka-3:9092"}  # CHANGE
                schemaRegistry: {url: "http://registry:8081", autoRegister: true}    # CHANGE
                vantages:  # Start one agent for each.
                """);
        text.append(vantages(findings.getFirst())).append("clusters:\n");
        for (int i = 0; i < clusters.size(); i++) {
            text.append(cluster(clusters.get(i), true)).append(details(clusters.get(i), findings.get(i)).indent(4));
        }
        return text.append(service(clusters)).append("actions: {home: /var/lib/evenkeel}\n").toString();
    }

    private static String vantages(Findings primary) {
        var zones = primary.nodes()
                .stream()
                .map(Findings.Node::zone)
                .filter(zone -> zone.matches("[\\w.-]+"))
                .distinct()
                .sorted()
                .limit(EXAMPLE_ZONES.size())
                .toList();
        boolean enough = zones.size() == EXAMPLE_ZONES.size();
        return (enough ? zones : EXAMPLE_ZONES).stream()
                .map(zone -> "  - {name: %1$s, zone: %1$s}%2$s\n".formatted(zone, enough ? "" : "  # CHANGE"))
                .collect(Collectors.joining());
    }

    /**
     * Returns the YAML list entry that configures one cluster.
     *
     * @param installed true for a permanent installation, whose processes read the password from a file and not from
     *     the environment
     */
    private static String cluster(NamedCluster cluster, boolean installed) {
        var lines = new ArrayList<>(List.of("id: " + cluster.id(),
                cluster.endpointOnly()
                        ? "endpoint: " + quoted(cluster.url())
                        : "seeds: [" + quoted(cluster.url()) + "]"));
        cluster.ca().ifPresent(file -> lines.add("caCertificate: " + quoted(file.toAbsolutePath())));
        lines.addAll(switch (cluster.auth()) {
            case Auth.None _ -> List.of();
            case Auth.SigV4(var region) -> List.of("sigv4: {region: " + quoted(region) + "}");
            case Auth.ApiKey(var file) -> List.of("apiKey: {file: " + quoted(file) + "}");
            case Auth.Password(var user, var variable) -> List.of("user: " + quoted(user),
                    installed
                            ? "password: {file: /etc/evenkeel/" + cluster.id()
                                    + "-password}  # CHANGE: create this file"
                            : "password: {env: " + variable + "}");
        });
        return "  - " + String.join("\n    ", lines) + "\n";
    }

    private static String details(NamedCluster cluster, Findings findings) {
        String index = cluster.index();
        var lines = new ArrayList<>(List.of("clusterName: " + quoted(cluster.learnedName()),
                index == null
                        ? "canaryIndex: " + NamedCluster.CANARY + "  # CHANGE: create it with 'evenkeel prepare'"
                        : "canaryIndex: " + quoted(index)));
        if (!cluster.endpointOnly()) {
            lines.add("autoScalingGroups: []  # CHANGE: without them, no node is replaced");
        }
        var masters = findings.nodes().stream().filter(node -> node.masterEligible() && node.url() != null).toList();
        if (!masters.isEmpty()) {
            lines.add("nodes:  # The masters, so that Evenkeel knows from the start how many there should be.");
            masters.forEach(node -> lines.add("  - {name: " + quoted(node.name()) + ", url: "
                    + quoted(Objects.requireNonNull(node.url())) + "}"));
        }
        return String.join("\n", lines);
    }

    private static String service(List<NamedCluster> clusters) {
        return clusters.size() == 1 ? "" : """
                services:
                  - name: shop
                    primary: primary
                    standby: standby
                    checkData: false  # CHANGE: replace it with indices, see docs/operate/standby.md
                    # CHANGE: docs/operate/aws.md helps you to choose the strategy
                    dns: {strategy: health-check, healthCheckId: ID, hostedZoneId: ID, recordName: NAME}
                """;
    }

    /** Quotes the value as a JSON string, which is also valid YAML. */
    private static String quoted(Object value) {
        return TextNode.valueOf(value.toString()).toString();
    }
}
