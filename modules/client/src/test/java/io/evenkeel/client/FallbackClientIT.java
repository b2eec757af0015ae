package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.evenkeel.client.Application.Call;
import io.evenkeel.testkit.aws.PublishedZone;
import io.evenkeel.testkit.aws.PublishedZones;
import io.evenkeel.testkit.dns.DnsServer;
import io.evenkeel.testkit.process.ServerCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One table of faults for all clients, on fake nodes. Each client sends 100 searches and 5 writes a second. Tests of
 * the pause run one client at a time, because four can starve two cores. The tests print what each one saw. They need
 * .ci/install.sh.
 */
@Tag("slow")
final class FallbackClientIT implements PublishedZones {
    private static final Duration DEADLINE = Duration.ofSeconds(10);
    /** The goal is 2 s. But here the client and three nodes make their TLS handshakes on the same cores. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);
    private static final Duration ALIAS_EXPIRES_AFTER = Duration.ofSeconds(5);
    private static final Duration BETWEEN_SEARCHES = Duration.ofMillis(10);
    private static final int SEARCHES_PER_WRITE = 20;
    private static final List<String> SCHEMES = List.of("http", "https");

    private static ServerCertificate certificate;

    private final Map<Client, Application> applications = new LinkedHashMap<>();
    private final List<AutoCloseable> servers = new ArrayList<>();
    private List<FaultServer> primary;
    private FaultServer standby;

    enum Client {
        JAVA, PYTHON, PYTHON_ASYNC, HAPROXY
    }

    enum Fault {
        KILLED, HANGING, DROPPED_PACKETS, STATUS_503, ONE_OF_TWO_ADDRESSES_HANGING;

        void strike(List<FaultServer> nodes) throws IOException {
            for (var node : this == ONE_OF_TWO_ADDRESSES_HANGING ? nodes.subList(0, 1) : nodes) {
                switch (this) {
                    case KILLED -> node.close();
                    case HANGING, ONE_OF_TWO_ADDRESSES_HANGING -> node.freeze();
                    case DROPPED_PACKETS -> node.dropPackets();
                    case STATUS_503 -> node.fail("503");
                }
            }
        }
    }

    /** The times count from the fault. */
    private record Search(Duration start, Duration end, boolean isFallback, Throwable error) {}

    @BeforeAll
    static void createCertificate(@TempDir Path directory) {
        certificate =
                new ServerCertificate(directory, List.of("search.load.test", "primary.load.test", "standby.load.test"));
    }

    @AfterEach
    void stop() throws Exception {
        for (var part : Stream.concat(applications.values().stream(), servers.stream()).toList()) {
            part.close();
        }
    }

    static Stream<Arguments> table() {
        return Stream.of(Fault.values()).flatMap(FallbackClientIT::rows);
    }

    static Stream<Arguments> faultsOfOneAddress() {
        return rows(Fault.ONE_OF_TWO_ADDRESSES_HANGING);
    }

    static Stream<Arguments> faultsOfAllAddresses() {
        return Stream.of(Fault.values())
                .filter(fault -> fault != Fault.ONE_OF_TWO_ADDRESSES_HANGING)
                .flatMap(fault -> SCHEMES.stream().map(scheme -> Arguments.of(fault, scheme)));
    }

    private static Stream<Arguments> rows(Fault fault) {
        return SCHEMES.stream()
                .flatMap(scheme -> Stream.of(Client.values()).map(client -> Arguments.of(fault, scheme, client)));
    }

    /** Leaves the pause to the long tests, which have the machine to themselves. */
    @Test
    void noSearchFailsWhenThePrimaryDies() throws Exception {
        start("http", true, Client.values());

        var seen = searchThrough(Fault.KILLED, Duration.ofSeconds(2));

        seen.forEach((client, searches) -> assertThat(errors(searches)).as(client.name()).isEmpty());
        assertThat(standby.requests).isNotEmpty().allMatch(request -> request.contains("/_search"));
    }

    @Tag("long")
    @Tag("fallback")
    @ParameterizedTest(name = "{0} over {1}, {2}")
    @MethodSource("table")
    void withTheFallbackAliasNoSearchFailsOrWaitsForLong(Fault fault, String scheme, Client client) throws Exception {
        start(scheme, true, client);

        assertAllAnswered(searchThrough(fault, Duration.ofSeconds(6)));
        assertThat(standby.requests).allMatch(request -> request.contains("/_search"));
    }

