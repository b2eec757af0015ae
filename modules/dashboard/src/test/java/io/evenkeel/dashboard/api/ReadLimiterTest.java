package io.evenkeel.dashboard.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.History;
import io.evenkeel.admin.OperatorActions;
import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.events.Topics;
import io.evenkeel.http.Port;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadLimiterTest {

    private static final String EVE = "the-token-of-eve-0";

    @Test
    void readsThatHangStarveNeitherCommandsNorReadinessNorOtherCallers() throws Exception {
        var world = new World().ports();
        var past = new InMemoryLog(() -> World.NOW);
        var ports = new ApiPorts(world.fleet(), new History(new Topics(), past, () -> World.NOW),
                world.operatorActions(), world.probeInterval(), world.problems(), _ -> Optional.empty(), Map::of);
        var tokens = new Tokens(List.of(new Token("ann", "a test", Permission.ACT, () -> Client.TOKEN),
                new Token("eve", "a test", Permission.READ, () -> EVE)));
        try (var server = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), tokens, ports);
                var client = new Client(server.port());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Client.ApiResponse>> reads;
            // Reads of the history wait for this lock.
            synchronized (past) {
                reads = IntStream.range(0, Port.API.maxConcurrentRequests() + 1)
                        .mapToObj(_ -> threads.submit(() -> client.send(client.request("/api/v1/incident?id=primary@1")
                                .setHeader("Authorization", "Bearer " + EVE))))
                        .toList();
                await().atMost(Duration.ofSeconds(60))
                        .until(() -> reads.stream()
                                .filter(read -> !read.isDone())
                                .count() <= ReadLimiter.MAX_OF_ONE_CALLER);

                assertThat(client.get("/ready").status()).isEqualTo(200);
                assertThat(client.get("/api/v1/silences").status()).isEqualTo(200);
                assertThat(client.post("/api/v1/holds", "{\"subject\": \"*\", \"for\": \"forever\", \"reason\": \"r\"}")
                        .status()).isEqualTo(201);
                assertThat(reads).filteredOn(Future::isDone)
                        .isNotEmpty()
                        .allSatisfy(read -> assertThat(read.get().error()).isEqualTo("too many reads are in progress"));
            }
        }
    }

    @Test
    void neitherCommandsOfOneCallerNorChecksOfReadinessStarveAHold() throws Exception {
        var world = new World().ports();
        var past = new InMemoryLog(() -> World.NOW);
        var history = new History(new Topics(), past, () -> World.NOW);
        var ports = new ApiPorts(world.fleet(), history,
                new OperatorActions(world.fleet(), history, new InMemoryLog(() -> World.NOW), () -> World.NOW),
                world.probeInterval(), () -> {
                    synchronized (past) {
                        return List.of();
                    }
                }, _ -> Optional.empty(), Map::of);
        var tokens = new Tokens(List.of(new Token("ann", "a test", Permission.ACT, () -> Client.TOKEN),
                new Token("eve", "a test", Permission.OPERATE, () -> EVE)));
        try (var server = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()), tokens, ports);
                var client = new Client(server.port());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var acknowledge = client.request("/api/v1/incidents/acknowledge")
                    .setHeader("Authorization", "Bearer " + EVE)
                    .header("Content-Type", "application/json")
                    .POST(BodyPublishers.ofString("{\"incident\": \"primary@1\", \"reason\": \"r\"}"));
            synchronized (past) {
                for (var request : List.of(acknowledge, client.request("/ready"))) {
                    var flood = IntStream.range(0, Port.API.maxConcurrentRequests())
                            .mapToObj(_ -> threads.submit(() -> client.send(request)))
                            .toList();
                    await().atMost(Duration.ofSeconds(60))
                            .until(() -> flood.stream()
                                    .filter(each -> !each.isDone())
                                    .count() == CallerLimiter.MAX_OPEN);
                }

                assertThat(client.post("/api/v1/holds", "{\"subject\": \"*\", \"for\": \"forever\", \"reason\": \"r\"}")
                        .status()).isEqualTo(201);
            }
        }
    }
}
