package io.evenkeel.server.access;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.RetiredCopy;
import io.evenkeel.server.config.ClusterLogin;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.Writes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The indices, roles and logins that a configuration needs in one of its clusters. */
public record ClusterNeeds(EvenkeelConfig config, EvenkeelConfig.Cluster cluster) {

    /** Those that have a purpose in this cluster. */
    public List<ClusterRole> roles() {
        return Stream.of(ClusterRole.values())
                .filter(role -> role != ClusterRole.DRILL || config.drills().clusters().contains(cluster.id()))
                .filter(role -> !privileges(role).isEmpty())
                .toList();
    }

    public Privileges privileges(ClusterRole role) {
        var all = Privileges.NONE;
        for (var grant : role.grants()) {
            var names = names(grant.scope(), role).toList();
            if (!names.isEmpty()) {
                all = all.plus(Privileges.of(grant.onCluster(), names, grant.onIndices()));
            }
        }
        return all;
    }

    /** {@link Login#NONE} if the configuration has none for this role. */
    public Login login(ClusterRole role) {
        return switch (role) {
            case AGENT -> cluster.login();
            case ADMIN -> cluster.admin();
            case WRITER -> writer().login();
            case MANAGE -> writer().manageLogin();
            case DRILL -> config.drills().login().map(Login.class::cast).orElse(Login.NONE);
            case APPLICATION -> Login.NONE;
        };
    }

    /** A sentence for each user or API key that stands for several roles. */
    public List<String> describeSharedLogins() {
        var byLogin = new TreeMap<String, List<String>>();
        for (var role : roles()) {
            if (!borrowsLogin(role) && login(role) instanceof ClusterLogin(var user, var secret)) {
                byLogin.computeIfAbsent(user == null ? "the API key in " + secret.source() : "the user " + user,
                        _ -> new ArrayList<>()).add(role.roleName());
            }
        }
        return byLogin.entrySet()
                .stream()
                .filter(login -> login.getValue().size() > 1)
                .map(login -> "in " + cluster.id() + ", " + login.getKey() + " gets the privileges of "
                        + String.join(" and ", login.getValue()) + ". Give each role its own login")
                .toList();
    }

    /** Whether {@code manage} is not set, so that the writer's login stands in for it. */
    boolean borrowsLogin(ClusterRole role) {
        return role == ClusterRole.MANAGE && login(role).equals(login(ClusterRole.WRITER));
    }

    /** Whether no process needs a login for this role. Without replication, only a person's commands use manage. */
    public boolean isOptional(ClusterRole role) {
        return borrowsLogin(role) && !isReplicated();
    }

    private boolean isReplicated() {
        return config.directIn(cluster.id()).stream().anyMatch(DirectIndex::isReplicated);
    }

    /** Whether the roles let replication use the index under this name. The rights on its alias are not enough. */
    public boolean allowsReplicationOf(String index) {
        return names(ClusterRole.Scope.REPLICATED, ClusterRole.MANAGE)
                .anyMatch(pattern -> IndexPattern.matches(pattern, index));
    }

    /** Those that the services list. Replication creates the copy in the standby. */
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

    private Stream<String> names(ClusterRole.Scope scope, ClusterRole role) {
        var direct = config.directIn(cluster.id()).stream();
        return switch (scope) {
            // Evenkeel moves shards only to replace a node, and only an Auto Scaling group can replace one.
            case MOVABLE -> Stream.of("*").filter(_ -> !cluster.autoScalingGroups().isEmpty());
            case CANARY -> Stream.of(cluster.canaryIndex());
            case MARKS -> services().flatMap(service -> Stream.of(cluster.canaryIndex(), Mark.alias(service.id())));
            case QUEUED -> config.copiesIn(cluster.id())
                    .stream()
                    .filter(copy -> role != ClusterRole.WRITER || copy.hasOwnGroup())
                    .flatMap(copy -> withMembers(copy.index().name()));
            case DIRECT -> direct.flatMap(index -> withMembers(index.pattern().inclusion()));
            case REPLICATED ->
                direct.filter(DirectIndex::isReplicated).flatMap(index -> withMembers(index.pattern().inclusion()));
            case POSITIONS -> Stream.of(Registry.INDEX, Registry.UNREPLICATED).filter(_ -> isReplicated());
            case RETIRED -> Stream.of(RetiredCopy.PREFIX + "*").filter(_ -> isReplicated());
            case DRILL -> Stream.of(DrillRun.INDEX + "*");
        };
    }

    /** A name may be an alias. By convention, its indices are called NAME-SUFFIX. */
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
