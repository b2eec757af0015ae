package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.replication.testing.Synonyms;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The writer follows the routine work of a shop without an operator. The test plays DECISION, and moves the clock. */
@Tag("long")
@Tag("replication")
@Tag("on-whole-opensearch")
final class ShopMonthFaultIT extends ShopFixture {

    private static final int DAYS = 30;
    private static final int KEPT_DAYS = 4;
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final String HOLD = "alex holds primary";

    private final ServiceId id = new ServiceId(shop.name);
    private final String alias = FallbackAlias.name(id);

    @AutoClose
    private final ReplicatedService service = new ReplicatedService(
            new DecisionPolicy.Service(id, PRIMARY, STANDBY,
                    DirectIndices.of(DirectIndex.replicated(shop.name + "*", DecisionPolicy.MAX_LAG))),
            Map.of(PRIMARY, new ReplicatedCluster(replication.connectAsSuperuser(PRIMARY)), STANDBY,
                    new ReplicatedCluster(replication.connectAsSuperuser(STANDBY))),
            Map.of(shop.name + "*", RETENTION), Map.of(), new Pace(4, Duration.ofMillis(300)));

    private volatile Duration ahead = Duration.ZERO;
    private final InstantSource clock = () -> Instant.now().plus(ahead);
    private volatile ServiceStatus status =
            new ServiceStatus(id, PRIMARY, new ServicePhase.Stable(), Instant.now(), 1).with(RewindPermit.AUTOMATIC);

    @AutoClose
    private final Direction direction = new Direction(service, status, () -> Optional.of(status), Duration.ZERO, clock);

    private boolean removesAlias = true;

    @BeforeEach
    void createProducts() {
        assumeTrue(TwoClusters.hasAllModules(), "synonyms need the module analysis-common");
        shop.call(STANDBY, "PUT", "/" + FallbackAlias.CANARY_INDEX, "{'settings': {'number_of_replicas': 0}}");
        rebuild(0);
    }

    /** One second of the writer, of DECISION and of the keeper of the alias. Returns what the writer has reported. */
    private ReplicationReading tick() throws ClusterException, InterruptedException {
        ahead = ahead.plusSeconds(1);
        direction.advance();
        var reading = service.read(STANDBY, clock);
        boolean isClosing = reading.data() != null
                && reading.data().flaws().stream().anyMatch(flaw -> flaw.cause() == ReplicatedData.Cause.CLOSING);
        status = status.with(List.of(isClosing
                ? FallbackAlias.remove(STANDBY, "closing")
                : new FallbackAlias(STANDBY, FallbackAlias.Wish.SET, "ready", clock.instant())));
        boolean hasAlias = !shop.alias(alias).isEmpty();
        if (isClosing ? hasAlias && removesAlias : !hasAlias) {
            shop.call(STANDBY, isClosing ? "DELETE" : "PUT", "/" + FallbackAlias.CANARY_INDEX + "/_alias/" + alias, "");
        }
        assertThat(reading.state()).as("%s", reading).isEqualTo(ReplicationReading.State.COPYING);
        return reading;
    }

    private void runUntil(String what, Predicate<ReplicationReading> condition) {
        await(what).atMost(Shop.LIMIT)
                .pollInterval(Duration.ofMillis(50))
                .pollInSameThread()
                .until(this::tick, condition);
    }

    private void runFor(Duration time) {
        var end = clock.instant().plus(time);
        runUntil("the time has passed", _ -> clock.instant().isAfter(end));
    }

    private List<String> describe(ClusterId cluster) {
        var indices =
                shop.get(cluster, "/_cat/indices/@*?format=json&h=index,status").valueStream().map(JsonNode::toString);
        var templates = shop.get(cluster, "/_index_template/@*").findValuesAsText("name").stream();
        return Stream.concat(indices, templates).sorted().toList();
    }

    private void awaitSame() {
        runUntil("the standby has caught up",
                reading -> reading.problem() == null && reading.data() != null && reading.data().flaws().isEmpty()
                        && service.readCaughtUp(PRIMARY) instanceof CallResult.Done
                        && describe(PRIMARY).equals(describe(STANDBY)));
    }

    private void rebuild(int version) {
        shop.call(PRIMARY, "PUT", "/@-products-" + version, Synonyms.definition(Synonyms.inline("tv, television")));
        shop.bulk(PRIMARY, "@-products-" + version, IntStream.range(0, 20 + version)
                .mapToObj(item -> "{'index': {'_id': '%d'}}\n{'name': 'television'}".formatted(item)));
        shop.call(PRIMARY, "POST", "/_aliases",
                "{'actions': [%s{'add': {'index': '@-products-%d', 'alias': '@.products'}}]}".formatted(
                        version == 0 ? "" : "{'remove_index': {'index': '@-products-%d'}}, ".formatted(version - 1),
                        version));
    }

    private void replaceTemplate(int version) {
        if (version > 0) {
            shop.call(PRIMARY, "DELETE", "/_index_template/@-days-" + (version - 1), "");
        }
        shop.call(PRIMARY, "PUT", "/_index_template/@-days-" + version,
                "{'index_patterns': ['@-day-*'], 'template': {'mappings': {'properties': {'tag%d': {'type': 'keyword'}}}}}"
                        .formatted(version));
    }

