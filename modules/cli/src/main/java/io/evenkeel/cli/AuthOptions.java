package io.evenkeel.cli;

import io.evenkeel.actions.aws.SigV4Credentials;
import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.events.url.HttpUrl;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.ClusterCredentials;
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
 * The authentication options for clusters that are named on the command line. No option takes a secret as its value,
 * because other users can see it in the process list.
 *
 * <p>
 * The standby inherits the credentials of the first cluster, unless it has options of its own. An https cluster and an
 * http cluster never share credentials in this way, in either order, because http sends them in clear text.
 */
public final class AuthOptions {

    private static final String PASSWORD = "EVENKEEL_PASSWORD";
    private static final String STANDBY_PASSWORD = "EVENKEEL_STANDBY_PASSWORD";

    @Option(names = "--user", paramLabel = "NAME",
            description = "authenticate as this user; the password is read from $" + PASSWORD + ", or prompted for")
    private @Nullable String user;
    @Option(names = "--api-key-file", paramLabel = "FILE", description = "authenticate with the API key in this file")
    private @Nullable Path apiKey;
    @Option(names = "--sigv4", paramLabel = "REGION",
            description = "sign requests with your AWS credentials, for Amazon OpenSearch Service in this Region")
    private @Nullable String sigv4;
    @Option(names = "--ca-certificate", paramLabel = "FILE",
            description = "PEM file with the CA certificate of the nodes")
    private @Nullable Path ca;
    @Option(names = "--standby-user", paramLabel = "NAME",
            description = "user for the second cluster; the password is read from $" + STANDBY_PASSWORD
                    + "; default: same as the first cluster")
    private @Nullable String standbyUser;
    @Option(names = "--standby-api-key-file", paramLabel = "FILE",
            description = "API key for the second cluster; default: same as the first cluster")
    private @Nullable Path standbyApiKey;
    @Option(names = "--standby-sigv4", paramLabel = "REGION",
            description = "SigV4 Region of the second cluster; default: same as the first cluster")
    private @Nullable String standbySigv4;
    @Option(names = "--standby-no-credentials", description = "send no credentials to the second cluster")
    private boolean standbyNoCredentials;
    @Option(names = "--standby-ca-certificate", paramLabel = "FILE",
            description = "CA certificate of the second cluster; default: same as the first cluster")
    private @Nullable Path standbyCa;

    /** Passwords entered at the prompt, keyed by the environment variable that was not set. */
    private final Map<String, String> typed = new HashMap<>();

    /** Whether the command line has any of these options. */
    public boolean isGiven() {
        return standbyNoCredentials
                || Stream.of(user, apiKey, sigv4, ca, standbyUser, standbyApiKey, standbySigv4, standbyCa)
                        .anyMatch(Objects::nonNull);
    }

    /**
     * Returns the first cluster, and prompts for its password if necessary.
     *
     * @param index see {@link NamedCluster}, also for {@code endpointOnly}
     * @throws ConfigException with a one-sentence message, if the address or the options are invalid
     */
    public NamedCluster primary(String address, @Nullable String index, boolean endpointOnly) {
        return cluster("primary", address, primaryAuth(), ca, index, endpointOnly);
    }

    /** Returns the second cluster. The parameters are the same as for {@link #primary}. */
    public NamedCluster standby(NamedCluster primary, String address, @Nullable String index, boolean endpointOnly) {
        requireSafeSharing(List.of(primary.url()), List.of(address(address)));
        return cluster("standby", address, standbyAuth(), standbyCa == null ? ca : standbyCa, index, endpointOnly);
    }

