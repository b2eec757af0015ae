package io.evenkeel.server.access;

import java.util.List;
import java.util.Locale;

/**
 * The roles that Evenkeel needs in a cluster, expressed as Elasticsearch privileges. This is their single definition:
 * {@code prepare} creates them, {@code doctor} checks them, and a test keeps Terraform and the documentation in sync
 * with this enum.
 */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
public enum ClusterRole {
    AGENT("the agent user", "clusters[].user", grant(Scope.CANARY, "read", "monitor"),
            grant(Scope.QUEUED, "read monitor view_index_metadata", "monitor_snapshot", "read_ilm", ReadAccounts.USERS,
                    ReadAccounts.ROLES, ReadAccounts.MAPPINGS),
            grant(Scope.DIRECT, "read monitor view_index_metadata", "read_ilm", ReadAccounts.USERS, ReadAccounts.ROLES,
                    ReadAccounts.MAPPINGS),
            grant(Scope.REPLICATED, "read", "cluster:admin/synonyms/get"), grant(Scope.POSITIONS, "read"),
            grant(Scope.SNAPSHOTS, "read", Snapshots.REPOSITORIES),
            grant(Scope.RESTORES, "read", Snapshots.REPOSITORIES)),
    /**
     * The cluster privilege {@code manage} can read any index by snapshot and restore. Only node replacement needs it,
     * to exclude a node from shard allocation. Write blocks are recorded in a component template.
     */
    ADMIN("the admin user", "clusters[].admin", grant(Scope.MOVABLE, "monitor", "manage"),
            grant(Scope.FALLBACK, "manage", "monitor"), grant(Scope.EXPIRY, "read write"),
            grant(Scope.QUEUED, "maintenance"), grant(Scope.DIRECT, "manage read", "manage_index_templates")),
    /** The writer cannot create indices, so a write can never recreate a lost index as an empty one. */
    WRITER("the writer user", "writer.clusters.ID.user",
            grant(Scope.QUEUED, "read write monitor view_index_metadata maintenance"),
            grant(Scope.REPLICATED, "write")),
    /**
     * Stored scripts and synonym sets are granted by action. Scripts have no privilege short of {@code manage}, and
     * Elasticsearch before 8.10 rejects a role with {@code manage_search_synonyms}.
     */
    MANAGE("the manage user", "writer.clusters.ID.manage", grant(Scope.QUEUED, "manage read write", "manage"),
            grant(Scope.REPLICATED, "manage read write", "monitor", "manage_index_templates", "manage_pipeline",
                    "read_ilm", "cluster:admin/script/put", "cluster:admin/script/delete", "cluster:admin/synonyms/get",
                    "cluster:admin/synonyms/put"),
            grant(Scope.POSITIONS, "manage read write"), grant(Scope.RETIRED, "manage read write"),
            grant(Scope.SNAPSHOTS, "manage", Snapshots.REPOSITORIES, Snapshots.GET, "cluster:admin/snapshot/create",
                    "cluster:admin/snapshot/status*", "cluster:admin/snapshot/delete"),
            grant(Scope.RESTORES, "manage", Snapshots.REPOSITORIES, Snapshots.GET, "cluster:admin/snapshot/restore")),
    DRILL("the drill user", "drills.user", grant(Scope.DRILL, "read write view_index_metadata"),
            grant(Scope.FALLBACK, "read")),
    /** The privileges that Evenkeel's clients need in addition to the application's own role. */
    APPLICATION("an application user", "--application-user", grant(Scope.FALLBACK, "read"));

    /**
     * The actions that list users, roles and role mappings. The privilege {@code read_security} would also show all API
     * keys and user profiles, and Elasticsearch 7 rejects a role that names it.
     */
    static final class ReadAccounts {
        static final String USERS = "cluster:admin/xpack/security/user/get";
        static final String ROLES = "cluster:admin/xpack/security/role/get";
        static final String MAPPINGS = "cluster:admin/xpack/security/role_mapping/get";
        static final List<String> ALL = List.of(USERS, ROLES, MAPPINGS);

        private ReadAccounts() {}
    }

    /** Seeds are granted by action, because Elasticsearch has no privilege short of {@code manage} for a restore. */
    private static final class Snapshots {

        static final String REPOSITORIES = "cluster:admin/repository/get";
        static final String GET = "cluster:admin/snapshot/get";

        private Snapshots() {}
    }

    /** A category of indices. {@link ClusterNeeds} resolves it to index names. */
    public enum Scope {
        MOVABLE, CANARY, FALLBACK, EXPIRY, QUEUED, DIRECT, REPLICATED, POSITIONS, RETIRED, SNAPSHOTS, RESTORES, DRILL
    }

    /**
     * The privileges of a role on one scope.
     *
     * @param onCluster cluster privileges that are needed only if the cluster has indices of this scope
     */
    public record Grant(Scope scope, List<String> onIndices, List<String> onCluster) {}

    private final String userLabel;
    private final String setting;
    private final List<Grant> grants;

    ClusterRole(String userLabel, String setting, Grant... grants) {
        this.userLabel = userLabel;
        this.setting = setting;
        this.grants = List.of(grants);
    }

    private static Grant grant(Scope scope, String onIndices, String... onCluster) {
        return new Grant(scope, List.of(onIndices.split(" ")), List.of(onCluster));
    }

    /** Returns the name of the role in a cluster, such as {@code evenkeel-agent}. */
    public String roleName() {
        return "evenkeel-" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns how messages refer to the holder of this role, such as "the admin user". */
    public String userLabel() {
        return userLabel;
    }

    /** Returns the configuration key or the option that specifies the credentials for this role. */
    public String setting() {
        return setting;
    }

    public List<Grant> grants() {
        return grants;
    }
}
