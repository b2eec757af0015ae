package io.evenkeel.server.access;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.server.config.ClusterCredentials;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.Writes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The indices, roles and credentials that a configuration requires in one of its clusters. It resolves the scopes of
 * each {@link ClusterRole} to index names, for {@code prepare} and {@code doctor}.
 */
public record ClusterNeeds(EvenkeelConfig config, EvenkeelConfig.Cluster cluster) {

    /** Returns the roles that are needed in this cluster. */
    public List<ClusterRole> roles() {
        return Stream.of(ClusterRole.values())
                .filter(role -> role != ClusterRole.DRILL || config.drills().clusters().contains(cluster.id()))
                .filter(role -> !privileges(role).isEmpty())
                .toList();
    }

    public Privileges privileges(ClusterRole role) {
        var all = Privileges.NONE;
        for (var grant : role.grants()) {
            var names = names(grant.scope()).toList();
            if (!names.isEmpty()) {
                all = all.plus(Privileges.of(grant.onCluster(), names, grant.onIndices()));
            }
        }
        return all;
    }

    /** Returns the configured credentials for this role, or {@link RequestCredentials#NONE} if there are none. */
    public RequestCredentials auth(ClusterRole role) {
        return switch (role) {
            case AGENT -> cluster.auth();
            case ADMIN -> cluster.admin();
            case WRITER -> writer().auth();
            case MANAGE -> writer().manageAuth();
            case DRILL -> config.drills().auth().map(RequestCredentials.class::cast).orElse(RequestCredentials.NONE);
            case APPLICATION -> RequestCredentials.NONE;
        };
    }

    /** Returns a warning for each user or API key that is configured for several roles. */
    public List<String> describeSharedCredentials() {
        var byCredentials = new TreeMap<String, List<String>>();
        for (var role : roles()) {
            if (!borrowsAuth(role) && auth(role) instanceof ClusterCredentials(var user, var secret)) {
                byCredentials
                        .computeIfAbsent(user == null ? "the API key in " + secret.source() : "the user " + user,
                                _ -> new ArrayList<>())
                        .add(role.roleName());
            }
        }
        return byCredentials.entrySet()
                .stream()
                .filter(auth -> auth.getValue().size() > 1)
                .map(auth -> "in " + cluster.id() + ", " + auth.getKey() + " gets the privileges of "
                        + String.join(" and ", auth.getValue()) + ". Give each role its own credentials")
                .toList();
    }

    /**
     * Returns whether this is the manage role and has no credentials of its own, so that it uses the writer's
     * credentials.
     */
    boolean borrowsAuth(ClusterRole role) {
        return role == ClusterRole.MANAGE && auth(role).equals(auth(ClusterRole.WRITER));
    }

    /**
     * Returns whether no process needs credentials for this role. Without replication, only operator commands use the
     * manage role.
     */
    public boolean isOptional(ClusterRole role) {
        return borrowsAuth(role) && !isReplicated();
    }

    private boolean isReplicated() {
        return config.directIn(cluster.id()).stream().anyMatch(DirectIndex::isReplicated);
    }

    /**
     * Returns whether the roles that {@code prepare} creates allow replication to access the index by this name.
     * Privileges on an alias of the index are not enough.
     */
    public boolean allowsReplicationOf(String index) {
        return names(ClusterRole.Scope.REPLICATED).anyMatch(pattern -> IndexPattern.matches(pattern, index));
    }

    /**
     * Returns the drill indices that the services list. A replicated one is returned only for the primary, because
     * replication creates the copy in the standby.
     */
    List<String> drillIndices() {
        boolean replicates = services().filter(service -> service.primary().equals(cluster.id()))
                .flatMap(service -> service.direct().stream())
                .anyMatch(index -> index.isReplicated() && index.covers(DrillRun.INDEX));
        var queued = config.copiesIn(cluster.id()).stream().map(copy -> copy.index().name());
        return Stream
                .concat(Stream.of(DrillRun.INDEX).filter(_ -> replicates),
                        queued.filter(name -> name.equals(DrillRun.INDEX + "-queued")))
                .toList();
    }

    private Stream<String> names(ClusterRole.Scope scope) {
        var direct = config.directIn(cluster.id()).stream();
        return switch (scope) {
            // Evenkeel moves shards only to replace a node, and only an Auto Scaling group can replace one.
            case MOVABLE -> Stream.of("*").filter(_ -> !cluster.autoScalingGroups().isEmpty());
            case CANARY -> Stream.of(cluster.canaryIndex());
            case FALLBACK ->
                services().flatMap(service -> Stream.of(cluster.canaryIndex(), FallbackAlias.name(service.id())));
            case EXPIRY -> services().map(_ -> cluster.canaryIndex()).filter(FallbackAlias::isOwnCanary);
            case QUEUED -> config.copiesIn(cluster.id()).stream().flatMap(copy -> withMembers(copy.index().name()));
            case DIRECT -> direct.flatMap(index -> withMembers(index.pattern().inclusion()));
            case REPLICATED ->
                direct.filter(DirectIndex::isReplicated).flatMap(index -> withMembers(index.pattern().inclusion()));
            case POSITIONS -> Stream.of(Registry.INDEX, Registry.UNREPLICATED).filter(_ -> isReplicated());
            case RETIRED -> Stream.of(RetiredCopy.PREFIX + "*").filter(_ -> isReplicated());
            case SNAPSHOTS -> seededFrom(_ -> cluster.id());
            case RESTORES ->
                seededFrom(service -> service.primary().equals(cluster.id()) ? service.standby() : service.primary());
            case DRILL -> Stream.of(DrillRun.INDEX + "*");
        };
    }

    /** Returns the replicated indices of the services in which this source has a snapshot repository. */
    private Stream<String> seededFrom(Function<EvenkeelConfig.Service, ClusterId> source) {
        return services()
                .filter(service -> config.cluster(source.apply(service)).indexSettings().snapshotRepository() != null)
                .flatMap(service -> service.direct().stream())
                .filter(DirectIndex::isReplicated)
                .flatMap(index -> withMembers(index.pattern().inclusion()));
    }

    /**
     * Returns the name and the pattern {@code NAME-*}. The name may be an alias, and by convention the indices behind
     * the alias {@code orders} have names such as {@code orders-v2}.
     */
    private static Stream<String> withMembers(String name) {
        return name.endsWith("*") ? Stream.of(name) : Stream.of(name, name + "-*");
    }

    private Stream<EvenkeelConfig.Service> services() {
        return config.services().stream().filter(service -> service.uses(cluster.id()));
    }

    private Writes.Target writer() {
        return requireNonNull(config.writes().targets().get(cluster.id()));
    }
}
