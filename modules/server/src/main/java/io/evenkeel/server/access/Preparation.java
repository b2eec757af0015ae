package io.evenkeel.server.access;

import static io.evenkeel.elasticsearch.ClusterException.Kind.REFUSED;
import static io.evenkeel.elasticsearch.index.IndexClient.encode;
import static java.util.Objects.requireNonNull;

import io.evenkeel.actions.aws.SigV4Login;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.Mark;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.index.AutoExpand;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.server.config.ClusterLogin;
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
 * Lists what clusters need, and creates what they lack. It deletes nothing, and takes no privilege away. So it can be
 * repeated, also after it was interrupted.
 *
 * @param applicationUsers existing users that get the role {@link ClusterRole#APPLICATION}
 */
public record Preparation(EvenkeelConfig config, List<Cluster> clusters, List<String> applicationUsers) {

    /**
     * @param kind index, role or login
     * @param details the privileges of a role, or why the outcome is SKIPPED or FAILED
     */
    public record Item(String cluster, String kind, String name, Outcome outcome, List<String> details) {}

    /** An administrator's connection. */
    private record Session(ClusterClient client, Optional<SecurityApi> security) {}

    @FunctionalInterface
    private interface Action {
        Outcome run(Session session) throws ClusterException;
    }

    private record Step(String kind, String name, List<String> details, Action action) {
        Item toItem(Cluster cluster, Outcome outcome, List<String> lines) {
            return new Item(cluster.id().value(), kind, name, outcome, lines);
        }
    }

    /** Asks no cluster. */
    public void list(Consumer<Item> out) {
        for (var cluster : clusters) {
            steps(cluster, Map.of()).forEach(step -> out.accept(step.toItem(cluster, Outcome.NEEDED, step.details())));
        }
    }

    /** One failure does not stop the other items. */
    public void create(Function<Cluster, Credentials> administrator, Consumer<Item> out) {
        var sessions = new LinkedHashMap<ClusterId, Session>();
        try {
            // All of them first, so that a wrong login or address changes nothing.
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
        var access = new ClusterAccess(cluster.urls(), credentials.login(), TlsTrust.context(credentials));
        var client = new ClusterClient(access, cluster.id().value());
        try {
            return new Session(client, SecurityApi.of(client));
        } catch (ClusterException failed) {
            client.close();
            throw new IllegalStateException(failed.getMessage() + ". Nothing was changed. "
                    + (failed.kind() == REFUSED
                            ? "Log in as an administrator, with --user or --api-key-file"
                            : "Check the address and caCertificate, or name only the other clusters"),
                    failed);
        }
    }

    /** Each further step would wait as long for a cluster that hangs. */
    private static void run(List<Step> steps, Cluster cluster, Session session, Consumer<Item> out) {
        boolean isGone = false;
        for (var step : steps) {
            try {
                out.accept(isGone
                        ? step.toItem(cluster, Outcome.SKIPPED, List.of("the cluster does not answer"))
                        : run(step, cluster, session));
            } catch (ClusterException failed) {
                isGone = failed.getCause() instanceof IOException;
                out.accept(step.toItem(cluster, Outcome.FAILED, List.of(failed.getMessage())));
            }
        }
    }

    private static Item run(Step step, Cluster cluster, Session session) throws ClusterException {
        if (!step.kind().equals("index") && session.security().isEmpty()) {
            return step.toItem(cluster, Outcome.SKIPPED, List.of("the cluster has no API for users and roles"));
        }
        try {
            var outcome = step.action().run(session);
            return step.toItem(cluster, outcome, outcome == Outcome.SKIPPED ? step.details() : List.of());
        } catch (IllegalStateException unreadableSecret) {
            return step.toItem(cluster, Outcome.FAILED, List.of(String.valueOf(unreadableSecret.getMessage())));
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
                applicationUsers.forEach(user -> steps.add(new Step("login", user, List.of("gets " + role.roleName()),
                        session -> assign(security(session), user, role))));
            } else {
                steps.add(login(needs, role, sessions));
            }
        }
        return steps;
    }

    private static Outcome assign(SecurityApi api, String user, ClusterRole role) throws ClusterException {
        if (!api.hasUser(user)) {
            throw REFUSED.exception("the cluster has no internal user " + user + ". Create it, or give it "
                    + role.roleName() + " yourself");
        }
        return api.assign(user, role.roleName()) ? Outcome.EXTENDED : Outcome.EXISTS;
    }

    private static Step canary(String name) {
        return new Step("index", name, List.of(), session -> {
            if (!name.startsWith(Mark.CANARY_INDEX) && !exists(session.client(), name)) {
                throw REFUSED.exception("canaryIndex names one of your indices, and it does not exist");
            }
            var outcome = ensureIndex(session.client(), name, "0-all");
            if (outcome == Outcome.CREATED) {
                session.client().send("PUT", "/" + name + "/_doc/1?refresh=true", "{\"canary\": true}").orThrow();
            }
            return outcome;
        });
    }

    private static boolean exists(ClusterClient client, String index) throws ClusterException {
        var answer = client.get("/" + encode(index) + "/_settings");
        return answer.status() != 404 && !answer.orThrow().isMissingNode();
    }

    private static Outcome ensureIndex(ClusterClient client, String name, String wanted) throws ClusterException {
        if (exists(client, name)) {
            return Outcome.EXISTS;
        }
        AutoExpand
                .create(wanted,
                        replicas -> client
                                .send("PUT", "/" + name,
                                        "{\"settings\": {\"number_of_shards\": 1, \"auto_expand_replicas\": \"%s\"}}"
                                                .formatted(replicas)))
                .orThrow();
        return Outcome.CREATED;
    }

    private static Step login(ClusterNeeds needs, ClusterRole role, Map<ClusterId, Session> sessions) {
        var login = needs.borrowsLogin(role) ? Login.NONE : needs.login(role);
        if (login instanceof ClusterLogin own) {
            String user = own.user();
            var secret = own.secret();
            return new Step("login", user == null ? "API key" : user,
                    List.of("gets " + role.roleName() + ", with the secret in " + secret.source()), session -> {
                        var setup = new LoginSetup(security(session), own, role.roleName());
                        if (user == null) {
                            return setup.ensureKey(needs.privileges(role));
                        }
                        if (LoginSetup.missingFile(secret).isPresent()) {
                            requireNewInAll(needs.config(), role, setup, sessions);
                        }
                        return setup.ensureUser(user);
                    });
        }
        if (login instanceof SigV4Login || needs.cluster().clientCertificate().isPresent()) {
            return new Step("login", role.setting(),
                    List.of("map its IAM role or its certificate to " + role.roleName() + " yourself"),
                    _ -> Outcome.SKIPPED);
        }
        if (needs.isOptional(role)) {
            return new Step("login", role.setting(), List.of("is not set. Only restores and repairs need it"),
                    _ -> Outcome.SKIPPED);
        }
        String advice = "is not in the configuration. Set it, with a password or an API key in a file";
        return new Step("login", role.setting(), List.of(advice), _ -> {
            throw REFUSED.exception(advice);
        });
    }

    /** A new password would not fit a cluster that has this user already, with the same file. */
    private static void requireNewInAll(EvenkeelConfig config, ClusterRole role, LoginSetup setup,
            Map<ClusterId, Session> sessions) throws ClusterException {
        for (var cluster : config.clusters()) {
            if (new ClusterNeeds(config, cluster).login(role) instanceof ClusterLogin(var user, var secret)
                    && user != null && secret.source().equals(setup.login().secret().source())) {
                var session = sessions.get(cluster.id());
                if (session == null) {
                    throw REFUSED.exception(secret.source() + " is missing, and " + cluster.id()
                            + " uses it too. Copy it from another machine, or prepare both clusters together");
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
