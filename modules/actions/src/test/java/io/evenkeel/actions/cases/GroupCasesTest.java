package io.evenkeel.actions.cases;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.actions.InstanceHealth.PreState;
import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.gate.Gates;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.NodePreflight;
import io.evenkeel.core.facts.ScalingInstance.Machine;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.AutoScalingInstance;
import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.RecordingLauncher;
import io.evenkeel.testkit.aws.SdkClients;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.autoscaling.AutoScalingClient;
import software.amazon.awssdk.services.autoscaling.model.Activity;

/** Auto Scaling groups as teams run them: what the adapters read of them, and what the gates say before a call. */
@Tag("slow")
@ExtendWith(SdkCredentials.class)
class GroupCasesTest {

    private static final ClusterId CLUSTER = new ClusterId("primary");

    private final RecordingLauncher launcher = new RecordingLauncher();
    private final AwsEndpoint aws =
            AwsEndpoint.start(AwsEndpointSettings.defaults().withReplacementDelay(Duration.ofMillis(100)), launcher);
    private final AwsAdapters adapters = AwsAdapters.open(Duration.ofSeconds(10), aws.uri());
    private final AutoScalingClient client = new SdkClients(aws.uri()).autoScaling();

    @AfterEach
    void close() {
        client.close();
        adapters.close();
        aws.close();
    }

    private List<String> group(int size, String region) throws Exception {
        aws.defineGroup(new AutoScalingGroupSpec("data", 0, 9, size, List.of("us-east-1a"), Duration.ZERO,
                Map.of("cluster", "search"), region)).get(10, TimeUnit.SECONDS);
        return aws.instances("data").stream().map(AutoScalingInstance::id).toList();
    }

    /** Asks the gates about the instance, in a cluster with one node on each of the others. */
    private List<GateAnswer> blocking(String instance, Map<String, String> members) {
        var ages = Arrays.stream(FactGroup.values()).collect(Collectors.toMap(read -> read, _ -> Duration.ZERO));
        var none = ClusterFacts.none(CLUSTER);
        var read = adapters.autoScalingGroups().states(List.of("data"));
        var facts = new ClusterFacts(CLUSTER, "run", new TreeMap<>(ages),
                new Membership(new TreeSet<>(members.keySet()), new TreeSet<>(), new TreeMap<>(members)), none.copies(),
                none.allocation(), new TreeMap<>(), new TreeMap<>(Map.of("other", new NodeDisk(1, 1))), read.groups());
        var dead = Optional.<Outcome>of(new Outcome.Failure(FailureReason.CONNECT_REFUSED, "refused"));
        return Gates
                .preflight(new ReplaceInstance(new NodeId(CLUSTER, "d1"), "data", instance),
                        new NodePreflight(facts, dead, null), SafetyPolicy.defaults().facts())
                .stream()
                .filter(answer -> !answer.isYes())
                .toList();
    }

    @Test
    void aNodeOfAWholeGroupMayBeReplaced() throws Exception {
        var ids = group(3, "");
        assertThat(blocking(ids.getFirst(), Map.of("d2", ids.get(1)))).isEmpty();
    }

    @Test
    void aSecondNodeOnTheInstanceProtectsIt() throws Exception {
        var ids = group(2, "");
        assertThat(blocking(ids.getFirst(), Map.of("d1-b", ids.getFirst()))).extracting(answer -> answer.gate().label())
                .containsExactly("instance");
    }

    @Test
    void aGroupThatCannotLaunchBlocksWithTheReasonOfAws() throws Exception {
        var ids = group(3, "");
        launcher.failLaunches(1_000_000);
        client.setDesiredCapacity(request -> request.autoScalingGroupName("data").desiredCapacity(4));
        await().untilAsserted(() -> assertThat(blocking(ids.getFirst(), Map.of())).singleElement()
                .satisfies(
                        answer -> assertThat(answer.detail()).contains("data has 3 of 4 in service", "no capacity")));
        launcher.failLaunches(0);
        await().untilAsserted(() -> assertThat(blocking(ids.getFirst(), Map.of())).isEmpty());
    }

