package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a failover, a rewind makes the old primary a copy again, and loses none of its acknowledged writes. */
@Tag("slow")
@Tag("on-whole-opensearch")
final class RewindFaultIT extends ShopFixture {

    private static final int DOCUMENTS = 100;
    private static final String WRITTEN_TO_PRIMARY = "1=2 2=2 3=2 4= 5= 6= a=2 b=2 c=2";
    private static final String WRITTEN_TO_STANDBY = "2=3 3= 5=3 6= 7=3 8= b=3 c=2 d=3";

    @BeforeEach
    void replicate() {
        replication.createAndCatchUp(DOCUMENTS);
    }

    private void failOverWithUnreplicatedWrites() {
        shop.change(PRIMARY, WRITTEN_TO_PRIMARY);
        shop.change(STANDBY, WRITTEN_TO_STANDBY);
    }

    @Test
    void eachUndoneWriteIsSavedAndOnlyThoseWithoutAConflictAreAppliedAgain() throws Exception {
        failOverWithUnreplicatedWrites();

        replication.rewind();
        shop.reverse();
        replication.assertFails(FailureCode.SOURCE_IS_COPY);
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).as("a rewind only saves").isEqualTo(WRITTEN_TO_PRIMARY);
        shop.reverse();

        assertUndoneAndSaved();

