package io.evenkeel.probe.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ClusterUuids;
import io.evenkeel.core.cluster.Member;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.NodeTarget.Phase;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.HealthInput.ClusterExpected;
import io.evenkeel.probe.discovery.TargetPlan.Known;
import io.evenkeel.probe.discovery.TargetPlan.Present;
import io.evenkeel.probe.discovery.TargetPlan.Sources;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TargetPlanTest {

    private static final Instant T0 = Instant.parse("2026-11-22T10:00:00Z");
    private static final ClusterId CLUSTER = new ClusterId("search");
    private static final Vantage A = new Vantage("a", "zone-a");
    private static final Vantage B = new Vantage("b", "zone-b");
    private static final ClusterExpected CLUSTER_EXPECTED = new ClusterExpected(CLUSTER, List.of(A, B));
    private static final String I1 = "i-0000000000000001";
    private static final String I2 = "i-0000000000000002";
    private static final Optional<List<GroupInstance>> NO_GROUPS = Optional.of(List.of());
    private static final Optional<Set<String>> DATA = Optional.of(Set.of("data"));
    private static final Optional<List<SeenNode>> UNSEEN = Optional.empty();

    private final TargetPlan plan = plan(List.of());

    @Test
    void allVantagesOfAClusterAreExpectedInOneOrder() {
        var other = new TargetPlan(CLUSTER, List.of(B, A), plan.settings());

        assertThat(plan.next(new Present(Map.of(), null), sources(UNSEEN, NO_GROUPS), T0))
                .isEqualTo(other.next(new Present(Map.of(), null), sources(UNSEEN, NO_GROUPS), T0))
                .containsExactly(new TargetChange.PutCluster(CLUSTER_EXPECTED));
    }

    @Test
    void aMemberBecomesATarget() {
        var target = added(plan, seen("n1", "e1"), NO_GROUPS);

        assertThat(target).isEqualTo(target("n1", "e1", null, Phase.EXPECTED));
    }

    @Test
    void unchangedTargetsAreNotPublishedAgain() {
        assertThat(next(plan, listed(seen("n1", "e1")), NO_GROUPS, target("n1", "e1", null, Phase.EXPECTED))).isEmpty();
    }

    @Test
    void anExpectedNodeStaysExpectedWhenItIsNoLongerListed() {
        var known = target("n1", "e1", null, Phase.EXPECTED);

        assertThat(next(plan, listed(seen("n2", "e2")), NO_GROUPS, known, target("n2", "e2", null, Phase.EXPECTED)))
                .isEmpty();
        assertThat(next(plan, listed(), NO_GROUPS, known)).isEmpty();
        assertThat(next(plan, UNSEEN, NO_GROUPS, known)).isEmpty();
    }

    @Test
    void aRestartedProcessIsANewIncarnation() {
        assertThat(put(plan, listed(seen("n1", "e2")), NO_GROUPS, target("n1", "e1", null, Phase.EXPECTED)))
                .isEqualTo(target("n1", "e2", null, Phase.EXPECTED));
    }

    @Test
    void aMemberWithoutAUrlIsATargetThatIsNotWatchedUntilItLeaves() {
        var silent = new SeenNode(new Member("id-n1", "n1", "no address"), "e1", null, DATA, Map.of());

        var target = added(plan, silent, NO_GROUPS);

        assertThat(target).matches(node -> !node.isWatched() && node.phase() == Phase.EXPECTED)
                .extracting(node -> node.member().problem())
                .isEqualTo("no address");
        assertThat(put(plan, listed(), NO_GROUPS, target).phase()).isEqualTo(Phase.RETIRED);
    }

    @Test
    void aMemberWithoutAUrlKeepsItsLastOne() {
        var silent = new SeenNode(member("n1"), "e1", null, DATA, Map.of("zone", "zone-a"));

        assertThat(next(plan, listed(silent), NO_GROUPS, target("n1", "e1", null, Phase.EXPECTED))).isEmpty();
    }

    @Test
    void aConfiguredNodeIsExpectedBeforeItHasResponded() {
        var configured = plan(List.of(), new StaticNode("n1", "http://10.0.0.9:9200", "zone-c", Set.of("master")));

        assertThat(put(configured, UNSEEN, NO_GROUPS))
                .isEqualTo(new NodeTarget(new NodeId(CLUSTER, "n1"), NodeTarget.UNSEEN, "http://10.0.0.9:9200",
                        "zone-c", List.of("master"), null, List.of(A, B), Phase.EXPECTED));
    }

    @Test
    void aNodeThatDoesNotReportItsRolesKeepsThem() {
        var hanging = new SeenNode(member("n1"), "e1", null, Optional.empty(), Map.of("zone", "zone-a"));

        assertThat(next(plan, listed(hanging), NO_GROUPS, target("n1", "e1", null, Phase.EXPECTED))).isEmpty();
    }

    @Test
    void configurationWinsOverElasticsearchExceptForTheIncarnation() {
        var configured = plan(List.of(), new StaticNode("n1", "http://10.0.0.9:9200", "", Set.of()));

        var target = added(configured, seen("n1", "e1"), NO_GROUPS);

        assertThat(target.url()).isEqualTo("http://10.0.0.9:9200");
        assertThat(target.zone()).isEqualTo("zone-a");
        assertThat(target.roles()).containsExactly("data");
        assertThat(target.incarnation()).isEqualTo("e1");
    }

    @Test
    void aNodeNamedAfterAnInstanceBelongsToIt() {
        var target = added(grouped(), seen(I1, "e1"), instances(instance(I1, "InService")));

        assertThat(target).isEqualTo(target(I1, I1, "hot", Phase.EXPECTED));
    }

    @Test
    void aNodeWithTheInstanceAttributeBelongsToIt() {
        var target = added(grouped(), owned("n1", I1), instances(instance(I1, "InService")));

        assertThat(target).isEqualTo(target("n1", I1, "hot", Phase.EXPECTED));
    }

    @Test
    void withoutAZoneOfItsOwnTheNodeGetsThatOfItsInstance() {
        var zoneless = new SeenNode(member(I1), "e1", "http://10.0.0.1:9200", DATA, Map.of());

        assertThat(added(grouped(), zoneless, instances(instance(I1, "InService"))).zone()).isEqualTo("zone-a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Terminating", "Terminating:Wait", "Terminating:Proceed"})
    void aPlannedTerminationRetires(String lifecycle) {
        var known = target("n1", I1, "hot", Phase.EXPECTED);

        assertThat(put(grouped(), listed(owned("n1", I1)), instances(instance(I1, lifecycle)), known))
                .isEqualTo(known.withPhase(Phase.RETIRING));
        assertThat(put(grouped(), UNSEEN, instances(instance(I1, lifecycle)), known))
                .as("also when Elasticsearch can't be asked")
                .isEqualTo(known.withPhase(Phase.RETIRING));
    }

    @Test
    void anUnhealthyInstanceThatIsStillInServiceStaysExpected() {
        var unhealthy = new GroupInstance(I1, "hot", "zone-a", "InService", "Unhealthy");

        assertThat(next(grouped(), listed(), instances(unhealthy), target("n1", I1, "hot", Phase.EXPECTED))).isEmpty();
    }

    @Test
    void anOlderListDoesNotMakeARetiringNodeExpectedAgain() {
        assertThat(next(grouped(), listed(owned("n1", I1)), instances(instance(I1, "InService")),
                target("n1", I1, "hot", Phase.RETIRING))).isEmpty();
    }

    @Test
    void aNodeIsRetiredWhenItsInstanceIsTerminatedEvenIfItIsStillAMember() {
        var known = target("n1", I1, "hot", Phase.RETIRING);
        var others = instances(instance(I1, "Terminated"), instance(I2, "InService"));

        assertThat(put(grouped(), listed(), others, known)).isEqualTo(known.withPhase(Phase.RETIRED));
        assertThat(put(grouped(), listed(owned("n1", I1)), others, known)).isEqualTo(known.withPhase(Phase.RETIRED));
    }

    @Test
    void aRetiredNodeStaysRetiredWhileItsInstanceIsStillListed() {
        assertThat(next(grouped(), listed(owned("n1", I1)), instances(instance(I2, "InService")),
                target("n1", I1, "hot", Phase.RETIRED))).isEmpty();
    }

    @Test
    void aNewInstanceWithAnOldNameIsExpected() {
        assertThat(put(grouped(), listed(owned("n1", I2)), instances(instance(I2, "InService")),
                target("n1", I1, "hot", Phase.RETIRED))).isEqualTo(target("n1", I2, "hot", Phase.EXPECTED));
    }

    @Test
    void groupsThatCannotBeListedChangeNothing() {
        var failed = Optional.<List<GroupInstance>>empty();

        for (var phase : Phase.values()) {
            assertThat(next(grouped(), listed(seen(I1, "e1")), failed, target(I1, I1, "hot", phase))).isEmpty();
            assertThat(next(grouped(), UNSEEN, failed, target(I1, I1, "hot", phase))).isEmpty();
        }
    }

    @Test
    void anInstanceThatIsOnlyNotListedRetiresNothing() {
        var known = target("n1", I1, "hot", Phase.EXPECTED);

        assertThat(next(grouped(), listed(owned("n1", I1)), instances(), known)).isEmpty();
        assertThat(next(grouped(), UNSEEN, instances(), known)).isEmpty();
        assertThat(next(grouped(), listed(), instances(), known)).isEmpty();
        assertThat(next(grouped(), listed(), instances(instance(I2, "InService")), known)).isEmpty();
    }

    @Test
    void aGroupThatIsNoLongerConfiguredRetiresNothing() {
        assertThat(next(plan, listed(), instances(), target("n1", I1, "hot", Phase.EXPECTED))).isEmpty();
    }

    @Test
    void aRetiredTargetIsDeletedAfterSevenDaysAndNotUpdatedBefore() {
        var retired = target("n1", I1, "hot", Phase.RETIRED);
        var moved = new TargetPlan(CLUSTER, List.of(A), grouped().settings());
        var sources = sources(listed(), instances(instance(I2, "InService")));
        var present =
                new Present(Map.of(retired.node(), new Known(retired, T0)), new ClusterExpected(CLUSTER, List.of(A)));

        assertThat(moved.next(present, sources, T0.plus(Duration.ofDays(7)).minusMillis(1))).isEmpty();
        assertThat(moved.next(present, sources, T0.plus(Duration.ofDays(7))))
                .containsExactly(new TargetChange.Delete(retired.node()));
    }

    @Test
    void twoAgentsWithTheSameSourcesAgreeAfterOneRound() {
        var sources = sources(listed(seen("n1", "e1"), owned("n2", I1)), instances(instance(I1, "InService")));
        var first = grouped().next(new Present(Map.of(), null), sources, T0);
        var nodes = new HashMap<NodeId, Known>();
        for (var change : first) {
            if (change instanceof TargetChange.PutNode(var target)) {
                nodes.put(target.node(), new Known(target, T0));
            }
        }

        assertThat(nodes).hasSize(2);
        assertThat(grouped().next(new Present(nodes, CLUSTER_EXPECTED), sources, T0)).isEmpty();
    }

    @Test
    void nodesWithTheSameNameAreDifferentTargets() {
        var first = next(plan, listed(node("a1", "es", I1), node("b2", "es", I2)), NO_GROUPS);

        assertThat(nodes(first)).extracting(node -> node.node().name(), node -> node.member().id())
                .containsExactly(tuple("es-a1", "a1"), tuple("es-b2", "b2"));
        assertThat(next(plan, listed(node("b2", "es", I2)), NO_GROUPS, nodes(first))).as("one left").isEmpty();
    }

    @Test
    void aNodeKeepsItsNameWhenAnotherOneGetsTheSame() {
        var known = nodes(next(plan, listed(node("b2", "es", I2)), NO_GROUPS));

        var change = put(plan, listed(node("a1", "es", I1), node("b2", "es", I2)), NO_GROUPS, known);

        assertThat(known).extracting(node -> node.node().name()).containsExactly("es");
        assertThat(change.node().name()).isEqualTo("es-a1");
    }

    @Test
    void aNewNodeWithTheSameNameOnTheSameInstanceReplacesTheOldOne() {
        var known = nodes(next(grouped(), listed(node("a1", "es", I1)), instances(instance(I1, "InService"))));

        var change = put(grouped(), listed(node("b2", "es", I1)), instances(instance(I1, "InService")), known);

        assertThat(change).extracting(node -> node.node().name(), node -> node.member().id(), NodeTarget::phase)
                .containsExactly("es", "b2", Phase.EXPECTED);
    }

    @Test
    void aMissingNodeStaysExpectedWhenAnotherInstanceInServiceHasItsName() {
        var both = instances(instance(I1, "InService"), instance(I2, "InService"));
        var known = nodes(next(grouped(), listed(node("a1", "es", I1)), both));

        assertThat(put(grouped(), listed(node("b2", "es", I2)), both, known).node().name()).isEqualTo("es-b2");
    }

    @ParameterizedTest
    @CsvSource({"data 1, data_1", "zone/a@host, zone_a_host", "größe, gr__e"})
    void aNodeMayHaveAnyName(String name, String readable) {
        var target = put(plan, listed(node("a1", name, I1)), NO_GROUPS);

        assertThat(target.node().name()).isEqualTo(readable);
        assertThat(target.member().name()).isEqualTo(name);
    }

    @Test
    void aNodeThatTwoAgentsNamedDifferentlyKeepsOneName() {
        var one = nodes(next(plan, listed(node("a1", "es", I1)), NO_GROUPS))[0];
        var other = new NodeTarget(one.node().with("a1"), one.member(), one.incarnation(), one.url(), one.zone(),
                one.roles(), null, one.vantages(), Phase.EXPECTED);

        assertThat(put(plan, listed(node("a1", "es", I1)), NO_GROUPS, one, other))
                .isEqualTo(other.withPhase(Phase.RETIRED));
    }

    @Test
    void aRenamedNodeGetsItsNewName() {
        var group = instances(instance(I1, "InService"));
        var before = nodes(next(grouped(), listed(node("a1", "old", I1)), group));

        var after = nodes(next(grouped(), listed(node("a1", "new", I1)), group, before));

        assertThat(after).extracting(node -> node.node().name(), NodeTarget::phase)
                .containsExactly(tuple("new", Phase.EXPECTED), tuple("old", Phase.RETIRED));
        assertThat(next(grouped(), listed(node("a1", "new", I1)), group, after)).isEmpty();
    }

    @Test
    void aSharedNameInTheConfigurationMeansNoneOfTheNodes() {
        var configured = plan(List.of(), new StaticNode("es", "http://10.0.0.9:9200", "", Set.of()),
                new StaticNode("b2", "http://10.0.0.8:9200", "", Set.of()));

        assertThat(nodes(next(configured, listed(node("a1", "es", I1), node("b2", "es", I2)), NO_GROUPS)))
                .extracting(NodeTarget::url)
                .containsExactly("http://10.0.0.1:9200", "http://10.0.0.8:9200");
    }

    private static SeenNode node(String id, String name, String instance) {
        return new SeenNode(new Member(id, name, null), "e-" + id, "http://10.0.0.1:9200", DATA,
                Map.of("instance_id", instance));
    }

    private static NodeTarget[] nodes(List<TargetChange> changes) {
        return changes.stream().map(change -> ((TargetChange.PutNode) change).target()).toArray(NodeTarget[]::new);
    }

    private static Sources sources(Optional<List<SeenNode>> members, Optional<List<GroupInstance>> instances) {
        return new Sources(members, instances, ClusterUuids.NONE);
    }

    private static TargetPlan plan(List<String> groups, StaticNode... nodes) {
        return new TargetPlan(CLUSTER, List.of(A, B),
                DiscoverySettings.of(List.of("http://10.0.0.1:9200"), List.of(nodes), groups));
    }

    private static TargetPlan grouped() {
        return plan(List.of("hot"));
    }

    private static SeenNode seen(String name, String ephemeralId) {
        return new SeenNode(member(name), ephemeralId, "http://10.0.0.1:9200", DATA, Map.of("zone", "zone-a"));
    }

    private static SeenNode owned(String name, String instance) {
        return new SeenNode(member(name), "e", "http://10.0.0.1:9200", DATA,
                Map.of("zone", "zone-a", "instance_id", instance));
    }

    private static GroupInstance instance(String id, String lifecycle) {
        return new GroupInstance(id, "hot", "zone-a", lifecycle, "Healthy");
    }

    private static Member member(String name) {
        return new Member("id-" + name, name, null);
    }

    private static NodeTarget target(String name, String incarnation, @Nullable String group, Phase phase) {
        return new NodeTarget(new NodeId(CLUSTER, name), member(name), incarnation, "http://10.0.0.1:9200", "zone-a",
                List.of("data"), group, List.of(A, B), phase);
    }

    private static Optional<List<SeenNode>> listed(SeenNode... nodes) {
        return Optional.of(List.of(nodes));
    }

    private static Optional<List<GroupInstance>> instances(GroupInstance... instances) {
        return Optional.of(List.of(instances));
    }

    private static List<TargetChange> next(TargetPlan plan, Optional<List<SeenNode>> members,
            Optional<List<GroupInstance>> instances, NodeTarget... known) {
        var nodes = Arrays.stream(known).collect(Collectors.toMap(NodeTarget::node, target -> new Known(target, T0)));
        return plan.next(new Present(nodes, CLUSTER_EXPECTED), sources(members, instances), T0);
    }

    private static NodeTarget put(TargetPlan plan, Optional<List<SeenNode>> members,
            Optional<List<GroupInstance>> instances, NodeTarget... known) {
        var changes = next(plan, members, instances, known);
        assertThat(changes).singleElement().isInstanceOf(TargetChange.PutNode.class);
        return ((TargetChange.PutNode) changes.getFirst()).target();
    }

    private static NodeTarget added(TargetPlan plan, SeenNode member, Optional<List<GroupInstance>> instances) {
        return put(plan, listed(member), instances);
    }
}
