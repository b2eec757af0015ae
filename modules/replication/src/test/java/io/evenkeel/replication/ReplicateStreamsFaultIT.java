package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Data streams on OpenSearch. */
@Tag("long")
@Tag("logs")
final class ReplicateStreamsFaultIT extends ShopFixture {

    private final Logs logs = new Logs(shop, "@");

    @BeforeEach
    void requireStreams() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch() && clusters.engine(STANDBY).isOpenSearch());
        logs.define(PRIMARY, 1, "'code': {'type': 'long'}");
    }

    @Test
    void aStreamKeepsItsGenerationsThroughRolloversExpiryUpdatesAndDeletes() {
        var byName = replication.of("@");
        for (int generation = 1; generation <= 3; generation++) {
            logs.ship(PRIMARY, 10);
            logs.rollOver(PRIMARY);
        }
        logs.expire(PRIMARY);
        logs.expire(PRIMARY);
        logs.define(PRIMARY, 2, "'code': {'type': 'keyword'}");
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 3_000);
        assertThat(byName.plan().indices()).extracting(Plan.Entry::index, Plan.Entry::action)
                .containsExactly(tuple(shop.name, Plan.Action.CREATE));

        assertThat(byName.catchUp().indices()).singleElement().satisfies(stream -> {
            assertThat(stream.index()).isEqualTo(shop.name);
            assertThat(stream.progress().documents()).isEqualTo(3_010);
        });
        assertThat(logs.generations(STANDBY)).containsExactly(3, 4, 5);
        logs.assertCompleteInBoth();

        logs.update(PRIMARY, 100, "erased");
        logs.delete(PRIMARY, 101);
        logs.ship(PRIMARY, 50);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 50);
        logs.expire(PRIMARY);
        byName.catchUp();

        assertThat(logs.generations(STANDBY)).containsExactly(4, 5, 6);
        logs.assertCompleteInBoth();
        byName.assertComparesEqual();
        assertThat(shop.get(STANDBY, "/_index_template/evenkeel-creating-@*").findValues("name")).isEmpty();
    }

    @Test
    void theStandbyTakesWritesAndRollsOverWithTheTemplateOfThePrimary() {
        logs.ship(PRIMARY, 10);
        replication.catchUp();

        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 10);

        logs.assertComplete(STANDBY);
        assertThat(shop.get(STANDBY, "/" + logs.indexOf(2) + "/_mapping").findPath("code").path("type").asText())
                .isEqualTo("long");
    }

    @Test
    void aStreamWhoseTemplateIsNotCopiedCanStillRollOver() {
        shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@*'], 'data_stream': {}}");
        logs.ship(PRIMARY, 10);
        var byName = replication.of("@");

        assertThat(byName.once(Outcome.INCOMPLETE).problems()).singleElement()
                .asString()
                .contains("index_template." + shop.name);
        logs.assertCompleteInBoth();
        assertThat(shop.call(STANDBY, "POST", "/@/_rollover?dry_run=true", "").path("new_index").asText())
                .isEqualTo(logs.indexOf(2));

        shop.call(STANDBY, "PUT", "/_index_template/@", "{'index_patterns': ['@*'], 'data_stream': {}}");
        byName.catchUp();
        assertThat(shop.get(STANDBY, "/_index_template/evenkeel-creating-@*").findValues("name")).isEmpty();
    }

    @Test
    void aNameThatEndsWithADateIsOneStream() {
        var daily = new Logs(shop, "@-2027.01.05");
        daily.define(PRIMARY, 1, "");
        daily.ship(PRIMARY, 10);
        daily.rollOver(PRIMARY);

        assertThat(replication.of(daily.name).catchUp().indices()).extracting(IndexStatus::index)
                .containsExactly(daily.name);
        daily.assertCompleteInBoth();
    }

    @Test
    void aDeletedStreamIsRetiredAndExpiresAndItsNameCanReturn() {
        replication.keepDeleted(Duration.ofDays(7));
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        replication.catchUp();

        shop.call(PRIMARY, "DELETE", "/_data_stream/@", "");
        logs.ledger.clear();
        logs.ship(PRIMARY, 4);
        assertThat(replication.catchUp().retired()).hasSize(2);
        assertThat(logs.generations(STANDBY)).containsExactly(1);
        logs.assertCompleteInBoth();

        shop.call(PRIMARY, "DELETE", "/_data_stream/@", "");
        assertThat(replication.onceAfter(Duration.ZERO).retired()).hasSize(3);
        assertThat(logs.generations(STANDBY)).isEmpty();
        assertThat(replication.onceAfter(Duration.ofDays(8)).retired()).as("the copy with a smaller successor")
                .hasSize(1);
    }

    @Test
    void theOnlyCopyCanExpireWhileReplicationIsOff() {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.rollOver(PRIMARY);
        logs.define(PRIMARY, 2, "");
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        logs.expire(PRIMARY);
        logs.expire(PRIMARY);

        assertThat(replication.catchUp().retired()).hasSize(1);

        assertThat(logs.generations(STANDBY)).containsExactly(3);
        logs.assertCompleteInBoth();
    }

    @Test
    void anEmptyStreamOfTheTargetIsReplacedAndOneWithLinesNeedsAResync() {
        logs.ship(PRIMARY, 10);
        var foreign = new Logs(shop, "@");
        foreign.define(STANDBY, 1, "'code': {'type': 'long'}");
        foreign.ship(STANDBY, 3);
        foreign.rollOver(STANDBY);

        replication.assertFails(FailureCode.TARGET_OCCUPIED);
        foreign.assertComplete(STANDBY);

        assertThat(replication.resync("@", Outcome.CAUGHT_UP).retired()).singleElement()
                .satisfies(kept -> assertThat(shop.count(STANDBY, kept)).isEqualTo(3));
        assertThat(logs.generations(STANDBY)).containsExactly(1);
        logs.assertCompleteInBoth();
    }

    @Test
    void aLineInAGenerationThatOnlyTheTargetHasStopsTheStream() {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.rollOver(STANDBY);
        replication.catchUp();

        new Logs(shop, "@").ship(STANDBY, 1);

        replication.assertFails(FailureCode.FOREIGN_WRITE);
        replication.resync("@", Outcome.CAUGHT_UP);
        logs.assertCompleteInBoth();
    }

    @Test
    void aResyncKeepsEachGenerationOnce() {
        for (int generation = 1; generation <= 4; generation++) {
            logs.ship(PRIMARY, 10);
            logs.rollOver(PRIMARY);
        }
        replication.catchUp();
        logs.rollOver(STANDBY);
        new Logs(shop, "@").ship(STANDBY, 1);

        assertThat(replication.resync("@", Outcome.CAUGHT_UP).retired()).hasSize(5);
        assertThat(replication.events).filteredOn(event -> event.contains("removed the empty data stream")).hasSize(1);
        logs.assertCompleteInBoth();
    }

    @Test
    void anAliasThatTheTargetHasRolledOverIsReportedAtOnce() {
        var aliased = new Logs(shop, "@-web");
        shop.create("@-web-000001", 1, "'aliases': {'@-web': {'is_write_index': true}}");
        aliased.ship(PRIMARY, 10);
        replication.catchUp();
        aliased.rollOver(STANDBY);
        replication.limit = Duration.ofSeconds(30);

        assertThat(replication.once(Outcome.INCOMPLETE).problems()).singleElement()
                .asString()
                .contains("has rolled it over in the target");
    }

    @Test
    void anEngineThatRejectsUpsertsIsRefused() throws IOException {
        logs.ship(PRIMARY, 10);
        try (var proxy = new FaultyProxy(shop.target)) {
            shop.target = proxy.url();
            proxy.api = (_, path, body) -> path.contains("/_bulk") && body.contains("\"upsert\"")
                    ? Optional.of(new FaultyProxy.Answer(200, shop.expand(
                            "{'items': [{'update': {'status': 400, 'error': {'type': 'illegal_argument_exception', 'reason': 'no'}}}]}")))
                    : Optional.empty();

            assertThat(replication.assertFails(FailureCode.UNSUPPORTED_INDEX).message()).contains("upsert", "queue");
        }
    }

    /** A process is killed at random moments of its initial sync, and a second one runs beside it. */
    @Test
    void aStreamRollsOverAndExpiresDuringItsInitialSyncAndAfterKills() throws Exception {
        var random = new Random(Long.getLong("seed", 1));
        for (int generation = 1; generation <= 4; generation++) {
            logs.ship(PRIMARY, 1_000);
            logs.rollOver(PRIMARY);
        }
        var processes = new ArrayDeque<>(List.of(replication.start(), replication.start()));
        for (int step = 0; step < 120; step++) {
            logs.ship(PRIMARY, 1 + random.nextInt(40));
            int number = logs.ledger.ceilingKey(random.nextInt(logs.ledger.lastKey()));
            switch (random.nextInt(20)) {
                case 0, 1 -> logs.rollOver(PRIMARY);
                case 2 -> {
                    if (logs.generations(PRIMARY).size() > 1) {
                        logs.expire(PRIMARY);
                    }
                }
                case 3 -> {
                    processes.removeFirst().kill9();
                    processes.addLast(replication.start());
                }
                case 4, 5, 6, 7 -> logs.update(PRIMARY, number, "v" + step);
                case 8, 9, 10 -> logs.delete(PRIMARY, number);
                default -> Thread.sleep(500);
            }
        }

        logs.awaitCompleteInBoth();
        replication.assertNeverStopped();
    }
}
