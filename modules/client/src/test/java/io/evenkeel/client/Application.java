package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.elasticsearch.ElasticsearchAsyncClient;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/** One of the clients, behind one interface. Each is set up from the variables of the quick starts. */
interface Application extends AutoCloseable {
    enum Call {
        SEARCH, WRITE
    }

    /** Completes with whether the other cluster has answered, or with the error of the call. */
    CompletableFuture<Boolean> send(Call call);

    @Override
    void close() throws IOException;

    private static Process start(Map<String, String> variables, String... command) throws IOException {
        var builder = new ProcessBuilder(command).directory(TwoClusters.ROOT.toFile());
        builder.environment().putAll(variables);
        return builder.redirectErrorStream(true).start();
    }

    final class InJava implements Application {
        private final ElasticsearchAsyncClient client;

        InJava(Map<String, String> variables, InetSocketAddress nameServer, SSLContext trust, Duration deadline) {
            client = FailoverClient.builder(variables.get("SEARCH_URL"))
                    .clusters("shop", Cluster.of("primary", variables.get("SEARCH_PRIMARY_URL")),
                            Cluster.of("standby", variables.get("SEARCH_STANDBY_URL")))
                    .resolver(NameResolver.server(nameServer))
                    .sslContext(trust)
                    .deadline(deadline)
                    .buildAsync();
        }

        @Override
        public CompletableFuture<Boolean> send(Call call) {
            CompletableFuture<?> response = switch (call) {
                case SEARCH -> client.search(search -> search.index("products").size(1), Object.class);
                case WRITE -> client.index(index -> index.index("products").document(Map.of()));
            };
            return response.thenApply(answer -> FailoverClient.sourceOf(answer).isFallback());
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    final class InPython implements Application {
        private final Map<String, CompletableFuture<Boolean>> calls = new ConcurrentHashMap<>();
        private final AtomicLong numbers = new AtomicLong();
        private final Process process;
        private final PrintStream input;

        /** @param mode "blocking" or "async" */
        InPython(Map<String, String> variables, String mode) throws IOException {
            process = start(variables, TwoClusters.python(9), "modules/client/src/test/resources/application.py", mode);
            input = new PrintStream(process.getOutputStream(), true, UTF_8);
            Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(this::onLine));
        }

        private void onLine(String line) {
            String[] words = line.split(" ", 3);
            var call = calls.remove(words[0]);
            if (call == null) {
                System.out.println("python: " + line);
            } else if (words[1].equals("FAILED")) {
                call.completeExceptionally(new IOException(words[2]));
            } else {
                call.complete(words[1].equals("FALLBACK"));
            }
        }

        @Override
        public CompletableFuture<Boolean> send(Call call) {
            String number = String.valueOf(numbers.incrementAndGet());
            var result = new CompletableFuture<Boolean>();
            calls.put(number, result);
            input.println(number + " " + call.name().toLowerCase(Locale.ROOT));
            return result;
        }

        @Override
        public void close() {
            process.toHandle().destroyForcibly();
        }
    }

    final class BehindHaproxy implements Application {
        private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        private final String listen = "127.0.0.1:" + FreePorts.find();
        private final Process process;

        BehindHaproxy(Map<String, String> variables) throws IOException {
            process = start(variables, "env", "SEARCH_LISTEN=" + listen, "sh", "-c",
                    "PATH=$PATH:/usr/sbin; exec " + TwoClusters.quickStart("sh"));
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> process.inputReader().lines().forEach(line -> System.out.println("haproxy: " + line)));
        }

        @Override
        public CompletableFuture<Boolean> send(Call call) {
            var url = URI.create("http://" + listen + (call == Call.SEARCH ? "/products/_search" : "/products/_doc"));
            var request = HttpRequest.newBuilder(url)
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString("{}"));
            return http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding()).thenApply(response -> {
                if (response.statusCode() != 200) {
                    throw new IllegalStateException("status " + response.statusCode());
                }
                return response.headers().firstValue("X-Evenkeel-Fallback").isPresent();
            });
        }

        @Override
        public void close() {
            http.shutdownNow();
            process.toHandle().destroyForcibly();
        }
    }
}