    @Tag("long")
    @Tag("fallback")
    @ParameterizedTest(name = "{0} over {1}")
    @MethodSource("faultsOfAllAddresses")
    void withoutTheFallbackAliasNothingReachesTheStandby(Fault fault, String scheme) throws Exception {
        start(scheme, false, Client.values());

        var seen = searchThrough(fault, Duration.ofSeconds(3));

        assertThat(standby.requests).isEmpty();
        seen.forEach((client, searches) -> assertThat(searches.getLast().error()).as(client.name()).isNotNull());
    }

    @Tag("long")
    @Tag("fallback")
    @ParameterizedTest(name = "{0} over {1}, {2}")
    @MethodSource("faultsOfOneAddress")
    void withoutTheFallbackAliasTheOtherAddressAnswers(Fault fault, String scheme, Client client) throws Exception {
        start(scheme, false, client);

        assertAllAnswered(searchThrough(fault, Duration.ofSeconds(3)));
        assertThat(standby.requests).isEmpty();
    }

    @Tag("long")
    @Tag("fallback")
    @Test
    void theFallbackEndsSoonAfterTheFallbackAliasIsRemoved() throws Exception {
        start("http", true, Client.values());
        searchThrough(Fault.KILLED, Duration.ofSeconds(2));

        var seen = search(ALIAS_EXPIRES_AFTER.plusSeconds(2), () -> standby.alias = "404");

        seen.forEach((client, searches) -> {
            var last = searches.stream().filter(Search::isFallback).map(Search::end).max(Comparator.naturalOrder());
            System.out.printf("%-16s last fallback %d ms after the alias was removed%n", client,
                    last.orElseThrow().toMillis());
            assertThat(last.orElseThrow()).as(client.name()).isLessThan(ALIAS_EXPIRES_AFTER);
        });
    }

    @Tag("long")
    @Tag("fallback")
    @Test
    void noSearchFallsBackIfTheFallbackAliasHasExpiredBeforeTheOutage() throws Exception {
        start("http", true, Client.values());
        search(ALIAS_EXPIRES_AFTER, () -> standby.alias = "expired");
        standby.play("200");

        var seen = searchThrough(Fault.STATUS_503, Duration.ofSeconds(2));

        assertThat(standby.requests).isEmpty();
        seen.forEach((client, searches) -> assertThat(searches.getLast().error()).as(client.name()).isNotNull());
    }

    @Tag("long")
    @Tag("fallback")
    @Test
    void aFallbackAliasThatExpiresDuringTheOutageIsKeptUntilItEnds() throws Exception {
        start("http", true, Client.values());
        searchThrough(Fault.STATUS_503, Duration.ofSeconds(2));

        assertAllAnswered(search(ALIAS_EXPIRES_AFTER.plusSeconds(2), () -> standby.alias = "expired"));

        primary.forEach(node -> node.fail("200"));
        searchThrough(Fault.STATUS_503, Duration.ofSeconds(2))
                .forEach((client, searches) -> assertThat(searches).as(client.name()).noneMatch(Search::isFallback));
    }

    private static void assertAllAnswered(Map<Client, List<Search>> seen) {
        assertSoftly(softly -> seen.forEach((client, searches) -> {
            softly.assertThat(errors(searches)).as(client.name()).isEmpty();
            softly.assertThat(slowest(searches)).as(client.name()).isLessThan(LONGEST_PAUSE);
        }));
    }

    private static List<String> errors(List<Search> searches) {
        return searches.stream()
                .map(Search::error)
                .filter(Objects::nonNull)
                .map(Throwable::getMessage)
                .distinct()
                .toList();
    }

