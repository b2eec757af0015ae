package io.evenkeel.replication.service;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.data.Comparisons;
import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.state.Tables;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.StoredJson;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.rules.ReplicationReport;
import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.Operation;
import io.evenkeel.replication.testing.RandomOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real inventory and the real data gate on {@link ModelClusters}, with one poll per second. A
 * {@link ClientJudge} checks each verdict.
 */
final class ReplicationModel implements RandomOperations.World {

    static final Duration MAX_LAG = Duration.ofSeconds(20);
    private static final ClusterId PRIMARY = new ClusterId("primary");
    private static final ClusterId STANDBY = new ClusterId("standby");

    final ClientJudge judge;
    final ModelClusters clusters = new ModelClusters(MAX_LAG);
    private final DecisionPolicy.Service service;
    private final Comparisons comparisons = new Comparisons(new Tables());
    private Instant now = Instant.EPOCH;
    private ReplicationReport report = ReplicationReport.waiting(now, ReplicationReading.State.COPYING, "starting");
    private TargetInventory inventory;
    private @Nullable SourceView source;
    private boolean isPrimaryDead;

    ReplicationModel(boolean aliasesOnly) {
        var entry = new DirectIndex(ModelClusters.PATTERN, null, MAX_LAG, aliasesOnly);
        service = new DecisionPolicy.Service(new ServiceId("shop"), PRIMARY, STANDBY, DirectIndices.of(entry));
        judge = new ClientJudge(MAX_LAG, Duration.ofSeconds(3), Duration.ZERO,
                name -> !aliasesOnly || name.equals(RandomOperations.ALIAS), () -> now);
        inventory = new TargetInventory(service.replicated(), report, Pace.DEFAULT);
    }

    @Override
    public void apply(Operation operation) {
        judge.begin(operation.toString());
        clusters.apply(operation, now);
        judge.record(operation);
    }

    void killPrimary() {
        isPrimaryDead = true;
        judge.noteSourceDown(true);
        comparisons.noteOutage(new ClusterTransition(PRIMARY, ClusterState.HEALTHY, ClusterState.FAILED, now, 2, 1, now,
                "dead", Voters.of(3, 1), List.of(), List.of(), "r1"));
    }

    /** The next writer knows only the stored report. */
    void restartWriter() throws ReplicationException {
        inventory = new TargetInventory(service.replicated(),
                StoredJson.read(StoredJson.write(report), ReplicationReport.class, "report"), Pace.DEFAULT);
        source = null;
    }

    @Override
    public void watch(Duration time) {
        for (var end = now.plus(time); now.isBefore(end);) {
            now = now.plusSeconds(1);
            if (!isPrimaryDead) {
                source = clusters.poll(now);
            }
            var data = inventory.update(source, clusters.readCopies(), now);
            report = inventory.complete(report.at(now).with(data), List.of());
            comparisons.add(new ReplicationReading(service.id(), STANDBY, List.of(), 0, data, now), now);
            compareLikeAnAgent();
            judge.check(verdicts(), data, clusters::searchStandby);
        }
    }

    /** The agents find documents in both clusters, so the writer's report decides. */
    private void compareLikeAnAgent() {
        var some = new IndexData.Documents(1, null);
        var indices = List.of(new IndexData(ModelClusters.PATTERN, true, some, some, null));
        var sides = Stream.of(PRIMARY, STANDBY).map(cluster -> new DataComparison.Side(cluster, indices, List.of()));
        comparisons.add(new DataComparison(service.id(), Duration.ZERO, sides.toList(), null), null, now);
    }

    @Override
    public void watchUntilReady() {
        watch(Duration.ofSeconds(5));
        verdicts().forEach((move, verdict) -> judge.require(verdict.allowsMove(), move + " is not possible again",
                verdict.detail()));
    }

    Map<Strictness, DataVerdict> verdicts() {
        var verdicts = new EnumMap<Strictness, DataVerdict>(Strictness.class);
        for (var move : Strictness.values()) {
            verdicts.put(move, comparisons.about(service, STANDBY, now).judge(move));
        }
        return verdicts;
    }
}
