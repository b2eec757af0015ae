package io.evenkeel.testkit.elasticsearch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings of a node in the lab.
 *
 * @param name node.name; unique in the lab, it also names the node's directory
 * @param clusterName cluster.name
 * @param host an address of the loopback interface, 127.x.y.z; each node has its own
 * @param httpPort may be the same for all nodes, since their addresses differ
 * @param transportPort likewise
 * @param roles node.roles, at least one: master, data, ingest
 * @param zone node.attr.zone, the attribute that shard allocation spreads over
 * @param attributes more node attributes, without "node.attr."; may be empty
 * @param seedHosts addresses with transport port of the masters to ask for the cluster
 * @param initialMasterNodes names of the masters that form the cluster for the first time; empty on every other node
 * @param heapMb maximum heap in MiB, at least 128
 * @param extraSettings settings by full name, which override the lab's; an unknown one keeps the server from starting
 * @param isOptimized whether the JVM uses its optimizing compiler, as in production. Without it, a node starts faster
 */
public record ElasticsearchNodeSpec(String name, String clusterName, String host, int httpPort, int transportPort,
        List<String> roles, String zone, Map<String, String> attributes, List<String> seedHosts,
        List<String> initialMasterNodes, int heapMb, Map<String, String> extraSettings, boolean isOptimized) {

    /** Enough for a lab's node; measured: 210 MB resident for the server after its start. */
    public static final int DEFAULT_HEAP_MB = 256;

    public ElasticsearchNodeSpec {
        if (!name.matches("[A-Za-z0-9._-]+")) {
            throw new IllegalArgumentException("name must be letters, digits, dots, dashes, was " + name);
        }
        if (!host.startsWith("127.")) {
            throw new IllegalArgumentException("host must be a loopback address 127.x.y.z, was " + host);
        }
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("roles of " + name + " must not be empty");
        }
        if (heapMb < 128) {
            throw new IllegalArgumentException("heapMb must be >= 128, was " + heapMb);
        }
        roles = List.copyOf(roles);
        attributes = Map.copyOf(attributes);
        seedHosts = List.copyOf(seedHosts);
        initialMasterNodes = List.copyOf(initialMasterNodes);
        extraSettings = Map.copyOf(extraSettings);
    }

    /** A node that starts fast. */
    public ElasticsearchNodeSpec(String name, String clusterName, String host, int httpPort, int transportPort,
            List<String> roles, String zone, Map<String, String> attributes, List<String> seedHosts,
            List<String> initialMasterNodes, int heapMb, Map<String, String> extraSettings) {
        this(name, clusterName, host, httpPort, transportPort, roles, zone, attributes, seedHosts, initialMasterNodes,
                heapMb, extraSettings, false);
    }

    /** A cluster with a single node that has every role. */
    public static ElasticsearchNodeSpec alone(String name, String clusterName, String host, int httpPort,
            int transportPort, String zone) {
        return new ElasticsearchNodeSpec(name, clusterName, host, httpPort, transportPort,
                List.of("master", "data", "ingest"), zone, Map.of(), List.of(host + ":" + transportPort), List.of(name),
                DEFAULT_HEAP_MB, Map.of());
    }

    public ElasticsearchNodeSpec withHeap(int megabytes) {
        return new ElasticsearchNodeSpec(name, clusterName, host, httpPort, transportPort, roles, zone, attributes,
                seedHosts, initialMasterNodes, megabytes, extraSettings, isOptimized);
    }

    /** For a busy host, on which a node needs more time to respond to the others. */
    public ElasticsearchNodeSpec patient() {
        return withDefaults(LabSettings.PATIENT);
    }

    /** Adds the settings that this node does not have yet. */
    public ElasticsearchNodeSpec withDefaults(Map<String, String> defaults) {
        var settings = new HashMap<>(defaults);
        settings.putAll(extraSettings);
        return new ElasticsearchNodeSpec(name, clusterName, host, httpPort, transportPort, roles, zone, attributes,
                seedHosts, initialMasterNodes, heapMb, settings, isOptimized);
    }

    /** For a benchmark that measures the node itself. */
    public ElasticsearchNodeSpec optimized() {
        return new ElasticsearchNodeSpec(name, clusterName, host, httpPort, transportPort, roles, zone, attributes,
                seedHosts, initialMasterNodes, heapMb, extraSettings, true);
    }
}
