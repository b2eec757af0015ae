package io.evenkeel.events.testing;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.action.Mandate;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.BlockState;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.Readiness;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.event.Steering;
import io.evenkeel.core.decision.event.Stop;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.decision.event.TrafficMove;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.core.facts.DefinitionReading;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.core.facts.IndexData;
import io.evenkeel.core.facts.MetricHistory;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.facts.ScalingInstance;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.facts.WriteActivity;
import io.evenkeel.core.facts.WriteAttempts;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.core.health.event.Cause;
import io.evenkeel.core.health.event.ClusterCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterStatus;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.Evidence;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.SearchQuality;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.event.Voters;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.notification.Link;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.probe.AuthProblem;
import io.evenkeel.core.probe.ClusterView;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.ClusterProbed;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.NodeReported;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import io.evenkeel.core.probe.ProbeResult.Timing;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.core.probe.Proof;
import io.evenkeel.core.probe.SearchProgress;
import io.evenkeel.core.probe.SearchSample;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.Tick;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One event of each type. Every field has a different value, and none its default, so that tests notice swapped fields.
 */
public final class SampleEvents {

    public static final Instant T0 = Instant.parse("2026-11-22T10:00:00.123456Z");
    public static final ClusterId CLUSTER = new ClusterId("search-eu");
    public static final NodeId NODE = new NodeId(CLUSTER, "data-1");

    private static final ProbeSource SOURCE =
            new ProbeSource("vantage-a", "eu-west-1a", "host-7/4711", "boot-9", 42, "paused for 3 s");
    private static final Timing TIMING = new Timing(Duration.ofNanos(1_234_000), Duration.ofMillis(7),
            Duration.ofSeconds(30), Duration.ofMillis(12));
    private static final NodeTarget TARGET = new NodeTarget(NODE, new Member("id-5", "data 1", "no address"), "i-0abc",
            "http://10.0.0.7:9200", "eu-west-1b", List.of("data", "ingest"), "asg-data",
            List.of(new Vantage("vantage-a", "eu-west-1a"), new Vantage("vantage-b", "eu-west-1b")),
            NodeTarget.Phase.RETIRING);
    private static final Cause CAUSE =
            new Cause(List.of(FailureReason.CONNECT_REFUSED, FailureReason.RESET), true, Consequence.REPLACE);
    private static final List<Vote> VOTES = List.of(new Vote("vantage-a", "eu-west-1a", Vote.State.DOWN, 3),
            new Vote("vantage-b", "eu-west-1b", Vote.State.RECOVERING, 1));
    private static final List<Evidence> EVIDENCE =
            List.of(new Evidence(SOURCE, T0.minusSeconds(3), Purpose.CONFIRMATION, true, "200 OK"));
    private static final Voters VOTERS = new Voters(3, 1, 2);
    private static final ActionRequest REPLACE = new ActionRequest("req-1", "inc-1",
            new Command.ReplaceInstance(NODE, "asg-data", "i-0abc", GateName.CAPACITY), T0, T0.plusSeconds(300), 77,
            "rev-1", "DOWN for 60 s");

    private SampleEvents() {}

    public static NodeTarget target() {
        return TARGET;
    }

    public static ActionRequest replaceRequest() {
        return REPLACE;
    }

    public static NodeProbed nodeProbed(FailureReason reason) {
        return new NodeProbed(NODE, "i-0abc", SOURCE, Purpose.CONFIRMATION, new Outcome.Failure(reason, "said no"),
                TIMING);
    }

    public static Alert alert(Alert.Severity severity) {
        return new Alert("inc-1", 2, Alert.Status.RESOLVED, severity, NODE.toString(),
                new TreeMap<>(Map.of("name", "NodeDown", "cluster", "primary")), "data-1 is back",
                List.of("replaced i-0abc"), "evenkeel why inc-1", T0.minusSeconds(60), T0);
    }

    private static Notification notification() {
        return new Notification("inc-1", 3, 2, Notification.Kind.REMINDER, Alert.Severity.PAGE,
                List.of("pager", "chat"), new TreeMap<>(Map.of("cluster", "primary")), "2 alerts of primary",
                List.of(alert(Alert.Severity.WARN), alert(Alert.Severity.PAGE)), 2, 1, "ann",
                List.of(new Link("Runbook", "https://runbooks.example.org/NodeDown")), T0.minusSeconds(60), T0);
    }

