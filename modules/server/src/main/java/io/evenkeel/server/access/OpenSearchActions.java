package io.evenkeel.server.access;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;

/** Translates Elasticsearch privileges into the actions that OpenSearch roles list. */
final class OpenSearchActions {

    private static final String MONITOR = "cluster:monitor/* indices:admin/template/get "
            + "indices:admin/index_template/get cluster:admin/component_template/get "
            + "cluster:admin/opensearch/ml/models/get";
    private static final String TEMPLATES =
            "indices:admin/template/* indices:admin/index_template/* cluster:admin/component_template/*";
    private static final String SNAPSHOTS =
            "cluster:admin/snapshot/get cluster:admin/snapshot/status* cluster:admin/repository/get";
    private static final String POLICIES =
            "cluster:admin/opendistro/ism/managedindex/explain cluster:admin/opendistro/ism/policy/get";
    private static final String PIPELINES = "cluster:admin/ingest/pipeline/* cluster:admin/search/pipeline/*";

    /** Actions by cluster privilege. For {@code manage}, only the actions that Evenkeel uses are included. */
    private static final Map<String, String> ON_CLUSTER = Map.of("monitor", MONITOR, "monitor_snapshot", SNAPSHOTS,
            "manage_index_templates", TEMPLATES, "manage_pipeline", PIPELINES, "read_ilm", POLICIES, "manage",
            String.join(" ", MONITOR, TEMPLATES, PIPELINES,
                    "cluster:admin/settings/update cluster:admin/snapshot/restore", SNAPSHOTS, POLICIES,
                    "cluster:admin/script/get"));

    /** Actions by index privilege. */
    private static final Map<String, String> ON_INDICES = Map.of("read",
            "indices:data/read/* indices:admin/resolve/index", "write",
            "indices:data/write/* indices:admin/mapping/auto_put indices:admin/mapping/put", "monitor",
            "indices:monitor/*", "maintenance", "indices:admin/refresh* indices:admin/flush*", "manage",
            "indices:admin/* indices:monitor/*", "view_index_metadata",
            "indices:admin/get indices:admin/aliases/get indices:admin/mappings/get indices:monitor/settings/get "
                    + "indices:admin/shards/search_shards indices:admin/resolve/index indices:admin/data_stream/get");

    /** Actions that OpenSearch authorizes at cluster level first and then per index, by index privilege. */
    private static final Map<String, String> ALSO_ON_CLUSTER =
            Map.of("read", "indices:data/read/mget indices:data/read/msearch indices:data/read/scroll*", "write",
                    "indices:data/write/bulk", "manage",
                    "cluster:admin/opendistro/ism/managedindex/add cluster:admin/opendistro/ism/managedindex/remove");

    private OpenSearchActions() {}

    static Privileges of(Privileges privileges) {
        return privileges.translate(name -> Privileges.of(onCluster(name), List.of(), List.of()), each -> Privileges.of(
                ALSO_ON_CLUSTER.containsKey(each.getValue()) ? actions(ALSO_ON_CLUSTER, each.getValue()) : List.of(),
                List.of(each.getKey()), actions(ON_INDICES, each.getValue())));
    }

    /**
     * Both engines have the same actions for stored scripts. OpenSearch has no synonym sets, and only the settings of
     * its nodes can open its users and roles for reading alone.
     */
    private static List<String> onCluster(String privilege) {
        if (privilege.startsWith("cluster:admin/synonyms/") || ClusterRole.ReadAccounts.ALL.contains(privilege)) {
            return List.of();
        }
        return privilege.startsWith("cluster:") ? List.of(privilege) : actions(ON_CLUSTER, privilege);
    }

    private static List<String> actions(Map<String, String> table, String privilege) {
        return List.of(requireNonNull(table.get(privilege), privilege).split(" "));
    }
}
