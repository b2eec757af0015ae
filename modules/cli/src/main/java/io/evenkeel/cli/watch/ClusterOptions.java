package io.evenkeel.cli.watch;

import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.watch.NamedCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        if (user != null && apiKey != null) {
            throw NamedCluster.refused("Use --user or --api-key-file, not both.");
        }
        String canary = index == null || index.isEmpty() ? null : index;
        var clusters = new ArrayList<>(List.of(new NamedCluster("primary", address(url), login(apiKey, PASSWORD),
                Optional.ofNullable(ca), canary, null)));
        if (standby != null) {
            clusters.add(new NamedCluster("standby", address(standby),
                    login(standbyApiKey == null ? apiKey : standbyApiKey,
                            System.getenv(STANDBY_PASSWORD) == null ? PASSWORD : STANDBY_PASSWORD),
                    Optional.ofNullable(standbyCa == null ? ca : standbyCa), canary, null));
        }
        return clusters.stream().map(cluster -> cluster.connect(this::variable)).toList();
    }

    private static URI address(String text) {
        if (text.contains("@")) {
            throw NamedCluster.refused("The address must not contain a login: use --user or --api-key-file.");
        }
        if (!text.matches("https?://[\\w.:\\[\\]-]+(/[\\w./-]*)?")) {
            throw NamedCluster.refused("The address must look like https://HOST:9200, was '" + text + "'.");
        }
        return URI.create(text.replaceFirst("/+$", ""));
    }

    private NamedCluster.Login login(@Nullable Path key, String passwordVariable) {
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
