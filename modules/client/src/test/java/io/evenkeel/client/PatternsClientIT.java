package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.transport.http.TransportHttpClient.Request;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The primary is dead, and a real standby has the index products, but none that matches logs-*. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
@Tag("interfaces")
final class PatternsClientIT {

    /** @param header that of the second search of a multi search; empty for any other request */
    private record Search(String target, String header, boolean isAnswered) {
        String method() {
            return header.isEmpty() ? "GET" : "POST";
        }

        String body() {
            return header.isEmpty()
                    ? ""
                    : String.join("\n", "{'index':'products'}", "{}", header, "{}", "").replace('\'', '"');
        }
    }

    private static final String NDJSON = "application/x-ndjson";
    private static final List<Search> SEARCHES = List.of(new Search("/prod*/_search", "", true),
            new Search("/_search", "", true), new Search("/prod*/_count?allow_no_indices=true", "", true),
            new Search("/products,old/_search?ignore_unavailable=true", "", true),
            new Search("/prod*/_mapping", "", true), new Search("/_msearch", "{'index':'prod*'}", true),
            new Search("/_msearch", "{'index':'products','allow_no_indices':true}", true),
            new Search("/logs-*/_search", "", false), new Search("/logs-*/_count", "", false),
            new Search("/logs-*/_search?allow_no_indices=true", "", false),
            new Search("/logs-*/_search?ignore_unavailable=true", "", false),
            new Search("/products,logs-*/_search", "", false),
            new Search("/prod*,logs-*/_search?ignore_unavailable=true", "", false),
            new Search("/logs-%2A/_mapping", "", false), new Search("/logs-*/_field_caps?fields=name", "", false),
            new Search("/logs-*/_msearch", "{}", false), new Search("/_msearch", "{'index':'logs-*'}", false),
            new Search("/_msearch", "{'index':['products','logs-*'],'ignore_unavailable':true}", false),
            new Search("/_msearch", "{'index':'products,logs-*','allow_no_indices': true}", false));

    @AutoClose
    private final TwoClusters clusters = new TwoClusters();

    PatternsClientIT() throws Exception {
        Indices.call(clusters.standby.url(), "PUT", "/evenkeel-canary",
                "{\"aliases\":{\"evenkeel-readable-shop\":{}}}");
        clusters.primary.kill9();
    }

    private static void assertOnlyExistingIndicesAreAnswered(Predicate<Search> gets200) {
        await().atMost(TwoClusters.LIMIT).ignoreExceptions().until(() -> gets200.test(SEARCHES.getFirst()));
        assertSoftly(softly -> SEARCHES.forEach(search -> softly.assertThat(gets200.test(search))
                .as(search.toString())
                .isEqualTo(search.isAnswered())));
    }

    @Test
    void theJavaClientFailsAPatternThatMatchesNoIndex() throws Exception {
        try (var transport = FailoverClient.builder(clusters.url)
                .clusters("shop", Cluster.of("primary", clusters.primary.url().toString()),
                        Cluster.of("standby", clusters.standby.url().toString()))
                .resolver(NameResolver.server(clusters.dns.address()))
                .deadline(Duration.ofSeconds(2))
                .buildTransport()) {
            assertOnlyExistingIndicesAreAnswered(search -> transport.httpClient()
                    .performRequestAsync("test", null, toRequest(search), transport.options())
                    .handle((response, error) -> error == null && response.statusCode() == 200)
                    .join());
        }
    }

    private static Request toRequest(Search search) {
        String[] parts = search.target().split("[?=]", -1);
        var body = List.of(ByteBuffer.wrap(search.body().getBytes(StandardCharsets.UTF_8)));
        return new Request(search.method(), parts[0], parts.length > 1 ? Map.of(parts[1], parts[2]) : Map.of(),
                Map.of("Content-Type", NDJSON), search.header().isEmpty() ? null : body);
    }

    @Test
    void thePythonClientFailsAPatternThatMatchesNoIndex() throws Exception {
        var variables = new HashMap<>(Map.of("SEARCH_URL", clusters.url));
        for (int number = 0; number < SEARCHES.size(); number++) {
            var search = SEARCHES.get(number);
            variables.put("REQUEST_" + number, search.method() + " " + search.target() + " " + search.body());
        }
        String output = clusters.run(variables, TwoClusters.python(9), "-c", """
                import os
                from elasticsearch import TransportError
                from evenkeel_client import connect
                clusters = {"primary": os.environ["SEARCH_PRIMARY_URL"], "standby": os.environ["SEARCH_STANDBY_URL"]}
                client = connect(os.environ["SEARCH_URL"], service="shop", clusters=clusters, deadline=2)
                for name in [name for name in os.environ if name.startswith("REQUEST_")]:
                    method, target, body = os.environ[name].split(" ", 2)
                    options = {"headers": {"content-type": "application/x-ndjson"}, "body": body} if body else {}
                    try:
                        print(name, client.transport.perform_request(method, target, **options).meta.status)
                    except TransportError:
                        print(name, "failed")
                """);

        assertThat(output).contains("REQUEST_0 200");
        assertOnlyExistingIndicesAreAnswered(search -> output.contains("REQUEST_" + SEARCHES.indexOf(search) + " 200"));
    }

    @Test
    void haproxyFailsAPatternThatMatchesNoIndex() throws Exception {
        String url = clusters.startHaproxy(TwoClusters.BOTH_HOSTS);
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            assertOnlyExistingIndicesAreAnswered(search -> {
                var request = HttpRequest.newBuilder(URI.create(url + search.target()))
                        .header("Content-Type", NDJSON)
                        .method(search.method(), HttpRequest.BodyPublishers.ofString(search.body()));
                return http.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
                        .join()
                        .statusCode() == 200;
            });
        }
    }
}