    /**
     * Returns the credentials for each of these configured clusters. The configured certificates apply unless an option
     * names another CA.
     *
     * @throws ConfigException with a one-sentence message, if an https cluster and an http cluster would share
     *     credentials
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
        RequestCredentials auth = switch (isStandby ? standbyAuth() : primaryAuth()) {
            case NamedCluster.Auth.None _ -> RequestCredentials.NONE;
            case NamedCluster.Auth.SigV4(var region) -> new SigV4Credentials(region);
            case NamedCluster.Auth.ApiKey(var file) -> new ClusterCredentials(null, Secrets.ofFile(file));
            case NamedCluster.Auth.Password(var name, var variable) ->
                new ClusterCredentials(name, Secrets.ofEnvironment(variable, this::variable));
        };
        var trusted = Optional.ofNullable(isStandby && standbyCa != null ? standbyCa : ca).or(cluster::caCertificate);
        return new Credentials(auth, trusted.orElse(null), cluster.clientCertificate().orElse(null));
    }

    private NamedCluster.Auth primaryAuth() {
        return auth("--", user, apiKey, sigv4, PASSWORD);
    }

    private NamedCluster.Auth standbyAuth() {
        if (standbyNoCredentials && standbyHasCredentials()) {
            throw NamedCluster.refused("Do not combine --standby-no-credentials with --standby-user, "
                    + "--standby-api-key-file or --standby-sigv4.");
        }
        return standbyNoCredentials || standbyHasCredentials()
                ? auth("--standby-", standbyUser, standbyApiKey, standbySigv4, STANDBY_PASSWORD)
                : auth("--", user, apiKey, sigv4,
                        System.getenv(STANDBY_PASSWORD) == null ? PASSWORD : STANDBY_PASSWORD);
    }

    private static NamedCluster cluster(String id, String address, NamedCluster.Auth auth, @Nullable Path trusted,
            @Nullable String index, boolean endpointOnly) {
        return new NamedCluster(id, address(address), auth, Optional.ofNullable(trusted), index, null,
                endpointOnly || auth instanceof NamedCluster.Auth.SigV4);
    }

    private static URI address(String text) {
        if (text.contains("@")) {
            throw NamedCluster.refused("The address must not contain credentials: use --user or --api-key-file.");
        }
        if (!text.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            throw NamedCluster.refused("The address must look like https://HOST:9200, was '" + text + "'.");
        }
        return HttpUrl.parse(text.replaceFirst("/+$", ""))
                .orElseThrow(() -> NamedCluster.refused("The address " + text + " " + HttpUrl.rule(text) + "."));
    }

    /**
     * Selects the authentication method from the options. Prompts for the user's password if its variable is not set.
     *
     * @param prefix the common prefix of the three option names, for the error message
     */
    private NamedCluster.Auth auth(String prefix, @Nullable String name, @Nullable Path key, @Nullable String region,
            String passwordVariable) {
        if (Stream.of(name, key, region).filter(Objects::nonNull).count() > 1) {
            throw NamedCluster.refused("Use only one of %1$suser, %1$sapi-key-file and %1$ssigv4.".formatted(prefix));
        }
        if (region != null) {
            return new NamedCluster.Auth.SigV4(region);
        }
        if (key != null) {
            return new NamedCluster.Auth.ApiKey(key.toAbsolutePath());
        }
        if (name == null) {
            return new NamedCluster.Auth.None();
        }
        if (variable(passwordVariable).isEmpty()) {
            typed.put(passwordVariable, askForPassword(name, passwordVariable));
        }
        return new NamedCluster.Auth.Password(name, passwordVariable);
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private static String askForPassword(String name, String variable) {
        var console = System.console();
        char[] password = console == null
                ? null
                : console.readPassword("Password of %s%s: ", name,
                        variable.equals(STANDBY_PASSWORD) ? " in the standby" : "");
        if (password == null) {
            throw NamedCluster.refused("Set " + variable + " to the password of " + name
                    + ". With sudo, add --preserve-env=" + variable + " before the command.");
        }
        return new String(password);
    }

    /**
     * Connects to the cluster.
     *
     * @throws IllegalStateException if the cluster does not respond. This has a different exit code than a mistyped
     *     option, so that scripts can distinguish the two
     */
    public ClusterAccess connect(NamedCluster cluster) {
        return connect(cluster, false);
    }

    /**
     * Connects to the cluster, optionally tolerating an outage.
     *
     * @param mayBeDown whether the caller waits for a cluster that does not respond
     */
    public ClusterAccess connect(NamedCluster cluster, boolean mayBeDown) {
        try {
            return cluster.access(this::variable, mayBeDown);
        } catch (ConfigException unusable) {
            throw new IllegalStateException(unusable.getMessage());
        }
    }

    /** Looks up an environment variable. A password entered at the prompt takes the place of its variable. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(typed.getOrDefault(name, System.getenv(name)));
    }
}
