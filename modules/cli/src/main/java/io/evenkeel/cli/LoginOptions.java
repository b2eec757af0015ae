package io.evenkeel.cli;

import io.evenkeel.actions.aws.SigV4Login;
import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.events.url.HttpUrl;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.ClusterLogin;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.watch.NamedCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * How to log in to clusters that the command line names. No option takes a secret, because other users can list
 * processes.
 *
 * <p>
 * The standby inherits the credentials of the first cluster, unless it has options of its own. An https cluster and an
 * http cluster never share credentials in this way, in either order, because http sends them in clear text.
 */
public final class LoginOptions {

    private static final String PASSWORD = "EVENKEEL_PASSWORD";
    private static final String STANDBY_PASSWORD = "EVENKEEL_STANDBY_PASSWORD";

    @Option(names = "--user", paramLabel = "NAME",
            description = "log in with this name; the password is $" + PASSWORD + ", or you are asked for it")
    private @Nullable String user;
    @Option(names = "--api-key-file", paramLabel = "FILE", description = "log in with the API key in this file")
    private @Nullable Path apiKey;
    @Option(names = "--sigv4", paramLabel = "REGION",
            description = "sign with your AWS credentials, for Amazon OpenSearch Service in this Region")
    private @Nullable String sigv4;
    @Option(names = "--ca-certificate", paramLabel = "FILE", description = "PEM file with the CA of the nodes")
    private @Nullable Path ca;
    @Option(names = "--standby-user", paramLabel = "NAME", description = "for the second cluster; its password is $"
            + STANDBY_PASSWORD + ". Default: as for the first")
    private @Nullable String standbyUser;
    @Option(names = "--standby-api-key-file", paramLabel = "FILE", description = "default: the same as the first")
    private @Nullable Path standbyApiKey;
    @Option(names = "--standby-sigv4", paramLabel = "REGION", description = "default: the same as the first")
    private @Nullable String standbySigv4;
    @Option(names = "--standby-no-credentials", description = "send no credentials to the second cluster")
    private boolean standbyNoCredentials;
    @Option(names = "--standby-ca-certificate", paramLabel = "FILE", description = "default: the same as the first")
    private @Nullable Path standbyCa;

    /** By the variable that was not set. */
    private final Map<String, String> typed = new HashMap<>();

    /** Whether the command line has any of these options. */
    public boolean isGiven() {
        return standbyNoCredentials
                || Stream.of(user, apiKey, sigv4, ca, standbyUser, standbyApiKey, standbySigv4, standbyCa)
                        .anyMatch(Objects::nonNull);
    }

    /**
     * @param index see {@link NamedCluster}, also for {@code endpointOnly}
     * @throws ConfigException with one sentence, if the address or the options are wrong
     */
    public NamedCluster primary(String address, @Nullable String index, boolean endpointOnly) {
        return cluster("primary", address, primaryLogin(), ca, index, endpointOnly);
    }

    /** As {@link #primary}. */
    public NamedCluster standby(NamedCluster primary, String address, @Nullable String index, boolean endpointOnly) {
        requireSafeSharing(List.of(primary.url()), List.of(address(address)));
        return cluster("standby", address, standbyLogin(), standbyCa == null ? ca : standbyCa, index, endpointOnly);
    }

    /**
     * Returns the credentials for each of these clusters of the configuration. Their certificates count unless an
     * option names another CA.
     *
     * @throws ConfigException with one sentence, if an https cluster and an http cluster would share credentials
     */
    public Function<EvenkeelConfig.Cluster, Credentials> credentials(List<EvenkeelConfig.Cluster> clusters,
            Predicate<EvenkeelConfig.Cluster> isStandby) {
        requireSafeSharing(urls(clusters, isStandby.negate()), urls(clusters, isStandby));
        return cluster -> credentials(cluster, isStandby.test(cluster));
    }

    private static List<URI> urls(List<EvenkeelConfig.Cluster> clusters, Predicate<EvenkeelConfig.Cluster> chosen) {
        return clusters.stream().filter(chosen).flatMap(cluster -> cluster.urls().stream()).toList();
    }

    private void requireSafeSharing(List<URI> primaries, List<URI> standbys) {
        String separately = "Run the command separately for the https clusters and for the http clusters.";
        if (primaryHasCredentials()) {
            requireOneScheme(primaries, separately);
        }
        boolean inherits = primaryHasCredentials() && !standbyHasCredentials() && !standbyNoCredentials;
        if (inherits || standbyHasCredentials()) {
            requireOneScheme(standbys, separately);
        }
        boolean hasOwnPassword = user != null && System.getenv(STANDBY_PASSWORD) != null;
        if (inherits && !hasOwnPassword) {
            requireOneScheme(Stream.concat(primaries.stream(), standbys.stream()).toList(),
                    "Use https for both, or give the second cluster its own option: --standby-user, "
                            + "--standby-api-key-file, --standby-sigv4 or --standby-no-credentials.");
        }
    }

