package io.evenkeel.replication.service;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Engine;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The comparison finds a wrong copy that replication calls complete, and takes no lag for a difference. */
@Tag("long")
@Tag("replication")
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class CopyComparisonFaultIT extends ShopFixture {

    @AutoClose
    private final ReplicatedService service =
            new ReplicatedService(new DecisionPolicy.Service(new ServiceId("search"), PRIMARY, STANDBY),
                    Map.of(PRIMARY, new ReplicatedCluster(replication.connectAsSuperuser(PRIMARY)), STANDBY,
                            new ReplicatedCluster(replication.connectAsSuperuser(STANDBY))),
                    Map.of(), Map.of(), Pace.DEFAULT);
    private final AtomicReference<ReplicationStatus> status = new AtomicReference<>();
    private final AtomicReference<Flaw> reported = new AtomicReference<>();
    private final CopyComparison comparison = new CopyComparison(service,
            () -> Optional.of(new CopyComparison.Running(PRIMARY, status.get(), (_, flaw) -> reported.set(flaw))),
            InstantSource.system());

    /** Lets replication catch up, and the comparison finish one sample and begin the next. */
    private Optional<ProblemReported> catchUpAndCompare() throws Exception {
        status.set(replication.catchUp());
        comparison.takeTurn(Duration.ZERO);
        return comparison.findDifferences();
    }

    @Test
    void aDocumentThatReplicationHasCopiedWronglyFiresTheAlertUntilItIsRewritten() throws Exception {
        shop.write("@", IntStream.range(0, 100), 1);
        shop.change(PRIMARY, "7=77");
        try (var proxy = new FaultyProxy(shop.source)) {
            shop.source = proxy.url();
            proxy.rewrite = body -> body.replace(": 77}", ": 78}");
            assertThat(catchUpAndCompare()).as("a suspect is not confirmed yet").isEmpty();
        }
        shop.source = shop.url(PRIMARY);

        var alert = catchUpAndCompare().orElseThrow();

        assertThat(List.of(alert.name(), alert.status(), alert.severity())).containsExactly(AlertName.DOCUMENTS_DIFFER,
                Alert.Status.FIRING, Severity.WARN);
        assertThat(alert.lines()).anyMatch(line -> line.contains(shop.name) && line.contains("document 7 "));
        assertThat(reported.get()).returns(1L, Flaw::missing).returns(null, Flaw::undeleted);

        shop.change(PRIMARY, "7=1");
        assertThat(catchUpAndCompare()).map(ProblemReported::status).contains(Alert.Status.RESOLVED);
    }

    @Test
    void aCopyWhoseSearchesOmitTheVectorsWarnsButLacksNothing() throws Exception {
        assumeTrue(TwoClusters.BOTH.stream().allMatch(cluster -> clusters.engine(cluster) == Engine.ELASTICSEARCH_9));
        String index = """
                {'settings': {'mapping.exclude_source_vectors': %s},
                 'mappings': {'properties': {'v': {'type': 'dense_vector', 'dims': 2}}}}""";
        shop.call(PRIMARY, "PUT", "/@", index.formatted(false));
        status.set(replication.catchUp());
        // Replication would not create such a copy, so it is built by hand.
        shop.call(STANDBY, "DELETE", "/@", "");
        shop.call(STANDBY, "PUT", "/@", index.formatted(true));
        TwoClusters.BOTH.forEach(cluster -> shop.call(cluster, "PUT", "/@/_doc/7?refresh=true", "{'v': [3, 4]}"));
        var past = new CopyComparison(service,
                () -> Optional.of(new CopyComparison.Running(PRIMARY, status.get(), (_, flaw) -> reported.set(flaw))),
                InstantSource.fixed(Instant.EPOCH));

        past.takeTurn(Duration.ZERO);
        past.takeTurn(Duration.ZERO);

        var alert = past.findDifferences().orElseThrow();
        assertThat(List.of(alert.status(), alert.severity())).containsExactly(Alert.Status.FIRING, Severity.WARN);
        assertThat(alert.lines()).anyMatch(line -> line.contains("document 7 ") && line.contains("Resync"));
        assertThat(reported.get()).returns(0L, Flaw::missing).returns(null, Flaw::undeleted);
    }

    @Test
    void writesAndDeletesWithinTheLagAreNoDifference() throws Exception {
        replication.createAndCatchUp(10);
        status.set(replication.catchUp());
        shop.change(PRIMARY, "1=2 2= 3= new=2");
        shop.call(PRIMARY, "POST", "/@/_refresh", "");
        comparison.takeTurn(Duration.ZERO);
        comparison.takeTurn(Duration.ZERO);
        assertThat(comparison.findDifferences()).as("replication has not passed the sample").isEmpty();

        status.set(replication.catchUp());
        shop.change(PRIMARY, "1=3 2=3 4= 5= new=");
        comparison.takeTurn(Duration.ZERO);

        assertThat(comparison.findDifferences()).map(ProblemReported::status).contains(Alert.Status.RESOLVED);
        assertThat(reported.get().undeleted()).isNull();
    }

    @Test
    void deletedDocumentsThatAreStillInTheCopyAreReported() throws Exception {
        replication.createAndCatchUp(10);
        status.set(replication.catchUp());
        shop.change(PRIMARY, "1= 2= 3=");
        shop.call(PRIMARY, "POST", "/@/_refresh", "");
        shop.call(STANDBY, "POST", "/@/_refresh", "");
        // With a clock in the past, replication seems to have passed the sample, although it has missed the deletes.
        var misled = new CopyComparison(service,
                () -> Optional.of(new CopyComparison.Running(PRIMARY, status.get(), (_, flaw) -> reported.set(flaw))),
                InstantSource.fixed(Instant.EPOCH));

        misled.takeTurn(Duration.ZERO);
        misled.takeTurn(Duration.ZERO);

        assertThat(reported.get()).returns(0L, Flaw::missing).returns(3L, Flaw::undeleted);
    }
}