    private static ClusterFacts facts() {
        var ages = new TreeMap<FactGroup, Duration>();
        for (var group : FactGroup.values()) {
            ages.put(group, Duration.ofMillis(10 + ages.size()));
        }
        return new ClusterFacts(CLUSTER, "host-7/4711", ages,
                new ClusterFacts.Membership(new TreeSet<>(List.of("data-1", "m-1")), new TreeSet<>(List.of("m-1")),
                        new TreeMap<>(Map.of("data-1", "i-0abc"))),
                new ClusterFacts.Copies(
                        new TreeMap<>(Map.of("data-1", new ClusterFacts.LastCopies(2, List.of("a[0]", "b[1]")))),
                        new ClusterFacts.LastCopies(1, List.of("c[0]")), new TreeSet<>(List.of("i-0def"))),
                new ClusterFacts.Allocation(1, 2, 4, 3, ClusterView.HealthStatus.YELLOW),
                new TreeMap<>(Map.of("data-2", new ClusterFacts.Shutdown("RESTART", "upgrade"))),
                new TreeMap<>(Map.of("data-1", new ClusterFacts.NodeDisk(11, 12))),
                new TreeMap<>(Map.of("asg-data",
                        new ScalingGroup(3,
                                new TreeMap<>(Map.of("i-1",
                                        new ScalingInstance("eu-west-1a", "Terminating:Wait", true, 2,
                                                ScalingInstance.Machine.ENDED, "10.0.0.7"))),
                                List.of("Terminate"), "InProgress", "no capacity"))),
                new TreeMap<>(Map.of(FactGroup.SCALING, "no Auto Scaling group logs")));
    }

