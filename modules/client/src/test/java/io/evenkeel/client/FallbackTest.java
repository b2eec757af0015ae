package io.evenkeel.client;

import static io.evenkeel.client.FailoverClient.sourceOf;
import static io.evenkeel.client.FakeService.LIMIT;
import static io.evenkeel.client.FakeService.search;
import static io.evenkeel.client.FakeService.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import co.elastic.clients.elasticsearch.ElasticsearchClient;
import co.elastic.clients.elasticsearch.core.MsearchRequest;
import co.elastic.clients.elasticsearch.core.MsearchTemplateRequest;
import co.elastic.clients.transport.ElasticsearchTransportBase;
import co.elastic.clients.transport.TransportException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What searches do while the primary is active and fails. */
@Tag("slow")
final class FallbackTest {
    private static final Source FALLBACK = new Source(Optional.of("standby"), true, Optional.empty());
    private static final String SEARCH = "POST /products/_search";
    private static final String MAPPING = "GET /products/_mapping";
    private static final List<String> METADATA = List.of("GET /", "GET /products", MAPPING, "GET /products/_settings",
            "GET /_alias/shop", "POST /products/_field_caps", "GET /_cluster/health");

    @AutoClose
    private final FakeService service = new FakeService();
    private final StaleAnswers cache = new StaleAnswers(1 << 20, Duration.ofHours(1));
    /** Stands still between calls of {@link #advanceUntil}, so that a slow test does not end a recovery. */
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());

    @BeforeEach
    void giveTheStandbyTheAlias() {
        service.standby.alias = "200";
    }

    private void searchUntilThePrimaryIsLeftOut(Callable<Object> search) {
        await().atMost(LIMIT).until(() -> {
            service.primary.play("reset");
            return sourceOf(search.call()).isFallback() && service.primary.requests.isEmpty();
        });
    }

    private void advanceUntil(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(20)).until(() -> {
            now.updateAndGet(time -> time.plusMillis(100));
            return condition.call();
        });
    }

    private static boolean fallsBack(ElasticsearchTransportBase transport, String request) {
        return sourceOf(send(transport, request).join()).isFallback();
    }

    @Test
    void eachKindOfSearchFallsBackAndShowsItsSource() throws Exception {
        service.primary.play("503");
        var multi = MsearchRequest.of(all -> all.searches(one -> one.header(head -> head).body(body -> body)));
        var templates = MsearchTemplateRequest
                .of(all -> all.searchTemplates(one -> one.header(head -> head).body(body -> body.id("t"))));
        try (var client = service.clusters().build(); var async = service.clusters().buildAsync()) {
            var responses = List.of(search(client), client.count(), client.msearch(multi, Object.class),
                    client.searchTemplate(template -> template.id("t"), Object.class),
                    client.msearchTemplate(templates, Object.class), async.search(all -> all, Object.class).join(),
                    async.count().join(), async.msearch(multi, Object.class).join(),
                    async.searchTemplate(template -> template.id("t"), Object.class).join(),
                    async.msearchTemplate(templates, Object.class).join());

            assertThat(responses).extracting(FailoverClient::sourceOf).containsOnly(FALLBACK);
            assertThat(service.calls("fallback")).isEqualTo(responses.size());
        }
    }

    @Test
    void aFilterCannotHideAPartialAnswerOfTheOtherSide() throws Exception {
        service.primary.play("503");
        try (var transport = service.clusters().buildTransport()) {
            assertThat(send(transport, SEARCH + "?filter_path=hits")).succeedsWithin(LIMIT);

            assertThat(service.standby.requests).singleElement()
                    .asString()
                    .startsWith(
                            SEARCH + "?allow_no_indices=false&allow_partial_search_results=false&filter_path=hits ");
        }
    }

    @Test
    void aGetFallsBackOnlyIfItIsAllowed() throws Exception {
        service.primary.play("503+600");
        try (var transport = service.clusters().getsFallBack(true).buildTransport()) {
            assertThat(Stream.of("GET /products/_doc/1", "POST /_mget"))
                    .map(get -> sourceOf(send(transport, get).join()))
                    .containsOnly(FALLBACK);
        }
    }

    @ParameterizedTest
    @CsvSource({"reset, POST /products/_search?scroll=1m", "500, POST /_search/scroll", "503+600, POST /_search pit",
            "reset, POST /products/_pit"})
    void aScrollOrAPointInTimeSaysWhyItFails(String fault, String request) throws Exception {
        service.primary.play(fault);
        try (var transport = service.clusters().buildTransport()) {
            assertThat(send(transport, request)).failsWithin(LIMIT)
                    .withThrowableThat()
                    .withMessageContaining("works only in the cluster that has opened it");
        }
    }

    @Test
    void aStandbyThatIsTooSlowForItsChecksStillGetsSearches() throws Exception {
        try (var client = service.clusters().build()) {
            service.standby.probe = "hang";
            service.standby.alias = "hang";
            service.primary.fail("hang");

            await().during(Duration.ofSeconds(7))
                    .atMost(LIMIT)
                    .failFast(() -> !sourceOf(search(client)).isFallback())
                    .until(() -> true);
        }
    }

    @Test
    void aProcessThatWasFrozenFallsBackAtOnce() throws Exception {
        var ahead = new AtomicLong();
        try (var client = new ElasticsearchClient(
                service.clusters().buildTransport(() -> Instant.now().plusSeconds(ahead.get())))) {
            service.primary.close();
            for (int call = 0; call < 2; call++) {
                ahead.addAndGet(12);
                assertThat(sourceOf(search(client))).isEqualTo(FALLBACK);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"401", "404", "partial"})
    void searchesDoNotReturnToAClusterThatOnlyAnswers(String probe) throws Exception {
        var ahead = new AtomicLong();
        service.primary.fail("reset");
        try (var client = new ElasticsearchClient(
                service.clusters().buildTransport(() -> Instant.now().plusSeconds(ahead.get())))) {
            searchUntilThePrimaryIsLeftOut(() -> search(client));
            service.primary.probe = probe;
            service.primary.play("200");

            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(200))
                    .failFast(() -> search(client).took() == FakeService.PRIMARY)
                    .until(() -> ahead.incrementAndGet() > 10);
        }
    }

    @Test
    void aCallbackThatBlocksStopsNoRetry() throws Exception {
        service.primary.play("hang");
        try (var transport = service.clusters().deadline(Duration.ofMillis(500)).buildTransport()) {
            var recovered = send(transport, SEARCH).exceptionally(first -> {
                service.primary.play("503");
                return send(transport, "GET /").exceptionally(second -> null).join();
            });

            assertThat(recovered).succeedsWithin(Duration.ofSeconds(20));
        }
    }

    @Test
    void waitingSearchesLeaveAHangingClusterAndWritesStay() throws Exception {
        service.primary.fail("held");
        try (var transport = service.clusters().maxConnections(5).buildTransport()) {
            var write = send(transport, "PUT /products/_doc/1");
            await().atMost(LIMIT).until(() -> service.primary.requests.size() == 1);
            var searches = Stream.generate(() -> send(transport, SEARCH)).limit(40).toArray(CompletableFuture[]::new);

            assertThat(CompletableFuture.allOf(searches)).succeedsWithin(LIMIT);
            assertThat(write).isNotDone();
            service.primary.release.countDown();

            assertThat(write).succeedsWithin(LIMIT);
            assertThat(service.standby.requests).hasSize(40).allMatch(request -> request.startsWith(SEARCH));
        }
    }

    @Test
    void searchesReturnWhenTheProbesHaveBeenGoodForAWhile() throws Exception {
        var ahead = new AtomicLong();
        service.primary.fail("reset");
        try (var client = new ElasticsearchClient(
                service.clusters().buildTransport(() -> Instant.now().plusSeconds(ahead.get())))) {
            searchUntilThePrimaryIsLeftOut(() -> search(client));
            service.primary.fail("200");
            assertThat(sourceOf(search(client))).isEqualTo(FALLBACK);

            await().atMost(LIMIT).until(() -> {
                ahead.incrementAndGet();
                return search(client).took() == FakeService.PRIMARY;
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"probe", "write"})
    void metadataRequestsReturnAfterOneSuccessAndStillFallBack(String success) throws Exception {
        // Given a cluster that is down, and whose second address stays down
        service.primaryAddresses = Set.of(service.primary.address(), InetAddress.getByName("127.0.55.3"));
        service.primary.fail("reset");
        try (var transport = service.clusters().buildTransport(now::get)) {
            advanceUntil(() -> fallsBack(transport, SEARCH) && probesOfThePrimary() > 2);
            service.primary.play("200");
            assertThat(fallsBack(transport, MAPPING)).isTrue();

            // When
            if (success.equals("probe")) {
                service.primary.probe = "200";
                advanceUntil(() -> !fallsBack(transport, MAPPING));
            } else {
                service.primary.probe = "hang";
                long probes = probesOfThePrimary();
                advanceUntil(() -> probesOfThePrimary() > probes);
                send(transport, "PUT /products").join();
            }

            // Then
            assertThat(METADATA).noneMatch(request -> fallsBack(transport, request));
            assertThat(fallsBack(transport, SEARCH)).isTrue();
            service.primary.play("503");
            assertThat(fallsBack(transport, MAPPING)).isTrue();
            service.primary.play("hang");
            var hanging = send(transport, MAPPING);
            await().atMost(LIMIT).until(() -> service.primary.requests.size() == 1);
            service.primary.probe = "reset";
            advanceUntil(hanging::isDone);
            assertThat(sourceOf(hanging.join())).isEqualTo(FALLBACK);
        }
    }

    private long probesOfThePrimary() {
        return service.primary.checks.stream().filter(check -> check.contains("/evenkeel-canary/")).count();
    }

    @Test
    void aSearchLeavesAHangingAddressWithoutAFallbackAliasAndWritesAvoidIt() throws Exception {
        service.addresses = Set.of(service.primary.address(), service.standby.address());
        service.primary.fail("hang");
        try (var transport = service.client().buildTransport()) {
            var searches = CompletableFuture.allOf(send(transport, SEARCH), send(transport, SEARCH));
            assertThat(searches).succeedsWithin(LIMIT);

            var writes = CompletableFuture.allOf(send(transport, "POST /_bulk"), send(transport, "POST /_bulk"));

            assertThat(writes).succeedsWithin(LIMIT);
            assertThat(service.primary.requests).hasSize(1);
            assertThat(service.calls("ok")).isEqualTo(4);
        }
    }

    @Test
    void aSearchWithoutAnAlternativeOutlastsAPause() throws Exception {
        service.primary.fail("held");
        try (var transport = service.client().buildTransport()) {
            var call = send(transport, SEARCH);
            await().atMost(LIMIT).until(() -> service.primary.checks.size() > 2);

            service.primary.release.countDown();

            assertThat(call).succeedsWithin(LIMIT);
            assertThat(service.primary.requests).hasSize(1);
        }
    }

    @Test
    void aSearchThatFellBackOutlastsAPauseOfTheOtherSide() throws Exception {
        service.primary.play("503+600");
        // The fallback alias stays, so that only the probes show the pause.
        service.standby.probe = "held";
        service.standby.play("held");
        try (var transport = service.clusters().buildTransport()) {
            var call = send(transport, SEARCH);
            await().atMost(LIMIT).until(() -> !service.isFallbackAvailable());
            int checks = service.standby.checks.size();
            await().atMost(LIMIT).until(() -> service.standby.checks.size() > checks);

            service.standby.release.countDown();

            assertThat(call).succeedsWithin(LIMIT);
        }
    }

    @Test
    void aSearchReturnsToASlowStandbyIfTheClusterThatItWentBackToDies() throws Exception {
        service.primary.fail("reset");
        try (var transport = service.clusters().buildTransport()) {
            searchUntilThePrimaryIsLeftOut(() -> send(transport, SEARCH).join());
            service.standby.probe = "held";
            service.standby.play("held");
            var call = send(transport, SEARCH);
            await().atMost(LIMIT).until(() -> service.standby.requests.size() == 1);
            service.primary.play("hang");
            service.primary.probe = "200";
            await().atMost(LIMIT).until(() -> service.primary.requests.size() == 1);

            service.primary.close();

            await().atMost(LIMIT).until(() -> call.isDone() || service.standby.requests.size() == 2);
            service.standby.release.countDown();
            assertThat(call).succeedsWithin(LIMIT);
        }
    }

    @Test
    void stopsSendingToASilentClusterUntilItAnswersAgain() throws Exception {
        var ahead = new AtomicLong();
        service.primary.fail("reset");
        try (var transport = service.client().buildTransport(() -> Instant.now().plusSeconds(ahead.get()))) {
            await().atMost(LIMIT).untilAsserted(() -> {
                ahead.addAndGet(LIMIT.toSeconds());
                assertThatThrownBy(() -> send(transport, "POST /_bulk").join())
                        .hasCauseInstanceOf(NotSentException.class)
                        .hasMessageContaining("has not responded");
            });

            service.primary.fail("200");
            await().atMost(LIMIT).untilAsserted(() -> assertThat(send(transport, "POST /_bulk")).succeedsWithin(LIMIT));
        }
    }

    @Test
    void theCacheAnswersWithoutWaitingWhileBothSidesAreDown() throws Exception {
        try (var client = service.clusters().staleAnswers(cache).build()) {
            search(client);
            service.primary.fail("hang");
            service.standby.fail("503");

            var waited = sourceOf(search(client));
            assertThat(sourceOf(search(client)).age()).isPresent();

            assertThat(waited.age()).isPresent();
            assertThat(waited.cluster()).contains("primary");
            assertThat(service.primary.requests).hasSize(1);
        }
    }

    @Test
    void aPinnedClientNeitherFallsBackNorUsesTheCache() throws Exception {
        service.primary.play("200 503+600");
        try (var client = service.clusters().staleAnswers(cache).build()) {
            search(client);

            assertThatThrownBy(() -> search(FailoverClient.pinned(client))).isInstanceOf(TransportException.class);
            assertThat(service.standby.requests).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"404", "403", "partial"})
    void noSearchFallsBackWhenTheFallbackAliasIsGone(String alias) throws Exception {
        service.primary.play("503+600");
        try (var client = service.clusters().build()) {
            assertThat(service.isFallbackAvailable()).isTrue();

            service.standby.alias = alias;
            await().atMost(LIMIT).until(() -> !service.isFallbackAvailable());

            assertThatThrownBy(() -> search(client)).isInstanceOf(TransportException.class);
            assertThat(service.standby.requests).isEmpty();
        }
    }
}
