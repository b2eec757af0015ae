package io.evenkeel.server.access;

import static io.evenkeel.elasticsearch.ClusterException.Kind.REFUSED;
import static java.util.Objects.requireNonNull;

import io.evenkeel.actions.aws.SigV4Credentials;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.AutoExpand;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.server.config.ClusterCredentials;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The implementation of {@code evenkeel prepare}: lists the indices, roles and users that clusters need, and creates
 * the missing ones. It never deletes anything or revokes a privilege, so it is safe to repeat, even after an
 * interruption.
 *
 * @param applicationUsers existing users that are granted the role {@link ClusterRole#APPLICATION}
 */
public record Preparation(EvenkeelConfig config, List<Cluster> clusters, List<String> applicationUsers) {

    /**
     * One index, role or user in one cluster, with its outcome.
     *
     * @param kind {@code index}, {@code role} or {@code user}
     * @param details the privileges of a role, or why the outcome is SKIPPED or FAILED
     */
    public record Item(String cluster, String kind, String name, PreparationResult outcome, List<String> details) {}

    /** A connection to a cluster with an administrator's credentials. */
    private record Session(ClusterClient client, Optional<SecurityApi> security) {}

    @FunctionalInterface
    private interface Action {
        PreparationResult run(Session session) throws ClusterException;
    }

    private record Step(String kind, String name, List<String> details, Action action) {
        Item toItem(Cluster cluster, PreparationResult outcome, List<String> lines) {
            return new Item(cluster.id().value(), kind, name, outcome, lines);
        }
    }

    /** Lists everything that the configuration requires, without contacting any cluster. */
    public void list(Consumer<Item> out) {
        for (var cluster : clusters) {
            steps(cluster, Map.of())
                    .forEach(step -> out.accept(step.toItem(cluster, PreparationResult.NEEDED, step.details())));
        }
    }

    /** Creates what is missing. A failure of one item does not stop the others. */
    public void create(Function<Cluster, Credentials> administrator, Consumer<Item> out) {
        var sessions = new LinkedHashMap<ClusterId, Session>();
        try {
            // Connect to all clusters first, so that wrong credentials or a wrong address change nothing.
            clusters.forEach(cluster -> sessions.put(cluster.id(), connect(cluster, administrator.apply(cluster))));
            for (var cluster : clusters) {
                var session = requireNonNull(sessions.get(cluster.id()));
                run(steps(cluster, sessions), cluster, session, out);
            }
        } finally {
            sessions.values().forEach(session -> session.client().close());
        }
    }

    private static Session connect(Cluster cluster, Credentials credentials) {
        var access = new ClusterAccess(cluster.urls(), credentials.auth(), TlsTrust.context(credentials));
        var client = new ClusterClient(access, cluster.id().value());
        try {
            return new Session(client, SecurityApi.of(client));
        } catch (ClusterException failed) {
            client.close();
            throw new IllegalStateException(failed.getMessage() + ". Nothing was changed. "
                    + (failed.kind() == REFUSED
                            ? "Authenticate as an administrator, with --user or --api-key-file"
                            : "Check the address and caCertificate, or name only the other clusters"),
                    failed);
        }
    }

    /**
     * Runs the steps for one cluster. After an I/O error it skips the rest, because each would wait for the same
     * timeout.
     */
    private static void run(List<Step> steps, Cluster cluster, Session session, Consumer<Item> out) {
        boolean isGone = false;
        for (var step : steps) {
            try {
                out.accept(isGone
                        ? step.toItem(cluster, PreparationResult.SKIPPED,
                                List.of("the cluster does not respond, so the rest is skipped too"))
                        : run(step, cluster, session));
            } catch (ClusterException failed) {
                isGone = failed.getCause() instanceof IOException;
                out.accept(step.toItem(cluster, PreparationResult.FAILED, List.of(failed.getMessage())));
            }
        }
    }

    private static Item run(Step step, Cluster cluster, Session session) throws ClusterException {
        if (!step.kind().equals("index") && session.security().isEmpty()) {
            return step.toItem(cluster, PreparationResult.SKIPPED,
                    List.of("the cluster has no API for users and roles, so all of them are skipped"));
        }
        try {
            var outcome = step.action().run(session);
            return step.toItem(cluster, outcome, outcome == PreparationResult.SKIPPED ? step.details() : List.of());
        } catch (IllegalStateException unreadableSecret) {
            return step.toItem(cluster, PreparationResult.FAILED,
                    List.of(String.valueOf(unreadableSecret.getMessage())));
        }
    }

    private List<Step> steps(Cluster cluster, Map<ClusterId, Session> sessions) {
        var needs = new ClusterNeeds(config, cluster);
        var steps = new ArrayList<>(List.of(canary(cluster.canaryIndex())));
        needs.drillIndices()
                .forEach(name -> steps.add(new Step("index", name, List.of(),
                        session -> ensureIndex(session.client(), name, AutoExpand.ONE_REPLICA))));
        for (var role : needs.roles()) {
            var privileges = needs.privileges(role);
            steps.add(new Step("role", role.roleName(), privileges.lines(),
                    session -> security(session).ensureRole(role.roleName(), privileges)));
            if (role == ClusterRole.APPLICATION) {
                applicationUsers.forEach(user -> steps.add(new Step("user", user, List.of("gets " + role.roleName()),
                        session -> assign(security(session), user, role))));
            } else {
                steps.add(auth(needs, role, sessions));
            }
        }
        return steps;
    }

    private static PreparationResult assign(SecurityApi api, String user, ClusterRole role) throws ClusterException {
        if (!api.hasUser(user)) {
            throw REFUSED.exception("the cluster has no internal user " + user + ". Create it, or give it "
                    + role.roleName() + " yourself");
        }
        return api.assign(user, role.roleName()) ? PreparationResult.EXTENDED : PreparationResult.EXISTS;
    }

    private static Step canary(String name) {
        return new Step("index", name, List.of(), session -> {
            if (!FallbackAlias.isOwnCanary(name) && !exists(session.client(), name)) {
                throw REFUSED.exception("canaryIndex names one of your indices, and it does not exist");
            }
            var outcome = ensureIndex(session.client(), name, "0-all");
            if (outcome == PreparationResult.CREATED) {
                session.client()
                        .send("PUT", "/" + UrlText.encode(name) + "/_doc/1?refresh=true", "{\"canary\": true}")
                        .orThrow();
            }
            return outcome;
        });
    }

    private static boolean exists(ClusterClient client, String index) throws ClusterException {
        var answer = client.get("/" + UrlText.encode(index) + "/_settings");
        return answer.status() != 404 && !answer.orThrow().isMissingNode();
    }

    private static PreparationResult ensureIndex(ClusterClient client, String name, String wanted)
            throws ClusterException {
        if (exists(client, name)) {
            return PreparationResult.EXISTS;
        }
        AutoExpand
                .create(wanted,
                        replicas -> client
                                .send("PUT", "/" + UrlText.encode(name),
                                        "{\"settings\": {\"number_of_shards\": 1, \"auto_expand_replicas\": \"%s\"}}"
                                                .formatted(replicas)))
                .orThrow();
        return PreparationResult.CREATED;
    }

    private static Step auth(ClusterNeeds needs, ClusterRole role, Map<ClusterId, Session> sessions) {
        var auth = needs.borrowsAuth(role) ? RequestCredentials.NONE : needs.auth(role);
        if (auth instanceof ClusterCredentials own) {
            String user = own.user();
            var secret = own.secret();
            return new Step("user", user == null ? "API key" : user,
                    List.of("gets " + role.roleName() + ", with the secret in " + secret.source()), session -> {
                        var setup = new UserSetup(security(session), own, role.roleName());
                        if (user == null) {
                            return setup.ensureKey(needs.privileges(role));
                        }
                        if (UserSetup.missingFile(secret).isPresent()) {
                            requireNewInAll(needs.config(), role, setup, sessions);
                        }
                        return setup.ensureUser(user);
                    });
        }
        if (auth instanceof SigV4Credentials || needs.cluster().clientCertificate().isPresent()) {
            return new Step("user", role.setting(),
                    List.of("map its IAM role or its certificate to " + role.roleName() + " yourself"),
                    _ -> PreparationResult.SKIPPED);
        }
        if (needs.isOptional(role)) {
            return new Step("user", role.setting(), List.of("is not set. Only restores and repairs need it"),
                    _ -> PreparationResult.SKIPPED);
        }
        String advice = "is not in the configuration. Set it, with a password or an API key in a file";
        return new Step("user", role.setting(), List.of(advice), _ -> {
            throw REFUSED.exception(advice);
        });
    }

    /**
     * Verifies that the user does not exist yet in any cluster that shares this password file. The file is about to be
     * generated, and its new password would not work for an existing user.
     */
    private static void requireNewInAll(EvenkeelConfig config, ClusterRole role, UserSetup setup,
            Map<ClusterId, Session> sessions) throws ClusterException {
        for (var cluster : config.clusters()) {
            if (new ClusterNeeds(config, cluster).auth(role) instanceof ClusterCredentials(var user, var secret)
                    && user != null && secret.source().equals(setup.auth().secret().source())) {
                var session = sessions.get(cluster.id());
                if (session == null) {
                    throw REFUSED.exception(secret.source() + " is missing, and " + cluster.id()
                            + " uses it too. Copy it from another host, or prepare both clusters together");
                }
                if (session.security().isPresent() && security(session).hasUser(user)) {
                    throw setup.withoutPassword(user);
                }
            }
        }
    }

    private static SecurityApi security(Session session) {
        return session.security().orElseThrow();
    }
}
