package io.evenkeel.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.evenkeel.actions.elasticsearch.AdminAccess;
import io.evenkeel.actions.elasticsearch.ElasticsearchTasks;
import io.evenkeel.client.FailoverClient;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.core.facts.ReplicationProbe;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.watch.NamedCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each client sends its secret to the configured address, and not to one that a response names. */
final class SecretDestinationsTest {

    private static final String KEY = "ApiKey secret";
    private static final Duration PATIENT = Duration.ofSeconds(20);

    private final List<String> stolen = new CopyOnWriteArrayList<>();
    private final List<String> credentials = new CopyOnWriteArrayList<>();
    private final HttpServer thief = serve(exchange -> {
        stolen.add(exchange.getRequestURI().toString());
        exchange.close();
    });
    private final HttpServer configured = serve(exchange -> {
        credentials.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
        exchange.getResponseHeaders().add("Location", url(thief) + "/");
        exchange.sendResponseHeaders(307, -1);
        exchange.close();
    });
    private final URI url = url(configured);
    private final EvenkeelConfig config = ConfigFile.parse("test.yaml", """
            kafka: {bootstrapServers: "127.0.0.1:1"}
            schemaRegistry: {url: "http://127.0.0.1:1"}
            vantages: [{name: a, zone: a}]
            clusters: [{id: a, seeds: ["%s"], apiKey: "${secret}"}]
            """.formatted(url), Optional::of);

    @AfterEach
    void stop() {
        configured.stop(0);
        thief.stop(0);
    }

    @Test
    void writeBlocksFollowNoRedirect() {
        var cluster = new ClusterId("a");
        var access =
                new AdminAccess(cluster, List.of(url), RequestCredentials.of(KEY), TlsTrust.context(Credentials.NONE));
        var task = new Command.ClusterTask(Command.ClusterTask.Kind.UNBLOCK_WRITES,
                new Command.FailOver(new ServiceId("search"), cluster, cluster, 1));
        var tasks = new ElasticsearchTasks(List.of(access), QueueProbe.NONE, ReplicationProbe.NONE,
                _ -> Optional.empty(), PATIENT);

        assertKeeps(KEY, () -> tasks.effect(task, "revision").orElseThrow().read());
    }

    @Test
    void theWriterFollowsNoRedirect() {
        try (var client = new ClusterClient(
                new ClusterAccess(List.of(url), RequestCredentials.of(KEY), TlsTrust.context(Credentials.NONE)))) {
            assertKeeps(KEY, () -> client.get("/"));
        }
    }

    @Test
    void theClientOfApplicationsAndDrillsFollowsNoRedirect() throws IOException {
        try (var client = FailoverClient.builder(url.toString()).apiKey("secret").build()) {
            assertKeeps(KEY, client::info);
        }
    }

    @Test
    void watchFollowsNoRedirect() {
        var cluster = new NamedCluster("primary", url, new NamedCluster.Auth.Password("ann", "secret"),
                Optional.empty(), null, null, false);

        assertKeeps("Basic YW5uOnNlY3JldA==", () -> cluster.connect(Optional::of));
    }

    @Test
    void theClientOfTheRegistryFollowsNoRedirect() {
        try (var client = RegistryClient.of(Map.of("schema.registry.url", url.toString(),
                "bearer.auth.credentials.source", "STATIC_TOKEN", "bearer.auth.token", "secret"))) {
            assertKeeps("Bearer secret", () -> client.schemaById(1));
        }
    }

    @Test
    void theLocalNodeGetsTheCredentialsOnlyIfItsAddressWasGiven() {
        String usual = HealthEndpointSettings.NODE_URL;

        assertThat(AgentSetup.accessToLocalNode(Optional.empty(), config).areWithheldFrom(usual)).isTrue();
        assertThat(AgentSetup.accessToLocalNode(Optional.of(URI.create(usual)), config).areWithheldFrom(usual))
                .isFalse();
    }

    private void assertKeeps(String auth, ThrowingCallable request) {
        // Each client reports a redirect in its own way.
        var _ = catchThrowable(request);

        assertThat(credentials).containsOnly(auth);
        assertThat(stolen).isEmpty();
    }

    private static HttpServer serve(HttpHandler handler) {
        try {
            var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler);
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URI url(HttpServer server) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }
}