    private static void requireOneScheme(List<URI> urls, String advice) {
        if (HttpUrl.mixesSchemes(urls)) {
            throw NamedCluster.refused(
                    "The same credentials would go to " + urls + ", and http sends them in clear text. " + advice);
        }
    }

    private boolean primaryHasCredentials() {
        return user != null || apiKey != null || sigv4 != null;
    }

    private boolean standbyHasCredentials() {
        return standbyUser != null || standbyApiKey != null || standbySigv4 != null;
    }

    private Credentials credentials(EvenkeelConfig.Cluster cluster, boolean isStandby) {
        Login login = switch (isStandby ? standbyLogin() : primaryLogin()) {
            case NamedCluster.Login.None _ -> Login.NONE;
            case NamedCluster.Login.SigV4(var region) -> new SigV4Login(region);
            case NamedCluster.Login.ApiKey(var file) -> new ClusterLogin(null, Secrets.ofFile(file));
            case NamedCluster.Login.Password(var name, var variable) ->
                new ClusterLogin(name, Secrets.ofEnvironment(variable, this::variable));
        };
        var trusted = Optional.ofNullable(isStandby && standbyCa != null ? standbyCa : ca).or(cluster::caCertificate);
        return new Credentials(login, trusted.orElse(null), cluster.clientCertificate().orElse(null));
    }

    private NamedCluster.Login primaryLogin() {
        return login("--", user, apiKey, sigv4, PASSWORD);
    }

    private NamedCluster.Login standbyLogin() {
        if (standbyNoCredentials && standbyHasCredentials()) {
            throw NamedCluster.refused("Do not combine --standby-no-credentials with --standby-user, "
                    + "--standby-api-key-file or --standby-sigv4.");
        }
        return standbyNoCredentials || standbyHasCredentials()
                ? login("--standby-", standbyUser, standbyApiKey, standbySigv4, STANDBY_PASSWORD)
                : login("--", user, apiKey, sigv4,
                        System.getenv(STANDBY_PASSWORD) == null ? PASSWORD : STANDBY_PASSWORD);
    }

    private static NamedCluster cluster(String id, String address, NamedCluster.Login login, @Nullable Path trusted,
            @Nullable String index, boolean endpointOnly) {
        return new NamedCluster(id, address(address), login, Optional.ofNullable(trusted), index, null,
                endpointOnly || login instanceof NamedCluster.Login.SigV4);
    }

    private static URI address(String text) {
        if (text.contains("@")) {
            throw NamedCluster.refused("The address must not contain a login: use --user or --api-key-file.");
        }
        if (!text.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            throw NamedCluster.refused("The address must look like https://HOST:9200, was '" + text + "'.");
        }
        return HttpUrl.parse(text.replaceFirst("/+$", ""))
                .orElseThrow(() -> NamedCluster.refused("The address " + text + " " + HttpUrl.rule(text) + "."));
    }

    /** @param prefix of the three options */
    private NamedCluster.Login login(String prefix, @Nullable String name, @Nullable Path key, @Nullable String region,
            String passwordVariable) {
        if (Stream.of(name, key, region).filter(Objects::nonNull).count() > 1) {
            throw NamedCluster.refused("Use only one of %1$suser, %1$sapi-key-file and %1$ssigv4.".formatted(prefix));
        }
        if (region != null) {
            return new NamedCluster.Login.SigV4(region);
        }
        if (key != null) {
            return new NamedCluster.Login.ApiKey(key.toAbsolutePath());
        }
        if (name == null) {
            return new NamedCluster.Login.None();
        }
        if (variable(passwordVariable).isEmpty()) {
            typed.put(passwordVariable, askForPassword(name, passwordVariable));
        }
        return new NamedCluster.Login.Password(name, passwordVariable);
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static String askForPassword(String name, String variable) {
        var console = System.console();
        char[] password = console == null
                ? null
                : console.readPassword("Password of %s%s: ", name,
                        variable.equals(STANDBY_PASSWORD) ? " in the standby" : "");
        if (password == null) {
            throw NamedCluster.refused("Set " + variable + " to the password of " + name + ".");
        }
        return new String(password);
    }

    /**
     * @throws IllegalStateException if it does not answer. A script must be able to distinguish that from a mistyped
     *     option
     */
    public ClusterAccess connect(NamedCluster cluster) {
        return connect(cluster, false);
    }

    /** @param mayBeDown whether the caller waits for a cluster that does not respond */
    public ClusterAccess connect(NamedCluster cluster, boolean mayBeDown) {
        try {
            return cluster.access(this::variable, mayBeDown);
        } catch (ConfigException unusable) {
            throw new IllegalStateException(unusable.getMessage());
        }
    }

    /** The environment of this process, with the passwords that were typed. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(typed.getOrDefault(name, System.getenv(name)));
    }
}