        replication.recover(WriteRecovery.Mode.CREATE);
        replication.catchUp();
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("2:CONFLICT b:CONFLICT");
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2=3 3=2 4= 5=3 6= 7=3 8= a=2 b=3 c=2 d=3");
        shop.assertEqual("@");
    }

    @Test
    void aRewindThatCannotSaveTheWritesUndoesNothingAndCanBeRepeated() throws Exception {
        failOverWithUnreplicatedWrites();
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.fault = (path, _) -> path.startsWith("/evenkeel-unreplicated/_bulk") ? 503 : 0;
            assertThatThrownBy(replication::rewind).isInstanceOf(ClusterException.class);
        }
        shop.source = shop.url(PRIMARY);
        replication.assertFails(FailureCode.REVERSED);
        shop.reverse();
        replication.assertFails(FailureCode.SOURCE_IS_COPY);
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).isEqualTo(WRITTEN_TO_PRIMARY);
        shop.reverse();

        replication.rewind();

        assertUndoneAndSaved();
    }

    @Test
    void theDocumentsOfAnIndexThatBothClustersHaveCreatedAreListedAndCanBeApplied() throws Exception {
        shop.create("@-today", 2, "");
        shop.write("@-today", IntStream.range(0, 50), 1);
        shop.bulk(STANDBY, "@-today", Stream.of("{'index': {'_id': '7'}}\n{'price': 2}"));

        replication.rewind(true);
        replication.catchUp();

        assertThat(replication.judge(WriteRecovery.Mode.LIST)).hasSize(50);
        replication.recover(WriteRecovery.Mode.CREATE);
        assertThat(replication.judge(WriteRecovery.Mode.LIST)).singleElement()
                .satisfies(left -> assertThat(left.write().id() + ": " + left.reason())
                        .startsWith("7: the active cluster has another"));
        assertThat(shop.documents(STANDBY, "@-today")).hasSize(50);
    }

    @Test
    void undoneAliasChangesAndIndexDeletionsAreListedButThoseOfTheActiveClusterAreNot() throws Exception {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        shop.create("@-2", 1, "");
        shop.create("@-old", 1, "");
        replication.catchUp();
        moveLiveAlias("@-1", "@-2");
        shop.bulk(PRIMARY, "@.live", Stream.of("{'index': {'_id': '1'}}\n{}"));
        shop.call(PRIMARY, "DELETE", "/@-old", "");
        shop.call(STANDBY, "PUT", "/@/_alias/@.new", "");

        replication.rewind();
        replication.catchUp();

        assertThat(replication.judge(WriteRecovery.Mode.LIST))
                .extracting(judged -> (judged.write().index() + " " + judged.reason()).replace(shop.name, "@"))
                .containsExactlyInAnyOrder(
                        "@-1 the old cluster had removed the alias @.live. The rewind has undone that",
                        "@-2 the old cluster had added the alias @.live. The rewind has undone that",
                        "@-2 in the active cluster, the alias @.live does not point to its index",
                        "@-old the old cluster had deleted or lost this index. The rewind copies it again from the active one");
    }

    @Test
    @Tag("long")
    @Tag("replication")
    void anUndoneAliasChangeIsListedIfReplicationDiedRightAfterMovingThatAlias() throws Exception {
        shop.create("@-1", 1, "'aliases': {'@.live': {}}");
        shop.create("@-2", 1, "");
        replication.catchUp();
        moveLiveAlias("@-1", "@-2");
        replicateUntilAnAliasMoves();
        moveLiveAlias("@-2", "@-1");

        replication.rewind();

        assertThat(replication.judge(WriteRecovery.Mode.LIST))
                .extracting(judged -> (judged.write().index() + " " + judged.reason()).replace(shop.name, "@"))
                .containsExactlyInAnyOrder("@-1 the old cluster had added the alias @.live. The rewind has undone that",
                        "@-2 the old cluster had removed the alias @.live. The rewind has undone that");
    }

    private void moveLiveAlias(String from, String to) {
        shop.call(PRIMARY, "POST", "/_aliases", """
                {'actions': [{'remove': {'index': '%s', 'alias': '@.live'}},
                 {'add': {'index': '%s', 'alias': '@.live'}}]}""".formatted(from, to));
    }

    /** The request that moves the alias is the last one to reach the standby. */
    private void replicateUntilAnAliasMoves() throws IOException {
        var hasMoved = new AtomicBoolean();
        try (var proxy = new FaultyProxy(shop.target)) {
            proxy.fault = (path, forward) -> {
                if (path.startsWith("/_aliases") && !hasMoved.get()) {
                    forward.run();
                    hasMoved.set(true);
                }
                return hasMoved.get() ? FaultyProxy.DROP : 0;
            };
            shop.target = proxy.url();
            var process = replication.start();
            await().atMost(Shop.LIMIT).untilTrue(hasMoved);
            process.kill9();
            shop.target = proxy.cluster;
        }
    }

    @Test
    void aClosedIndexStopsARewindOnlyIfItHasUnreplicatedWrites() throws Exception {
        shop.create("@-old", 1, "");
        shop.write("@-old", IntStream.range(0, 5), 1);
        replication.catchUp();
        shop.change(PRIMARY, "1=2");
        shop.call(PRIMARY, "POST", "/@,@-old/_close?wait_for_active_shards=1", "");

        assertThatThrownBy(replication::rewind).hasMessageStartingWith(shop.name + " is closed");
        shop.call(PRIMARY, "POST", "/@/_open?wait_for_active_shards=1", "");
        replication.rewind();

        shop.bulk(STANDBY, "@-old", Stream.of("{'delete': {'_id': '1'}}"));
        shop.call(PRIMARY, "POST", "/@-old/_open?wait_for_active_shards=1", "");
        replication.catchUp();
        shop.assertEqual("@-old");
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("1:PENDING");
    }

    private void assertUndoneAndSaved() throws ClusterException, InterruptedException {
        replication.catchUp();
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).isEqualTo(WRITTEN_TO_STANDBY);
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo(WRITTEN_TO_STANDBY);
        assertThat(replication.recover(WriteRecovery.Mode.LIST))
                .isEqualTo("1:PENDING 2:CONFLICT 3:MISSING 4:PENDING a:MISSING b:CONFLICT");
    }

    @Test
    void writesAboveTheCheckpointAreCopiedOnlyWhenTheyAreDurableAndAreNotUndone() throws Exception {
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'translog.durability': 'async'}");
        shop.change(PRIMARY, "1=2 2=2 a=2 b=2");
        syncTranslog();
        copyAboveTheCheckpoint("1=3 2=3 a=3 b=3");
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'translog.durability': 'request'}");
        shop.change(PRIMARY, "1=4 b=");

        replication.rewind();
        replication.catchUp();

        assertThat(shop.changes(PRIMARY, DOCUMENTS)).isEqualTo("1=3 2=3 a=3 b=3");
        assertThat(replication.recover(WriteRecovery.Mode.LIST)).isEqualTo("1:PENDING b:PENDING");
    }

    /**
     * Makes the changes right before the first refresh. No second refresh succeeds, so the position stays below them.
     */
    private void copyAboveTheCheckpoint(String changes) throws IOException {
        try (var proxy = new FaultyProxy(shop.source)) {
            var refreshes = new AtomicInteger();
            var polls = new AtomicInteger();
            shop.source = proxy.url();
            proxy.fault = (path, _) -> {
                if (path.contains("/_refresh") && refreshes.getAndIncrement() == 0) {
                    shop.change(PRIMARY, changes);
                }
                polls.addAndGet(refreshes.get() > 0 && path.contains("/_stats") ? 1 : 0);
                return refreshes.get() > 1 && path.contains("/_refresh") ? 503 : 0;
            };
            var process = replication.start();
            await().atMost(Shop.LIMIT).until(() -> polls.get() > 20);
            assertThat(shop.changes(STANDBY, DOCUMENTS)).as("nothing is durable yet").isEmpty();

            syncTranslog();

            await().atMost(Shop.LIMIT).until(() -> shop.changes(STANDBY, DOCUMENTS), changes::equals);
            await().atMost(Shop.LIMIT).until(() -> refreshes.get() > 2);
            process.kill9();
        }
        shop.source = shop.url(PRIMARY);
    }

    /** Lets the global checkpoint reach all writes so far, but no later one. */
    private void syncTranslog() {
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'translog.sync_interval': '100ms'}");
        await().atMost(Shop.LIMIT).until(() -> {
            // An idle shard would advance its checkpoint only every 30 s.
            shop.call(PRIMARY, "POST", "/@/_refresh", "");
            return shop.get(PRIMARY, "/@/_stats/docs?level=shards")
                    .findValues("seq_no")
                    .stream()
                    .allMatch(shard -> shard.path("max_seq_no").equals(shard.path("global_checkpoint")));
        });
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'translog.sync_interval': '1h'}");
    }
}
