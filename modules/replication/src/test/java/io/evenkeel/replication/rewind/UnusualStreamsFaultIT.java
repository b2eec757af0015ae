package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.replication.rewind.WriteRecovery.Mode;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.Logs;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Data streams with unusual lines or generations, in both directions. */
@Tag("long")
@Tag("logs")
final class UnusualStreamsFaultIT extends ShopFixture {

    private final Logs logs = new Logs(shop, "@");

    @BeforeEach
    void requireStreams() {
        assumeTrue(clusters.engine(PRIMARY).isOpenSearch() && clusters.engine(STANDBY).isOpenSearch());
        replication.limit = Duration.ofSeconds(20);
        logs.define(PRIMARY, 1, "'event.start': {'type': 'date', 'format': 'epoch_second'}");
    }

    private void ship(String... lines) {
        shop.bulk(PRIMARY, "@", Stream.of(lines).map(line -> "{'create': {}}\n" + line));
    }

    /** An upsert would write both numbers with an exponent, which no date format accepts. */
    private void shipEpochDates() {
        ship("{'%s': 1799400000123.0, 'took': 12345678.5}".formatted(Logs.TIMESTAMP),
                "{'%s': '2027-01-01', 'event': {'start': [1799400000.123456]}}".formatted(Logs.TIMESTAMP));
    }

    private void assertEpochDates(int times) {
        assertThat(shop.count(STANDBY, "@")).isEqualTo(2 * times);
        String found = Indices.call(shop.url(STANDBY), "GET", shop.expand("/@/_search"), "").replace(" ", "");
        assertThat(found).contains(":1799400000123.0,", "[1799400000.123456]").doesNotContain("\"1799", "E7");
    }

    @Test
    void aDateThatIsANumberWithAFractionIsCopied() {
        shipEpochDates();

        replication.catchUp();

        assertEpochDates(1);
        replication.assertComparesEqual();
    }

    @Test
    void aDateThatIsANumberWithAFractionIsCarriedOver() throws Exception {
        shop.call(PRIMARY, "PUT", "/_data_stream/@", "");
        replication.catchUp();
        shipEpochDates();
        logs.rollOver(PRIMARY);
        shipEpochDates();

        replication.rewind();

        assertEpochDates(2);
        assertThat(shop.get(STANDBY, "/@/_mapping").findPath("took").path("type").asText()).isEqualTo("float");
        assertThat(replication.recover(Mode.LIST)).isEmpty();
    }

    @Test
    void oddValuesAndAnotherTimestampFieldAreCopied() {
        shop.call(PRIMARY, "PUT", "/_index_template/@", """
                {'index_patterns': ['@'], 'data_stream': {'timestamp_field': {'name': 'at'}}, 'template': {
                  'settings': {'number_of_replicas': 0},
                  'mappings': {'properties': {'raw': {'type': 'object', 'enabled': false}}}}}""");
        ship(Stream
                .of("123456789012345678901234567890", "1e999", "-0", "-0.0", "1E2", "0.1234567890123456789012", "null",
                        "{}", "[[], [null]]", "'\\ud83d'", "'\\ud83d\\ude00 \\u0000 \\/'", "{'': 1, 'a.b': 2}")
                .map(value -> "{'at': '2027-01-01', 'doc': 1, 'raw': {'value': " + value + "}}")
                .toArray(String[]::new));
        logs.rollOver(PRIMARY);

        replication.catchUp();

        shop.assertEqual("@");
        replication.assertComparesEqual();
        assertThat(shop.get(STANDBY, "/_data_stream/@").findPath("timestamp_field").path("name").asText())
                .isEqualTo("at");
    }

    @Test
    void aClosedGenerationDoesNotHoldUpTheRewind() throws Exception {
        replication.allowClose();
        new Logs(shop, "@").ship(PRIMARY, 1);
        logs.rollOver(PRIMARY);
        replication.catchUp();
        shop.call(PRIMARY, "POST", "/" + logs.indexOf(1) + "/_close", "");
        replication.catchUp();
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);

        replication.rewind();

        assertThat(shop.count(STANDBY, logs.indexOf(2))).isEqualTo(10);
    }

    @Test
    void aStreamWithoutATemplateInTheActiveClusterFollowsTheIndexThatShippersHaveCreatedThere() throws Exception {
        logs.ship(PRIMARY, 1);
        replication.catchUp();
        var other = new Logs(shop, "@-other");
        other.define(PRIMARY, 1, "");
        other.ship(PRIMARY, 10);
        other.ship(STANDBY, 10);

        replication.rewind();
        other.assertComplete(STANDBY);
        replication.catchUp();

        other.assertCompleteInBoth();
    }

    @Test
    void aRewindThatIsAbortedAtEachStepCarriesEachLineOverOnce() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        for (int generation = 1; generation <= 3; generation++) {
            logs.ship(PRIMARY, 10);
            logs.rollOver(PRIMARY);
        }

        var rewind = new SteppedRewind(shop, replication);
        for (int step = 1; !rewind.run(step, () -> {
            throw FailureCode.TRANSIENT.exception("aborted");
        }); step++) {
            assertThat(step).isLessThan(20);
            if (step == 2) {
                logs.rollOver(STANDBY);
            }
        }
        replication.catchUp();

        logs.assertCompleteInBoth();
        assertThat(replication.recover(Mode.LIST)).isEmpty();
    }

    @Test
    void linesThatArriveAfterTheRewindAreCarriedOverByTheNextOne() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        replication.rewind();
        replication.catchUp();
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        logs.ship(STANDBY, 10);
        replication.assertFails(FailureCode.FOREIGN_WRITE);

        shop.reverse();
        replication.rewind(true);
        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 10);
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void aCarriedLineThatIsDeletedBeforeReplicationResumesIsGoneInBothClusters() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        var carried = logs.ship(PRIMARY, 10);
        replication.rewind();

        logs.delete(STANDBY, carried.getFirst());
        logs.update(STANDBY, carried.getLast(), "erased");
        replication.catchUp();

        logs.assertCompleteInBoth();
    }

    @Test
    void trafficThatMovesBackToAnEmptiedGenerationLosesNoLine() throws Exception {
        logs.ship(PRIMARY, 10);
        replication.catchUp();
        logs.ship(PRIMARY, 10);
        logs.rollOver(PRIMARY);
        logs.ship(PRIMARY, 10);
        logs.ship(STANDBY, 10);
        replication.rewind();
        replication.catchUp();
        logs.ship(STANDBY, 10);
        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 10);
        logs.rollOver(STANDBY);
        logs.ship(STANDBY, 10);
        logs.ship(PRIMARY, 10);

        replication.rewind();
        logs.assertComplete(PRIMARY);
        replication.catchUp();

        logs.assertCompleteInBoth();
    }
}