    private static Duration slowest(List<Search> searches) {
        return searches.stream()
                .map(search -> search.end().minus(search.start()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private void start(String scheme, boolean hasAlias, Client... clients) throws Exception {
        boolean hasTls = scheme.equals("https");
        var sockets = hasTls ? certificate.context().getServerSocketFactory() : ServerSocketFactory.getDefault();
        standby = new FaultServer(sockets, 2, 0);
        standby.alias = hasAlias ? "200" : "404";
        int port = standby.port();
        primary = List.of(new FaultServer(sockets, 1, port), new FaultServer(sockets, 3, port));
        var dns = DnsServer.start(this, 0);
        servers.addAll(List.of(standby, primary.getFirst(), primary.getLast(), dns));

        var trust =
                SSLContexts.custom().loadTrustMaterial(certificate.keys(), ServerCertificate.PASSWORD.toCharArray());
        var variables = new LinkedHashMap<>(Map.of("EVENKEEL_DNS", "127.0.0.1:" + dns.address().getPort(),
                "SEARCH_SERVICE", "shop", "SEARCH_PORT", String.valueOf(port), "SEARCH_TLS", hasTls ? "on" : "off",
                "SEARCH_CA_FILE", certificate.pem().toString(), "SEARCH_TIMEOUT", DEADLINE.toSeconds() + "s"));
        Map.of("SEARCH", "search", "SEARCH_PRIMARY", "primary", "SEARCH_STANDBY", "standby").forEach((prefix, name) -> {
            variables.put(prefix + "_HOST", name + ".load.test");
            variables.put(prefix + "_URL", scheme + "://" + name + ".load.test:" + port);
        });
        for (var client : clients) {
            applications.put(client, switch (client) {
                case JAVA -> new Application.InJava(variables, dns.address(), trust.build(), DEADLINE);
                case PYTHON -> new Application.InPython(variables, "blocking");
                case PYTHON_ASYNC -> new Application.InPython(variables, "async");
                case HAPROXY -> new Application.BehindHaproxy(variables);
            });
        }
        for (var application : applications.values()) {
            await().atMost(FakeService.LIMIT)
                    .ignoreExceptions()
                    .until(() -> !application.send(Call.SEARCH).get(1, TimeUnit.MINUTES));
        }
    }

    private Map<Client, List<Search>> searchThrough(Fault fault, Duration time) throws Exception {
        // A client may fall back while the cores are busy with its start. It would then not have to find the fault.
        await().atMost(FakeService.LIMIT)
                .until(() -> search(Duration.ofSeconds(2), () -> null).values()
                        .stream()
                        .flatMap(List::stream)
                        .noneMatch(Search::isFallback));
        assertThat(primary.getFirst().requests).anyMatch(request -> request.contains("/_doc"));
        var seen = search(time, () -> {
            fault.strike(primary);
            return null;
        });
        seen.forEach((client, searches) -> System.out.printf(
                "%-30s %-16s %4d searches, %4d failed, %4d fell back, slowest %5d ms%n", fault, client, searches.size(),
                searches.stream().filter(search -> search.error() != null).count(),
                searches.stream().filter(Search::isFallback).count(), slowest(searches).toMillis()));
        return seen;
    }

    /** Sends calls at a fixed rate, however long each one takes, and makes the change while they are in flight. */
    private Map<Client, List<Search>> search(Duration time, Callable<?> change) throws Exception {
        var pending = new LinkedHashMap<Client, List<CompletableFuture<Search>>>();
        long zero = System.nanoTime();
        for (int round = 0; round < time.dividedBy(BETWEEN_SEARCHES); round++) {
            Thread.sleep(BETWEEN_SEARCHES.multipliedBy(round).minus(since(zero)));
            for (var application : applications.entrySet()) {
                var start = since(zero);
                pending.computeIfAbsent(application.getKey(), _ -> new ArrayList<>())
                        .add(application.getValue()
                                .send(Call.SEARCH)
                                .handle((isFallback, error) -> new Search(start, since(zero),
                                        error == null && isFallback, error)));
                if (round % SEARCHES_PER_WRITE == 0) {
                    var _ = application.getValue().send(Call.WRITE);
                }
            }
            if (round == 0) {
                change.call();
            }
        }
        var seen = new LinkedHashMap<Client, List<Search>>();
        pending.forEach((client, searches) -> seen.put(client,
                searches.stream().map(search -> search.orTimeout(1, TimeUnit.MINUTES).join()).toList()));
        return seen;
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    @Override
    public List<PublishedZone> zones() {
        var active = primary.stream().map(node -> node.address().getHostAddress()).toList();
        return List.of(new PublishedZone("load.test.", List.of(TwoClusters.recordSet("search.load.test.", "A", active),
                TwoClusters.recordSet("primary.load.test.", "A", active),
                TwoClusters.recordSet("standby.load.test.", "A", List.of(standby.address().getHostAddress())))));
    }

    @Override
    public boolean healthy(String healthCheckId) {
        return true;
    }
}