    private void work(int day) {
        if (day % 10 == 0) {
            replaceTemplate(day / 10);
        }
        shop.bulk(PRIMARY, "@-day-" + day, IntStream.range(0, 10)
                .mapToObj(order -> "{'index': {'_id': '%d-%d'}}\n{'price': %d}".formatted(day, order, order)));
        shop.call(PRIMARY, "POST", "/_aliases", "{'actions': [%s{'add': {'index': '@-day-%d', 'alias': '@.today'}}]}"
                .formatted(day == 0 ? "" : "{'remove': {'index': '@-day-*', 'alias': '@.today'}}, ", day));
        if (day >= 2) {
            shop.call(PRIMARY, "POST", "/@-day-" + (day - 2) + "/_close", "");
        }
        if (day >= KEPT_DAYS) {
            shop.call(PRIMARY, "DELETE", "/@-day-" + (day - KEPT_DAYS), "");
        }
        if (day % 3 == 2) {
            shop.call(PRIMARY, "POST", "/@.log/_rollover", "");
            shop.call(PRIMARY, "DELETE", "/@-log-%06d?ignore_unavailable=true".formatted(day / 3), "");
        }
        shop.call(PRIMARY, "PUT", "/@.log/_doc/" + day, "{'price': 3, 'field%d': 'new'}".formatted(day));
        if (day % 9 == 8) {
            rebuild(day / 9 + 1);
        }
        if (day % 5 == 1) {
            shop.changeStatic(PRIMARY, "@.products", Synonyms.inline("word" + day + ", television"));
            shop.call(PRIMARY, "PUT", "/@.products/_doc/new" + day, "{'name': 'television'}");
        }
    }

    @Test
    void aMonthNeedsNoOperatorAndTheShardsOfTheStandbyLevelOff() {
        shop.call(PRIMARY, "PUT", "/@-log-000001", "{'aliases': {'@.log': {'is_write_index': true}}}");
        var shards = new ArrayList<Integer>();
        for (int day = 0; day < DAYS; day++) {
            work(day);
            awaitSame();
            String query = "price:3 OR name:tv OR name:word%d OR field%d:new".formatted((day - 1) / 5 * 5 + 1, day);
            for (String indices : List.of("@-*", "@.products", "@.log", "@.today")) {
                assertThat(shop.search(STANDBY, indices, query)).as("%s on day %d", indices, day)
                        .isEqualTo(shop.search(PRIMARY, indices, query))
                        .isNotEmpty();
            }
            shards.add(shop.get(STANDBY, "/_cat/shards?format=json").size());
            ahead = ahead.plusDays(1);
        }

        System.out.println("shards of the standby per day: " + shards);
        // Two retired copies with their replicas cover the rhythm of the rollovers and the rebuilds.
        assertThat(Collections.max(shards.subList(22, DAYS)))
                .isLessThanOrEqualTo(Collections.max(shards.subList(14, 22)) + 2);
        assertThat(shop.retired()).filteredOn(name -> name.contains("-day-")).hasSizeBetween(7, 8);
        replication.assertComparesEqual();
    }

    @Test
    void aCopyIsClosedOnlyWithAPermitAndAfterItsFallbackAliasIsGone() {
        awaitSame();
        long term = readTerm();
        status = status.with(new RewindPermit(RewindPermit.Mode.AUTOMATIC, null, HOLD, HOLD));
        shop.changeStatic(PRIMARY, "@.products", Synonyms.inline("telly, television"));
        runUntil("the hold is named", reading -> String.valueOf(reading.problem()).contains(HOLD));
        assertThat(shop.alias(alias)).isNotEmpty();

        removesAlias = false;
        status = status.with(RewindPermit.AUTOMATIC);
        runUntil("the close is announced",
                _ -> status.fallbackAlias(STANDBY).orElseThrow().wish() == FallbackAlias.Wish.REMOVE);
        runFor(Duration.ofSeconds(40));
        assertThat(readTerm()).as("closing would have raised it").isEqualTo(term);

        removesAlias = true;
        awaitSame();
        assertThat(shop.search(STANDBY, "@.products", "name:telly")).hasSize(20);
        runUntil("the alias is back", _ -> !shop.alias(alias).isEmpty());
    }

    private long readTerm() {
        return shop.get(STANDBY, "/_cluster/state/metadata/@.products").findPath("primary_terms").path("0").asLong();
    }

    @Test
    void underAHoldNothingExpiresAndNothingIsClosed() {
        shop.write("@-old", IntStream.of(1), 1);
        awaitSame();
        shop.call(PRIMARY, "DELETE", "/@-old", "");
        awaitSame();
        status = status.with(new RewindPermit(RewindPermit.Mode.AUTOMATIC, null, HOLD, HOLD));
        shop.call(PRIMARY, "POST", "/@.products/_close", "");
        ahead = ahead.plus(RETENTION);
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@-none-*']}");

        runUntil("the upkeep has run", _ -> describe(STANDBY).contains(shop.name));
        runFor(Duration.ofSeconds(70));
        assertThat(shop.retired()).hasSize(1);
        assertThat(shop.isOpen(STANDBY, "@.products")).isTrue();

        status = status.with(RewindPermit.AUTOMATIC);
        runUntil("both follow", _ -> shop.retired().isEmpty() && !shop.isOpen(STANDBY, "@.products"));
    }
}
