package io.evenkeel.probe.facts;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.Roles;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.probe.http.ClusterIdentity;
import io.evenkeel.probe.http.Watermark;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.StreamSupport;

/** Reads how much space each data node has left before it reaches the high {@link Watermark}. */
final class DiskFacts {

    private DiskFacts() {}

    /**
     * Builds the request path.
     *
     * @param timeout the request timeout. After half of it, the queried node responds without the nodes that hang
     */
    static String path(Duration timeout) {
        return "/_nodes/stats/fs?filter_path=nodes.*.name,nodes.*.roles,nodes.*.fs.data&timeout="
                + Math.max(1, timeout.toMillis() / 2) + "ms";
    }

    static SortedMap<String, NodeDisk> of(JsonNode response, ClusterIdentity cluster, boolean hasHeadroom) {
        var disks = new TreeMap<String, NodeDisk>();
        for (var entry : response.path("nodes").properties()) {
            var node = entry.getValue();
            if (holdsData(node.path("roles"))) {
                long used = 0;
                long room = 0;
                for (var path : node.path("fs").path("data")) {
                    long total = path.path("total_in_bytes").asLong();
                    long available = path.path("available_in_bytes").asLong();
                    used += Math.max(0, total - available);
                    room += Math.max(0, available - Watermark.HIGH.freeBytes(path, hasHeadroom));
                }
                disks.put(cluster.nodeName(entry.getKey(), node.path("name").asText()), new NodeDisk(used, room));
            }
        }
        return disks;
    }

    private static boolean holdsData(JsonNode roles) {
        return Roles.holdData(StreamSupport.stream(roles.spliterator(), false).map(JsonNode::asText).toList());
    }
}
