package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two standalone processes that share one Kafka, and reach all clusters. */
@Tag("long")
@Tag("standalone")
final class OwnershipIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final List<ServiceId> SERVICES = List.of(new ServiceId("a"), new ServiceId("b"));

    private HttpServer cluster;

    @BeforeEach
    void startCluster() throws IOException {
        cluster = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write("{}".getBytes(UTF_8));
            }
        });
        cluster.start();
    }

    @AfterEach
    void stopCluster() {
        cluster.stop(0);
    }

    @Test
    void aWriterThatMayNotReplicateTakesNoService() {
        var kafka = new KafkaSettings(Map.of("bootstrap.servers", SharedKafka.bootstrapServers()));
        var topics = new Topics(SharedKafka.topicPrefix());
        var access = new ClusterAccess(List.of(URI.create("http://127.0.0.1:" + cluster.getAddress().getPort())),
                RequestCredentials.of(NodeCredentials.HEADER), NodeCredentials::tls);
        var isReleased = new AtomicBoolean();
        try (var client = new ClusterClient(access, "primary");
                var first = new Ownership(replicate(client), kafka, topics, () -> true)) {
            await().atMost(LIMIT).until(() -> countOwned(first) == 2);

            try (var held = new Ownership(replicate(client), kafka, topics, isReleased::get)) {
                await().during(Duration.ofSeconds(10))
                        .atMost(Duration.ofSeconds(15))
                        .until(() -> countOwned(held) == 0);

                isReleased.set(true);
                await().atMost(LIMIT).until(() -> countOwned(first) == 1 && countOwned(held) == 1);
            }
        }
    }

    private static List<ReplicatedService> replicate(ClusterClient client) {
        return SERVICES.stream()
                .map(id -> new ReplicatedService(new DecisionPolicy.Service(id, PRIMARY, STANDBY),
                        Map.of(PRIMARY, new ReplicatedCluster(client), STANDBY, new ReplicatedCluster(client)),
                        Map.of(), Map.of(), Pace.DEFAULT))
                .toList();
    }

    private static long countOwned(Ownership writer) {
        return SERVICES.stream().filter(writer::owns).count();
    }
}