    /** Two instances that count 4 each are what a group with the desired capacity 7 has. */
    @Test
    void aGroupWithWeightsMayHaveMoreThanItsDesiredCapacity() throws Exception {
        aws.defineGroup(
                new AutoScalingGroupSpec("data", 0, 16, 7, List.of("us-east-1a"), Duration.ZERO, Map.of(), "", 4))
                .get(10, TimeUnit.SECONDS);
        var ids = aws.instances("data").stream().map(AutoScalingInstance::id).toList();
        assertThat(ids).hasSize(2);
        assertThat(blocking(ids.getFirst(), Map.of())).isEmpty();
        client.setDesiredCapacity(request -> request.autoScalingGroupName("data").desiredCapacity(4));
        await().untilAsserted(() -> assertThat(aws.instances("data")).hasSize(1));
        assertThat(blocking(aws.instances("data").getFirst().id(), Map.of())).isEmpty();
    }

    /** Such as with a KMS key that Auto Scaling may not use: it launches instances in a loop, and each fails. */
    @Test
    void theNextLaunchDoesNotHideWhyTheLastOneFailed() throws Exception {
        var ids = group(2, "");
        launcher.holdLaunches();
        launcher.failLaunches(1);
        client.setDesiredCapacity(request -> request.autoScalingGroupName("data").desiredCapacity(3));
        await().untilAsserted(() -> assertThat(
                client.describeScalingActivities(request -> request.autoScalingGroupName("data")).activities())
                .extracting(Activity::statusCodeAsString)
                .startsWith("PreInService", "Failed"));
        assertThat(blocking(ids.getFirst(), Map.of())).singleElement()
                .satisfies(answer -> assertThat(answer.detail()).contains("no capacity"));
        launcher.letLaunchesGo();
    }

    /**
     * Teams suspend these processes, so that an overloaded node keeps its data. AWS would accept the call and do
     * nothing.
     */
    @Test
    void aGroupThatMayNotEndInstancesIsLeftAlone() throws Exception {
        var ids = group(2, "");
        client.suspendProcesses(
                request -> request.autoScalingGroupName("data").scalingProcesses("Terminate", "ReplaceUnhealthy"));
        assertThat(blocking(ids.getFirst(), Map.of())).singleElement()
                .satisfies(answer -> assertThat(answer.detail())
                        .isEqualTo("data has ReplaceUnhealthy, Terminate suspended"));
    }

    /** Such as a load balancer whose health check fails on every new instance. */
    @Test
    void noNodeIsEndedWhileAnotherHealthCheckEndsInstances() throws Exception {
        var ids = group(3, "");
        launcher.holdLaunches();
        client.setInstanceHealth(
                request -> request.instanceId(ids.get(1)).healthStatus("Unhealthy").shouldRespectGracePeriod(false));
        assertThat(blocking(ids.getFirst(), Map.of())).extracting(answer -> answer.gate().label())
                .containsExactly("capacity");
        await().untilAsserted(() -> assertThat(launcher.terminated()).containsExactly(ids.get(1)));
        assertThat(blocking(ids.getFirst(), Map.of())).extracting(answer -> answer.gate().label())
                .containsExactly("capacity");
        launcher.letLaunchesGo();
        await().untilAsserted(() -> assertThat(blocking(ids.getFirst(), Map.of())).isEmpty());
    }

    @Test
    void copiesOnALeavingInstanceDoNotCount() throws Exception {
        var ids = group(3, "");
        client.putLifecycleHook(request -> request.autoScalingGroupName("data")
                .lifecycleHookName("drain")
                .lifecycleTransition("autoscaling:EC2_INSTANCE_TERMINATING")
                .heartbeatTimeout(600));
        client.terminateInstanceInAutoScalingGroup(
                request -> request.instanceId(ids.get(1)).shouldDecrementDesiredCapacity(true));
        var leaving = requireNonNull(adapters.autoScalingGroups().states(List.of("data")).groups().get("data"));
        assertThat(requireNonNull(leaving.instances().get(ids.get(1))).lifecycleState()).isEqualTo("Terminating:Wait");
        assertThat(leaving.inService()).isEqualTo(2);
        assertThat(blocking(ids.getFirst(), Map.of("d2", ids.get(1)))).singleElement()
                .satisfies(answer -> assertThat(answer.gate()).isEqualTo(GateName.LAST_COPY));
    }

