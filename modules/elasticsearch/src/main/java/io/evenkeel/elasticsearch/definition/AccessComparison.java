package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.security.Accounts;
import io.evenkeel.elasticsearch.security.Accounts.Kind;
import io.evenkeel.elasticsearch.security.SecuritySystem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the users, roles, role mappings and action groups of two clusters differ, apart from those of the engine and of
 * Evenkeel. No difference breaks searches, and none quotes a password hash or the attributes of a user.
 *
 * @param problem why they were not compared, or only in part. It is null if neither cluster has security, or if
 *     {@code ignoreDefinitions} covers all that was skipped
 */
public record AccessComparison(List<DefinitionDifference> differences, @Nullable String problem) {

    public static final AccessComparison NOTHING = new AccessComparison(List.of(), null);

    private static final String TO_ACCEPT = ". To do without this comparison, ignore the definitions ";

    public static AccessComparison failed(String problem) {
        return new AccessComparison(List.of(), problem);
    }

    /**
     * Reads and compares both clusters.
     *
     * @throws ClusterException only if a cluster is busy or does not respond
     */
    public static AccessComparison read(ClusterClient primary, PerClusterSettings ownOfPrimary, ClusterClient standby,
            PerClusterSettings ownOfStandby) throws ClusterException {
        Predicate<String> isIgnored = path -> ownOfPrimary.ignoresAccess(path) || ownOfStandby.ignoresAccess(path);
        var kinds = Stream.of(Kind.values()).filter(kind -> !isIgnored.test(kind.label() + ".*")).toList();
        if (kinds.isEmpty()) {
            return NOTHING;
        }
        try {
            return read(primary, standby, kinds, isIgnored);
        } catch (ClusterException failed) {
            if (failed.kind() != ClusterException.Kind.REFUSED) {
                throw failed;
            }
            return failed(failed.getMessage() + TO_ACCEPT + describe(kinds));
        }
    }

    private static AccessComparison read(ClusterClient primary, ClusterClient standby, List<Kind> kinds,
            Predicate<String> isIgnored) throws ClusterException {
        var one = SecuritySystem.of(primary);
        var other = SecuritySystem.of(standby);
        if (one == SecuritySystem.NONE && other == SecuritySystem.NONE) {
            return NOTHING;
        }
        requireApi(primary, one);
        requireApi(standby, other);
        // OpenSearch shows only in its role mappings which users are Evenkeel's own.
        var needed = Stream.of(Kind.values())
                .filter(kind -> kinds.contains(kind) || (kind == Kind.ROLE_MAPPINGS && kinds.contains(Kind.USERS)))
                .toList();
        return of(Accounts.read(primary, one, needed), Accounts.read(standby, other, needed), kinds, isIgnored);
    }

    private static void requireApi(ClusterClient cluster, SecuritySystem system) throws ClusterException {
        if (system == SecuritySystem.NONE) {
            throw ClusterException.Kind.REFUSED
                    .exception(cluster.name() + " has no users and roles, unlike the other cluster");
        }
        if (system == SecuritySystem.OTHER) {
            throw ClusterException.Kind.REFUSED.exception(cluster.name()
                    + " rejects the credentials, or does not serve the security API of Elasticsearch or OpenSearch");
        }
    }

    /** Compares what has already been read. Between the two engines, only the names of users are comparable. */
    static AccessComparison of(Accounts primary, Accounts standby, List<Kind> kinds, Predicate<String> isIgnored) {
        boolean isOneEngine = primary.system() == standby.system();
        var skipped = kinds.stream().filter(kind -> !isOneEngine && kind != Kind.USERS).toList();
        var found = new ArrayList<DefinitionDifference>();
        var differences = new Differences(null, found);
        for (var kind : kinds) {
            for (String name : Differences.keys(primary.list(kind), standby.list(kind))) {
                String path = kind.label() + "." + name;
                var own = primary.list(kind).path(name);
                var theirs = standby.list(kind).path(name);
                if (skipped.contains(kind) || isIgnored.test(path)
                        || !(primary.isCustom(kind, name) || standby.isCustom(kind, name))) {
                    continue;
                }
                if (isOneEngine && own instanceof ObjectNode first && theirs instanceof ObjectNode second) {
                    compare(differences, kind, path, first, second);
                } else {
                    differences.compare(path, presence(own), presence(theirs));
                }
            }
        }
        found.removeIf(difference -> isIgnored.test(difference.path()));
        return new AccessComparison(found, skipped.isEmpty()
                ? null
                : "only the names of users are compared, because Elasticsearch and OpenSearch define roles differently"
                        + TO_ACCEPT + describe(skipped));
    }

    private static void compare(Differences differences, Kind kind, String path, ObjectNode own, ObjectNode theirs) {
        differences.compare(path, CanonicalAccess.of(kind, own), CanonicalAccess.of(kind, theirs));
        if (kind == Kind.USERS) {
            for (String field : List.of("metadata", "attributes")) {
                differences.compareHidden(path + "." + field, CanonicalAccess.attributes(own, field),
                        CanonicalAccess.attributes(theirs, field));
            }
        }
    }

    private static JsonNode presence(JsonNode definition) {
        return definition.isMissingNode() ? definition : JsonNodeFactory.instance.objectNode();
    }

    private static String describe(List<Kind> kinds) {
        return String.join(", ", kinds.stream().map(kind -> kind.label() + ".*").toList());
    }

    /** Returns the problem as an item for a list of what was not compared. */
    public List<String> notCompared() {
        return problem == null ? List.of() : List.of("users and roles: " + problem);
    }
}
