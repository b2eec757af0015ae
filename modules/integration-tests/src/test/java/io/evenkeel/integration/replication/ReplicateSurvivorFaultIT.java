package io.evenkeel.integration.replication;

import static io.evenkeel.core.decision.event.RewindPermit.Mode.AUTOMATIC;
import static io.evenkeel.core.decision.event.RewindPermit.Mode.STOPPED;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.integration.replication.ShopService.HOLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicatedData.Cause;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reports of real writers allow a failover if the other cluster has the data, and only then. */
@Tag("long")
@Tag("replication")
final class ReplicateSurvivorFaultIT extends ShopServiceFixture {

    /** Replication refuses an index with this mapping. */
    private static final String FILTERED = "'mappings': {'_source': {'excludes': ['secret']}}";

    @AutoClose
    private FaultyProxy primary;
    @AutoClose
    private FaultyProxy standby;
    private volatile @Nullable Instant diedAt;

    @BeforeEach
    void startProxies() throws IOException {
        primary = new FaultyProxy(shop.source);
        standby = new FaultyProxy(shop.target);
        shop.source = primary.url();
        shop.target = standby.url();
    }

    /** Returns the writer, when the standby has the documents. Each has the price 1. */
    private ChildProcess start(int documents) throws IOException, InterruptedException {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, documents), 1);
        return startService();
    }

    private ChildProcess startWithoutWaiting() throws IOException, InterruptedException {
        service = new ShopService(shop, clusters, broker.bootstrapServers(), registry.url());
        return service.startWriter();
    }

    private void killPrimary() {
        diedAt = Instant.now();
        primary.fault = (_, _) -> FaultyProxy.DROP;
    }

    private void stop(ChildProcess writer) {
        writer.stop(Duration.ofSeconds(10));
    }

    private DataVerdict judge(ClusterId survivor) {
        return service.judge(survivor, diedAt);
    }

    private void assertTakesOver(ClusterId survivor) {
        assertThat(judge(survivor)).isInstanceOf(DataVerdict.CaughtUp.class);
    }

    private void assertBlocked(ClusterId survivor) {
        assertThat(judge(survivor)).isInstanceOf(DataVerdict.Behind.class);
    }

    /** Returns the next reports of the writer about a cluster, without leaving one out. */
    private List<ReplicatedData> awaitChecks(ClusterId cluster, int count) {
        var began = Instant.now();
        var checks = new ArrayList<ReplicatedData>();
        await().atMost(Shop.LIMIT).pollInterval(Duration.ofMillis(150)).until(() -> {
            var data = service.read(cluster).data();
            if (data != null && data.checkedAt().isAfter(checks.isEmpty() ? began : checks.getLast().checkedAt())) {
                checks.add(data);
            }
            return checks.size() >= count;
        });
        return checks;
    }

    private static List<Cause> causes(ReplicatedData data) {
        return data.flaws().stream().map(Flaw::cause).toList();
    }

    @Test
    void aHalfSyncedStandbyBlocksAlsoAfterARestartOfTheWriter() throws Exception {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, 1_000), 1);
        var batches = new AtomicInteger();
        standby.fault = (path, _) -> path.contains("/_bulk") && batches.incrementAndGet() > 1 ? 429 : 0;
        var writer = startWithoutWaiting();
        await().atMost(Shop.LIMIT).until(() -> batches.get() > 2 && shop.count(STANDBY, "@") > 0);
        killPrimary();
        assertThat(shop.count(STANDBY, "@")).isLessThan(900);
        assertBlocked(STANDBY);

        stop(writer);
        service.startWriter();

        assertThat(awaitChecks(STANDBY, 2)).allMatch(data -> causes(data).contains(Cause.INITIAL_SYNC));
        assertBlocked(STANDBY);
    }

    @Test
    void aWriterThatStartsWhileTheSourceIsDeadKeepsAGoodVerdictAndNoticesForeignDeletes() throws Exception {
        var writer = start(1_000);
        killPrimary();
        writer.kill9();
        service.startWriter();
        assertThat(awaitChecks(STANDBY, 2)).allMatch(data -> data.flaws().isEmpty());
        assertTakesOver(STANDBY);

        shop.change(STANDBY, "0= 1= 2= 3= 4= 5=2 6=2 7=2 8=2 9=2 stray=1");
        assertThat(awaitChecks(STANDBY, 1).getLast().flaws())
                .containsExactly(new Flaw(Cause.FOREIGN_WRITES, shop.name, 10, 1_000, false));
        assertTakesOver(STANDBY);

        shop.change(STANDBY, "10=");
        awaitChecks(STANDBY, 1);
        assertBlocked(STANDBY);
    }

    @Test
    void aStandbyThatHasLostHalfOfItsDocumentsBlocksInEachReportOfANewWriter() throws Exception {
        var writer = start(1_000);
        killPrimary();
        awaitChecks(STANDBY, 1);
        shop.bulk(STANDBY, "@", IntStream.range(0, 500).mapToObj(id -> "{'delete': {'_id': '" + id + "'}}"));
        awaitChecks(STANDBY, 1);
        assertBlocked(STANDBY);

        stop(writer);
        service.startWriter();

        assertThat(awaitChecks(STANDBY, 3)).extracting(ReplicatedData::flaws)
                .containsOnly(List.of(new Flaw(Cause.FOREIGN_WRITES, shop.name, 500, 1_000, false)));
    }

    @Test
    void aRefusedIndexWithDocumentsBlocksInEachReportOfANewWriter() throws Exception {
        shop.create("@", 1, FILTERED);
        shop.write("@", IntStream.range(0, 1_000), 1);
        var writer = startWithoutWaiting();
        service.awaitState(STANDBY, State.REFUSED);
        awaitChecks(STANDBY, 1);
        assertBlocked(STANDBY);

        stop(writer);
        service.startWriter();

        assertThat(awaitChecks(STANDBY, 3)).extracting(ReplicatedData::flaws).noneMatch(List::isEmpty);
    }

    /** The index {@code @} is empty and refused, and the standby has all documents of the other one. */
    private void startWithEmptyRefusedIndex() throws IOException, InterruptedException {
        shop.create("@", 1, FILTERED);
        shop.create("@-orders", 1, "");
        shop.write("@-orders", IntStream.range(0, 10), 1);
        startWithoutWaiting();
        service.awaitState(STANDBY, State.REFUSED);
        shop.awaitEqual("@-orders");
        awaitChecks(STANDBY, 2);
        assertTakesOver(STANDBY);
    }

    @Test
    void anEmptyRefusedIndexBlocksNothingIfThePrimaryDiesJustAfterAPoll() throws Exception {
        startWithEmptyRefusedIndex();

        // The writer reads these statistics up to a second after the poll that they belong to.
        primary.fault = (path, _) -> {
            if (!path.contains("forbid_closed_indices")) {
                return 0;
            }
            killPrimary();
            return FaultyProxy.DROP;
        };
        await().atMost(Shop.LIMIT).until(() -> diedAt != null);
        awaitChecks(STANDBY, 2);

        assertTakesOver(STANDBY);
    }

    @Test
    void anEmptyRefusedIndexBlocksNothingIfItsDataNodeDiesBeforeTheMaster() throws Exception {
        startWithEmptyRefusedIndex();

        shop.loseShard(PRIMARY, 0);
        awaitChecks(STANDBY, 3);

        assertTakesOver(STANDBY);
    }

    @Test
    void anOldIndexThatJoinsTheServiceByAnAliasBlocksUntilItIsCopied() throws Exception {
        shop.create("archive-@", 1, "");
        shop.write("archive-@", IntStream.range(0, 1_000), 1);
        start(10);
        standby.fault = (path, _) -> path.contains("/_bulk") ? 429 : 0;

        shop.call(PRIMARY, "PUT", "/archive-@/_alias/@-all", "");
        // Its documents count as missing once the index is older than maxLag.
        awaitChecks(STANDBY, 16);
        killPrimary();

        assertThat(shop.count(STANDBY, "archive-@")).isZero();
        assertBlocked(STANDBY);
    }

    @Test
    void rolloversAndDeletionsCauseNoFlawAndARebuildOnlyUntilItIsCopied() throws Exception {
        shop.create("@-000001", 1, "'aliases': {'@.live': {'is_write_index': true}}");
        start(100);
        var checks = new ArrayList<ReplicatedData>();

        for (int round = 1; round <= 3; round++) {
            shop.write("@.live", IntStream.range(0, 100), round);
            shop.call(PRIMARY, "POST", "/@.live/_rollover", "");
            checks.addAll(awaitChecks(STANDBY, 1));
            shop.call(PRIMARY, "DELETE", "/@-00000" + round + ",@", "");
            shop.write("@", IntStream.range(0, 100), round);
            checks.addAll(awaitChecks(STANDBY, 2));
        }

        assertThat(checks).flatExtracting(ReplicatedData::flaws)
                .allMatch(flaw -> flaw.cause() == Cause.REPLACEMENT && shop.name.equals(flaw.index()));
        shop.awaitEqual("@");
        assertThat(awaitChecks(STANDBY, 2).getLast().flaws()).isEmpty();
    }

    private void blockWritesOfPrimary(String value) {
        shop.call(PRIMARY, "PUT", "/@/_settings", "{'index.blocks.write': " + value + "}");
    }

    /** Does what a planned switch does, and leaves the write block in place. */
    private void switchToStandby() {
        blockWritesOfPrimary("true");
        service.awaitCaughtUp(STANDBY);
        service.moveTo(STANDBY, STOPPED, new TrafficMove(Instant.now(), true));
        service.awaitState(PRIMARY, State.REWINDING, HOLD);
    }

    @Test
    void afterAVerifiedSwitchReplicationReversesWithoutAWaitAndKeepsALateWrite() throws Exception {
        shop.create("@", 2, "'mappings': {'properties': {'parts': {'type': 'nested'}}}");
        shop.bulk(PRIMARY, "@", IntStream.range(0, 100)
                .mapToObj("{'index': {'_id': '%d'}}\n{'price': 1, 'parts': [{'a': 1}, {'a': 2}]}"::formatted));
        startService();
        shop.change(PRIMARY, "1=2 2= 3=2");
        switchToStandby();
        assertTakesOver(PRIMARY);
        shop.change(STANDBY, "3= 4=3 5= a=3");

        blockWritesOfPrimary("null");
        service.permitRewind(AUTOMATIC);

        assertThat(awaitChecks(PRIMARY, 4)).flatExtracting(ReplicatedData::flaws).isEmpty();
        await().atMost(Duration.ofSeconds(6)).until(() -> service.readCaughtUp(PRIMARY) instanceof CallResult.Done);
        assertThat(shop.changes(PRIMARY, 100)).isEqualTo("1=2 2= 3= 4=3 5= a=3");
        assertThat(service.read(PRIMARY).unreplicated()).isZero();

        shop.change(PRIMARY, "6=4");
        shop.change(STANDBY, "6=3");
        service.awaitState(PRIMARY, State.WRITTEN);
        assertThat(shop.changes(PRIMARY, 100)).contains("6=4");
        assertTakesOver(PRIMARY);
    }

    /** Case 231. The new writer has only the report of the old one. */
    @Test
    void afterAVerifiedSwitchARestoreOfTheOldClusterBlocksAlthoughTheNewOneIsDead() throws Exception {
        var writer = start(200);
        shop.call(PRIMARY, "PUT", "/_snapshot/@", "{'type': 'fs', 'settings': {'location': '@'}}");
        shop.call(PRIMARY, "PUT", "/_snapshot/@/old?wait_for_completion=true", "{'indices': '@'}");
        shop.write("@", IntStream.range(200, 800), 1);
        switchToStandby();
        standby.fault = (_, _) -> FaultyProxy.DROP;
        stop(writer);
        service.startWriter();
        assertThat(awaitChecks(PRIMARY, 2)).allMatch(data -> data.flaws().isEmpty());

        shop.call(PRIMARY, "POST", "/@/_close", "");
        shop.call(PRIMARY, "POST", "/_snapshot/@/old/_restore?wait_for_completion=true", "{'indices': '@'}");

        assertThat(awaitChecks(PRIMARY, 2).getLast().flaws())
                .containsExactly(new Flaw(Cause.HISTORY_CHANGED, shop.name));
    }

    /** Case 237. */
    @Test
    void anEditedPatternKeepsTheVerdictAndCopiesNothingAgain() throws Exception {
        var writer = start(1_000);
        var copy = shop.get(STANDBY,
                "/@/_stats/indexing?filter_path=indices.*.uuid,indices.*.primaries.indexing.index_total");
        for (String entries : List.of("{name: '@', syncedBy: replication, maxLag: 1m}",
                "{name: '@-*', syncedBy: replication}, {name: '@*', syncedBy: replication}")) {
            stop(writer);
            service.editIndices(entries);
            writer = service.startWriter();
            service.awaitCaughtUp(STANDBY);
            assertThat(service.read(STANDBY).data().flaws()).isEmpty();
        }

        assertThat(shop.get(STANDBY,
                "/@/_stats/indexing?filter_path=indices.*.uuid,indices.*.primaries.indexing.index_total"))
                .isEqualTo(copy);
    }

    @Test
    void aWriteToTheOldClusterRightAfterTheUnblockIsSavedByARewind() throws Exception {
        start(100);
        switchToStandby();
        shop.change(STANDBY, "2=3");

        blockWritesOfPrimary("null");
        shop.change(PRIMARY, "1=2");
        service.permitRewind(AUTOMATIC);

        service.awaitCaughtUp(PRIMARY);
        assertThat(shop.changes(PRIMARY, 100)).isEqualTo("2=3");
        assertThat(service.unreplicated(1, "")).isEqualTo("1:PENDING");
    }

    @Test
    void afterAVerifiedSwitchClosingTheSourceOfAClosedCopyHelpsAsAdvised() throws Exception {
        shop.create("@-old", 1, "");
        shop.write("@-old", IntStream.range(0, 10), 1);
        start(10);
        shop.call(PRIMARY, "POST", "/@-old/_close", "");
        switchToStandby();
        assertThat(judge(PRIMARY).detail()).contains("or close the source");

        shop.call(STANDBY, "POST", "/@-old/_close", "");

        assertThat(awaitChecks(PRIMARY, 3).getLast().flaws()).isEmpty();
    }

    @Test
    void aClosedIndexWithUnreplicatedWritesIsNotRewound() throws Exception {
        stop(start(10));
        shop.change(PRIMARY, "1=2");
        shop.call(PRIMARY, "POST", "/@/_close", "");
        service.moveTo(STANDBY, AUTOMATIC, new TrafficMove(Instant.now(), false));
        service.startWriter();

        service.awaitState(PRIMARY, State.REFUSED);

        assertBlocked(PRIMARY);
        shop.call(PRIMARY, "POST", "/@/_open", "");
        assertThat(shop.changes(PRIMARY, 10)).isEqualTo("1=2");
    }

    @Test
    void aStandbyThatHasHadTheTrafficNeedsItsRewindAlsoIfReplicationNeverReversed() throws Exception {
        start(1_000);
        switchToStandby();
        shop.change(STANDBY, "a=3 b=3 1=3");

        // The standby fails before the unblock, so the traffic returns. Then the standby recovers.
        blockWritesOfPrimary("null");
        service.moveTo(PRIMARY, AUTOMATIC, new TrafficMove(Instant.now(), false));

        assertThat(causes(awaitChecks(STANDBY, 3).getLast())).as("%s", judge(STANDBY)).contains(Cause.NEEDS_REWIND);
    }

    @Test
    void aRewindListsTheNewFilterOfAnAliasThatItUndoes() throws Exception {
        shop.create("@-orders", 1, "'aliases': {'@.cheap': {'filter': {'term': {'price': 1}}}}");
        shop.write("@-orders", IntStream.range(0, 10), 1);
        stop(start(10));
        shop.call(PRIMARY, "PUT", "/@-orders/_alias/@.cheap", "{'filter': {'term': {'price': 2}}}");
        service.moveTo(STANDBY, AUTOMATIC, new TrafficMove(Instant.now(), false));
        service.startWriter();

        service.awaitCaughtUp(PRIMARY);

        assertThat(shop.get(PRIMARY, "/_alias/@.cheap").findPath("price").asInt()).isEqualTo(1);
        assertThat(service.read(PRIMARY).unreplicated()).isEqualTo(1);
    }
}
