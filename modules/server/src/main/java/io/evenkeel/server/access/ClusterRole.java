package io.evenkeel.server.access;

import java.util.List;
import java.util.Locale;

/**
 * The roles that Evenkeel needs in a cluster, with the privileges of Elasticsearch. This is their only definition:
 * {@code prepare} creates them, {@code doctor} checks them, and a test keeps Terraform and the documentation equal to
 * it.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
public enum ClusterRole {
    AGENT("the login of the agents", "clusters[].user", grant(Scope.CANARY, "read", "monitor"),
            grant(Scope.QUEUED, "read monitor view_index_metadata", "monitor_snapshot"),
            grant(Scope.DIRECT, "read monitor view_index_metadata"), grant(Scope.POSITIONS, "read")),
    /**
     * The cluster privilege {@code manage} can read any index by snapshot and restore. Only node replacement needs it,
     * to exclude a node from shard allocation. Write blocks are recorded in a component template.
     */
    ADMIN("the admin login", "clusters[].admin", grant(Scope.MOVABLE, "monitor", "manage"),
            grant(Scope.MARKS, "manage", "monitor"), grant(Scope.QUEUED, "maintenance"),
            grant(Scope.DIRECT, "manage read", "manage_index_templates")),
    /** It cannot create an index, so no write brings back a lost one, empty. */
    WRITER("the login of the writer", "writer.clusters.ID.user",
            grant(Scope.QUEUED, "read write monitor view_index_metadata maintenance"),
            grant(Scope.REPLICATED, "write")),
    MANAGE("the login manage", "writer.clusters.ID.manage", grant(Scope.QUEUED, "manage read write", "manage"),
            grant(Scope.REPLICATED, "manage read write", "monitor", "manage_index_templates", "manage_pipeline"),
            grant(Scope.POSITIONS, "manage read write"), grant(Scope.RETIRED, "manage read write")),
    DRILL("the login of the drills", "drills.user", grant(Scope.DRILL, "read write view_index_metadata"),
            grant(Scope.MARKS, "read")),
    /** What Evenkeel's clients need, beside the application's own role. */
    APPLICATION("the login of an application", "--application-user", grant(Scope.MARKS, "read"));

    /** A kind of indices. {@link ClusterNeeds} knows their names. */
    public enum Scope {
        MOVABLE, CANARY, MARKS, QUEUED, DIRECT, REPLICATED, POSITIONS, RETIRED, DRILL
    }

    /** @param onCluster privileges that are needed only if the cluster has indices of this scope */
    public record Grant(Scope scope, List<String> onIndices, List<String> onCluster) {}

    private final String loginName;
    private final String setting;
    private final List<Grant> grants;

    ClusterRole(String loginName, String setting, Grant... grants) {
        this.loginName = loginName;
        this.setting = setting;
        this.grants = List.of(grants);
    }

    private static Grant grant(Scope scope, String onIndices, String... onCluster) {
        return new Grant(scope, List.of(onIndices.split(" ")), List.of(onCluster));
    }

    /** Its name in a cluster, such as {@code evenkeel-agent}. */
    public String roleName() {
        return "evenkeel-" + name().toLowerCase(Locale.ROOT);
    }

    /** For messages, such as "the admin login". */
    public String loginName() {
        return loginName;
    }

    /** The key of the configuration, or the option, that names its login. */
    public String setting() {
        return setting;
    }

    public List<Grant> grants() {
        return grants;
    }
}