    public static List<Object> events() {
        return List
                .of(nodeProbed(FailureReason.CONNECT_REFUSED),
                        new ClusterStatus(new ClusterId("primary"), ClusterState.FAILED, Instant.ofEpochSecond(9), 2,
                                "dead", Voters.NONE, null, Instant.ofEpochSecond(5)),
                        new DrillRun("3f9a", "stop-node", Author.verified("ann"), new ServiceId("search"),
                                new DrillRun.Target(DrillRun.Scope.NODE, CLUSTER, "data-1", "i-0abc",
                                        "10.0.0.1"),
                                DrillRun.Status.RUNNING, "stop-node", Instant.EPOCH,
                                new DrillRun.Result(Duration.ofMinutes(3), Duration.ofSeconds(7), "<h1>PASSED</h1>")),
                        new NodeProbed(NODE, "i-0abc", SOURCE, Purpose.SCHEDULED, new Outcome.Success(), TIMING),
                        new ClusterProbed(CLUSTER, SOURCE,
                                new ClusterView(3, 2, Proof.FAILED, ClusterView.HealthStatus.RED,
                                        ClusterView.Master.ABSENT, "no_shard_available"),
                                TIMING),
                        new ClusterProbed(CLUSTER, SOURCE,
                                new ClusterView(3, 3, Proof.SERVED, ClusterView.HealthStatus.GREEN,
                                        ClusterView.Master.SEEN,
                                        new ClusterView.Members.Listed(new TreeSet<>(List.of("data-1", "data-2"))),
                                        AuthProblem.REFUSED, "", new ClusterView.Endpoint("https://lb", Proof.GONE),
                                        List.of(new SearchSample("https://lb", SearchSample.Result.UNANSWERED,
                                                Duration.ofMillis(7))),
                                        SearchProgress.STALLED),
                                TIMING),
                        new NodeReported(NODE, "i-0abc", SOURCE, new Outcome.Failure(FailureReason.SLOW, "2 s"),
                                TIMING),
                        new Tick("run-1", 99, new Tick.PolicyPointer("rev-1", 3), "search-eu"), TARGET,
                        new ClusterExpected(CLUSTER, TARGET.vantages(), new ClusterUuids("uuid-1", "uuid-2")),
                        new NodeTransition(TARGET, NodeState.SUSPECT, NodeState.DOWN, T0, 12, 11, T0.minusSeconds(9),
                                CAUSE, "3 failures", VOTES, EVIDENCE, "rev-1", VOTERS),
                        new NodeStatus(TARGET, NodeState.FLAPPING, T0, 12, CAUSE, "5 changes"),
                        new VantageTransition(CLUSTER, TARGET.vantages().getFirst(), VantageState.VOTING,
                                VantageState.UNRELIABLE, T0, 13, 12, "40 of 40 targets of other clusters fail",
                                "rev-1"),
                        new ClusterTransition(CLUSTER, ClusterState.HEALTHY, ClusterState.FAILED,
                                ClusterCause.OBSERVERS, T0, 14, 13, T0.minusSeconds(8), "canary fails", VOTERS, VOTES,
                                EVIDENCE, "rev-1", "NullPointerException", SearchQuality.OUTAGE),
                        new ClusterStatus(CLUSTER, ClusterState.QUORUM_LOST, T0, 14, "1 of 3 voters", VOTERS,
                                new SearchQuality(SearchQuality.Finding.SLOW, 2, 2, 30, 800, true, List.of("data-1")),
                                null),
                        new FailoverTransition(new ServiceId("search"), CLUSTER,
                                new ServicePhase.Switching(new ClusterId("standby")), T0, 16, 15, "inc-2",
                                "primary FAILED"),
                        new ServiceStatus(new ServiceId("search"), CLUSTER,
                                new ServicePhase.Switching(new ClusterId("standby")), T0, 17,
                                new Steering(Steering.Mode.BLIND, true, "no agent reports"),
                                List.of(FallbackAlias.remove(CLUSTER, "primary is FAILED"),
                                        new FallbackAlias(new ClusterId("standby"), FallbackAlias.Wish.SET,
                                                "it has the data", T0, T0.plusSeconds(1))),
                                new RewindPermit(RewindPermit.Mode.MANUAL, "dry run", "alex holds primary",
                                        "primary is DEGRADED"),
                                new TrafficMove(T0, true),
                                new Readiness(List.of(new Readiness.Block(GateName.CATCH_UP, "behind")),
                                        List.of(new Readiness.Block(GateName.HOLD, "held"))),
                                BlockState.FENCE),
                        new FallbackAliasReading(new ServiceId("search"), CLUSTER, true,
                                "the credentials are rejected"),
                        new FallbackAliasReading(new ServiceId("search"), CLUSTER, null, "no answer"),
                        new ActionVerdict("inc-1", NODE.toString(), Action.REPLACE_INSTANCE, Verdict.DRY_RUN,
                                "not armed",
                                List.of(new GateAnswer(GateName.HOLD, GateAnswer.Answer.YES, "none"),
                                        new GateAnswer(GateName.REPLACE_AFTER, GateAnswer.Answer.WAIT, "1 of 60 s",
                                                T0.plusSeconds(59))
                                                .endedBy(List.of(new Remedy.Approve("inc-1", null),
                                                        new Remedy.Approve("inc-1", new ServiceId("search")),
                                                        new Remedy.Arm(Subject.everything(), null),
                                                        new Remedy.Disarm(Subject.parse("search"), Action.FAIL_OVER),
                                                        new Remedy.Hold(Subject.parse("primary/data-1")),
                                                        new Remedy.Release(OperatorOverride.Kind.HOLD,
                                                                Subject.parse("primary"), "3f9a1c2b"),
                                                        new Remedy.Resume(new Subject.Zone("zone-a")),
                                                        new Remedy.Switch(new ServiceId("search"),
                                                                new ClusterId("standby"), GateName.CATCH_UP))),
                                        GateAnswer.noData(GateName.ALLOCATION, "too old")),
                                "req-1", T0, T0.plusSeconds(5), 12L, "rev-1",
                                List.of(new ActionVerdict.FactAge("COPIES", Duration.ofMillis(1_500)))),
                        new ActionVerdict("inc-2", "search", Action.FAIL_OVER, Verdict.REFUSE, "held", List.of(), null,
                                T0, null, null, "rev-1", List.of()),
                        new OperationProgress("inc-1", NODE.toString(), Action.REPLACE_INSTANCE, "req-1",
                                OperationStep.LAUNCHING, OperationProgress.Status.OVERDUE, "no capacity", T0, "rev-1"),
                        REPLACE,
                        new ActionRequest("req-2", "inc-2",
                                new Command.FailOver(new ServiceId("search"), CLUSTER, new ClusterId("search-us"), 16,
                                        true),
                                T0, T0.plusSeconds(60), 14, "rev-1", "primary FAILED"),
                        new ActionRequest("req-3", "inc-3",
                                new Command.ClusterTask(Command.ClusterTask.Kind.EXCLUDE_NODE, REPLACE.command(),
                                        "node-id"),
                                T0, T0.plusSeconds(60), 0, "r1", "requested",
                                new Mandate(Author.verified("ann"), T0, List.of(GateName.EVIDENCE))),
                        new ActionOutcome(REPLACE, ActionOutcome.Status.ALREADY_DONE, "host-7/4711", 2,
                                T0.plusSeconds(30), T0, "already terminating", "aws undo", 7L),
                        alert(Alert.Severity.WARN), notification(),
                        new Delivery("inc-1", 3, "pager", "chat", Delivery.Outcome.HANDED_OVER, 4, "r-1", "503",
                                Delivery.Rejections.SOME, T0),
                        RunProblems.acls("host-1", "kafka-acls.sh").withLabel("zone", "a"),
                        new Stop("storm/a@1", new StopCause(StopCause.Kind.STORM, "a", "3 of 5"), Stop.Status.IMPOSED,
                                "storm", T0, "rev-1"),
                        facts(), ClusterFacts.none(CLUSTER),
                        new PolicyRecord("rev-1", 2, 3, "health: {failureThreshold: 3}", Author.typed("run-1")),
                        new HealthProgress(7, T0),
                        new DrillRun("run-1", "kill-primary", Author.verified("ann"), new ServiceId("search"),
                                new DrillRun.Target(DrillRun.Scope.NODE, CLUSTER, "data-1", "i-0abc", "10.0.0.1"),
                                DrillRun.Status.ABORTED, "stop-node", T0, null),
                        new DataComparison(new ServiceId("search"), Duration.ofMillis(7),
                                List.of(new DataComparison.Side(new ClusterId("standby"),
                                        List.of(new IndexData("orders", true, new IndexData.Documents(9, T0),
                                                new IndexData.Documents(7, T0.minusSeconds(1)), T0.minusSeconds(2))),
                                        List.of("orders"), true, "a history")),
                                "primary: no answer",
                                List.of(new IndexCheck(CLUSTER, "orders: HTTP 500", "orders has index.blocks.write")),
                                T0.plusSeconds(3),
                                List.of(new WriteActivity(CLUSTER, true, new WriteActivity.SeqNos("a digest", 9),
                                        new WriteAttempts(List.of("10.0.0.7"), List.of("10.0.0.8"), true, "a problem",
                                                WriteAttempts.Attribution.NAMED)))),
                        new QueueReading(new ServiceId("search"), CLUSTER, "products", Duration.ofMillis(7),
                                new QueueReading.Backlog(9, T0, 2), true, "the index has a new history",
                                new QueueReading.Comparison(new Coverage(5_000, 7, 3_000L), 3, 2, T0.plusSeconds(1),
                                        T0)),
                        new ReplicationReading(new ServiceId("search"), CLUSTER, List.of(
                                new ReplicationReading.Problem(ReplicationReading.State.WRITTEN, "shop-1", "written")),
                                3,
                                new ReplicatedData(T0, List.of(ReplicatedData.Lag.completeAsOf("shop-*", T0),
                                        new ReplicatedData.Lag("shop-*", "shop-1", false, T0, T0.minusSeconds(3), 40,
                                                new ReplicatedData.Activity(T0,
                                                        List.of(new Gaps.Gap(T0, T0.plusSeconds(1))),
                                                        new Gaps.Gap(T0, T0.plusSeconds(2))))),
                                        List.of(new ReplicatedData.Flaw(ReplicatedData.Cause.REJECTED, "shop-1", 2, 900,
                                                false, 7L, 3L),
                                                new ReplicatedData.Flaw(ReplicatedData.Cause.CLOSED, "shop-2")),
                                        T0, new SyncProgress(42, 12_000, 180L),
                                        new CopiedIndices(
                                                List.of(new CopiedIndices.Index("shop-1", 900, 40, T0,
                                                        ReplicatedData.Cause.REJECTED),
                                                        new CopiedIndices.Index("shop-2", 0, 0, null, null)),
                                                30, List.of("shop-1"), List.of("logs-*")),
                                        List.of(new ReplicatedData.Shortfall("shop", 31, 2_000, true))),
                                T0),
                        ReplicationReading.failed(new ServiceId("search"), CLUSTER, "no answer", T0),
                        new DefinitionReading(new ServiceId("search"),
                                List.of(new DefinitionDifference("shop-*", "shop-1: aliases.shop", "{}", null, true),
                                        new DefinitionDifference(null, "scripts.rank", null, "{}", false)),
                                "refused", List.of("shop-2: aliases.shop"), "standby denies GET /_security/user"),
                        new QueueReading(new ServiceId("search"), CLUSTER, "products", Duration.ZERO, null, false,
                                "no answer", null),
                        new TrafficCheck(new ServiceId("search"), Duration.ofMillis(7), "primary", "standby", true,
                                List.of("no SECONDARY record"), List.of("the permission to change it"),
                                new MetricHistory(T0, T0.plusSeconds(180), T0.plusSeconds(120), T0.plusSeconds(60)),
                                List.of(CLUSTER)));
    }

    public static <T> T first(Class<T> type) {
        return events().stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
    }
}
