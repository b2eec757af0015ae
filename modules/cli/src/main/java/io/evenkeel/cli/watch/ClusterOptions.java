package io.evenkeel.cli.watch;

import io.evenkeel.events.url.HttpUrl;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.watch.NamedCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Which clusters to watch, and how to log in. No option takes a secret, because other users can list processes. */
final class ClusterOptions {

    static final String PASSWORD = "EVENKEEL_PASSWORD";
    static final String STANDBY_PASSWORD = "EVENKEEL_STANDBY_PASSWORD";

    @Parameters(paramLabel = "URL", description = "a node of the cluster, or its load balancer")
    private String url = "";
    @Option(names = "--user", paramLabel = "NAME",
            description = "log in with this name; the password is $" + PASSWORD + ", or you are asked for it")
    private @Nullable String user;
    @Option(names = "--api-key-file", paramLabel = "FILE", description = "log in with the API key in this file")
    private @Nullable Path apiKey;
    @Option(names = "--sigv4", paramLabel = "REGION",
            description = "sign with your AWS credentials, for Amazon OpenSearch Service in this Region")
    private @Nullable String sigv4;
    @Option(names = "--endpoint-only", description = "leave out the nodes, because only the URL can be reached")
    private boolean endpointOnly;
    @Option(names = "--ca-certificate", paramLabel = "FILE", description = "PEM file with the CA of the nodes")
    private @Nullable Path ca;
    @Option(names = "--canary-index", paramLabel = "NAME",
            description = "index or alias for test searches; default: evenkeel-canary, if it exists")
    private @Nullable String index;
    @Option(names = "--standby", paramLabel = "URL",
            description = "a second cluster that could take the traffic; its password is $" + STANDBY_PASSWORD
                    + ", or the same")
    private @Nullable String standby;
    @Option(names = "--standby-api-key-file", paramLabel = "FILE", description = "default: the same as the first")
    private @Nullable Path standbyApiKey;
    @Option(names = "--standby-sigv4", paramLabel = "REGION", description = "default: the same as the first")
    private @Nullable String standbySigv4;
    @Option(names = "--standby-ca-certificate", paramLabel = "FILE", description = "default: the same as the first")
    private @Nullable Path standbyCa;

    private @Nullable String password;

    /**
     * Tries each cluster once, before anything is started.
     *
     * @return the primary first
     * @throws ConfigException with one sentence, if an address, a login or a CA is wrong
     */
    List<NamedCluster> connect() {
        if (Stream.of(user, apiKey, sigv4).filter(Objects::nonNull).count() > 1) {
            throw NamedCluster.refused("Use only one of --user, --api-key-file and --sigv4.");
        }
        var clusters = new ArrayList<>(List.of(cluster("primary", url, login(sigv4, apiKey, PASSWORD), ca)));
        if (standby != null) {
            var login = standbySigv4 == null && standbyApiKey == null
                    ? login(sigv4, apiKey, System.getenv(STANDBY_PASSWORD) == null ? PASSWORD : STANDBY_PASSWORD)
                    : login(standbySigv4, standbyApiKey, STANDBY_PASSWORD);
            clusters.add(cluster("standby", standby, login, standbyCa == null ? ca : standbyCa));
        }
        return clusters.stream().map(cluster -> cluster.connect(this::variable)).toList();
    }

    private NamedCluster cluster(String id, String address, NamedCluster.Login login, @Nullable Path trusted) {
        return new NamedCluster(id, address(address), login, Optional.ofNullable(trusted),
                index == null || index.isEmpty() ? null : index, null,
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

    private NamedCluster.Login login(@Nullable String region, @Nullable Path key, String passwordVariable) {
        if (region != null) {
            return new NamedCluster.Login.SigV4(region);
        }
        if (key != null) {
            return new NamedCluster.Login.ApiKey(key.toAbsolutePath());
        }
        if (user == null) {
            return new NamedCluster.Login.None();
        }
        if (password == null) {
            String given = System.getenv(PASSWORD);
            password = given == null ? askForPassword(user) : given;
        }
        return new NamedCluster.Login.Password(user, passwordVariable);
    }

    @SuppressWarnings("SystemConsoleNull") // Since JDK 25 it is null again without a terminal.
    private String askForPassword(String name) {
        var console = System.console();
        char[] typed = console == null ? null : console.readPassword("Password of %s: ", name);
        if (typed == null) {
            throw NamedCluster.refused("Set " + PASSWORD + " to the password of " + name + ".");
        }
        return new String(typed);
    }

    /** The environment of this process, with the password that was typed. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(name.equals(PASSWORD) ? password : System.getenv(name));
    }
}