    @Test
    void standbyWarmPoolAndRefreshAreSeen() throws Exception {
        var ids = group(3, "");
        client.putWarmPool(request -> request.autoScalingGroupName("data").minSize(2));
        client.enterStandby(request -> request.autoScalingGroupName("data")
                .instanceIds(ids.get(1))
                .shouldDecrementDesiredCapacity(true));
        assertThat(blocking(ids.getFirst(), Map.of())).as("nothing is missing").isEmpty();
        assertThat(blocking(ids.get(1), Map.of())).extracting(answer -> answer.gate().label())
                .containsExactly("instance");
        client.startInstanceRefresh(request -> request.autoScalingGroupName("data"));
        assertThat(blocking(ids.getFirst(), Map.of())).extracting(answer -> answer.gate().label())
                .containsExactly("foreign-operation");
    }

    @Test
    void fiftyOneGroupsTakeSeveralCallsAndAMissingOneIsNamed() {
        var names = IntStream.range(0, 51).mapToObj(number -> "group-" + number).toList();
        names.forEach(name -> aws
                .defineGroup(new AutoScalingGroupSpec(name, 0, 1, 0, List.of("us-east-1a"), Duration.ZERO, Map.of()))
                .join());
        assertThat(adapters.autoScalingGroups().states(names).groups()).hasSize(51);
        assertThat(adapters.autoScalingGroups().states(List.of("group-1", "renamed")).problem())
                .contains("no Auto Scaling group renamed in us-east-1");
    }

    @Test
    void aGroupIsFoundByItsTag() throws Exception {
        group(1, "");
        var found = adapters.autoScalingGroups().states(List.of("tag:cluster=search"));
        assertThat(found.groups()).containsOnlyKeys("data");
        assertThat(found.problem()).isNull();
    }

    @Test
    void anInstanceIsFoundInItsRegionAndNeverGoneBecauseItIsNotListed() throws Exception {
        var ids = group(1, "eu-west-1");
        assertThat(adapters.instanceHealth().read(ids.getFirst())).isEqualTo(new PreState.Unlisted("us-east-1"));
        var there = adapters.in(new AwsPlace("eu-west-1", null));
        assertThat(there.instanceHealth().read(ids.getFirst())).isEqualTo(new PreState.Healthy("data"));
        assertThat(there.autoScalingGroups().ended("data", ids)).isEmpty();
        client.close();
        there.instanceHealth().markUnhealthy(ids.getFirst());
        await().untilAsserted(() -> assertThat(launcher.terminated()).containsExactlyElementsOf(ids));
        await().untilAsserted(
                () -> assertThat(there.autoScalingGroups().ended("data", ids)).containsExactlyElementsOf(ids));
        assertThat(there.instanceHealth().read(ids.getFirst())).isEqualTo(new PreState.Gone());
    }

    @Test
    void aRoleIsAssumedForAClusterInAnotherAccount() throws Exception {
        var ids = group(1, "");
        var role = "arn:aws:iam::210987654321:role/evenkeel";
        assertThat(adapters.in(new AwsPlace("us-east-1", role)).instanceHealth().read(ids.getFirst()))
                .isEqualTo(new PreState.Healthy("data"));
        assertThat(aws.journal().calls()).anySatisfy(call -> {
            assertThat(call.action()).isEqualTo("AssumeRole");
            assertThat(call.parameters()).containsEntry("RoleArn", role);
        });
    }

    @Test
    void aRunningMachineIsToldFromALostOne() throws Exception {
        var ids = group(2, "");
        aws.impair(ids.getFirst());
        var data = requireNonNull(adapters.autoScalingGroups().states(List.of("data")).groups().get("data"));
        assertThat(ids).extracting(id -> requireNonNull(data.instances().get(id)).machine())
                .containsExactly(Machine.IMPAIRED, Machine.RUNNING);
    }
}
