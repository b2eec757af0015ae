package io.evenkeel.core.decision;

import static io.evenkeel.core.decision.DecisionWorld.POLICY;
import static io.evenkeel.core.decision.DecisionWorld.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Allocation;
import io.evenkeel.core.facts.ClusterFacts.Copies;
import io.evenkeel.core.facts.ClusterFacts.LastCopies;
import io.evenkeel.core.facts.ClusterFacts.Membership;
import io.evenkeel.core.facts.ClusterFacts.NodeDisk;
import io.evenkeel.core.facts.ClusterFacts.Shutdown;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.ScalingGroup;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.probe.ClusterView;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FactGatesTest {

    private static DecisionWorld world(FactUse use) {
        return new DecisionWorld(POLICY.withArmed(true).with(POLICY.safety().with(use)));
    }

    private static ClusterFacts facts() {
        var ages =
                Arrays.stream(FactGroup.values()).collect(Collectors.toMap(group -> group, _ -> Duration.ofSeconds(1)));
        return new ClusterFacts(PRIMARY, "agent-1", new TreeMap<>(ages),
                new Membership(new TreeSet<>(List.of("m1", "m2", "m3", "d2")), new TreeSet<>(List.of("m1", "m2"))),
                new Copies(new TreeMap<>(Map.of("d2", new LastCopies(3, List.of("a[0]"))))),
                new Allocation(1, 0, 0, 0, ClusterView.HealthStatus.YELLOW), new TreeMap<>(),
                new TreeMap<>(Map.of("d1", new NodeDisk(5L << 30, 0), "d2", new NodeDisk(1, 6L << 30))),
                new TreeMap<>(Map.of("data-group",
                        ScalingGroup.complete(List.of("i-d1", "i-d2"), List.of("AZRebalance"), null))));
    }

    private static DecisionWorld worldWith(FactUse use, ClusterFacts facts) {
        var world = world(use);
        world.node("d1", NodeState.DOWN).later(59);
        world.apply(new DecisionInput.FactsRead(facts, world.now.plusSeconds(1)));
        return world.later(1);
    }

    @Test
    void aDecisionHasTheAgesOfItsFacts() {
        var world = worldWith(FactUse.REQUIRED, facts());
        assertThat(world.requests).hasSize(1);
        assertThat(world.last().factAges()).hasSize(FactGroup.values().length)
                .contains(new ActionVerdict.FactAge("COPIES", Duration.ofSeconds(1)));
    }

    @Test
    void missingFactsBlockWhereTheyAreRequired() {
        var world = world(FactUse.REQUIRED);
        world.node("d1", NodeState.DOWN).later(600);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).isEqualTo("foreign-operation: no data: these facts have not been read yet");
    }

    @Test
    void oldFactsCountAsMissing() {
        var world = world(FactUse.REQUIRED);
        world.apply(new DecisionInput.FactsRead(facts(), world.now)).node("d1", NodeState.DOWN).later(60);
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).contains("no data: facts are 61 s old, at most 60 s are allowed");
    }

    @Test
    void factsOfDifferentAgentsAreMergedAndTheNewestCount() {
        var world = world(FactUse.REQUIRED);
        world.node("d1", NodeState.DOWN).later(59);
        var now = world.now.plusSeconds(1);
        var old = with(facts(), new Membership(new TreeSet<>(List.of("d1")), new TreeSet<>()));
        world.apply(new DecisionInput.FactsRead(facts(), now))
                .apply(new DecisionInput.FactsRead(ClusterFacts.none(PRIMARY), now))
                .apply(new DecisionInput.FactsRead(old, now.minusSeconds(30)))
                .later(1);
        assertThat(world.requests).hasSize(1);
    }

    @Test
    void oneMissingGroupOfFactsBlocks() {
        var facts = facts();
        var ages = new TreeMap<>(facts.ages());
        ages.remove(FactGroup.DISKS);
        var world = worldWith(FactUse.REQUIRED, new ClusterFacts(PRIMARY, "agent-1", ages, facts.membership(),
                facts.copies(), facts.allocation(), facts.shutdowns(), facts.disks(), facts.scalingGroups()));
        assertThat(world.requests).isEmpty();
        assertThat(world.last().reason()).startsWith("disk-headroom: no data");
    }

    /** A change of the facts that must block, and the gate that must block. */
    record Bad(String gate, UnaryOperator<ClusterFacts> change) {
        @Override
        public String toString() {
            return gate;
        }
    }

    static List<Bad> bad() {
        return List.of(
                new Bad("membership", f -> with(f, new Membership(new TreeSet<>(List.of("d1")), new TreeSet<>()))),
                new Bad("voting-configuration",
                        f -> with(f, new Membership(new TreeSet<>(), new TreeSet<>(List.of("d1"))))),
                new Bad("last-copy",
                        f -> with(f,
                                new Copies(new TreeMap<>(Map.of("d1", new LastCopies(2, List.of("a[0]", "b[1]"))))))),
                new Bad("last-copy",
                        f -> with(f, new Copies(new TreeMap<>(), new LastCopies(1, List.of("a[0]")), new TreeSet<>()))),
                new Bad("allocation",
                        f -> new ClusterFacts(PRIMARY, "a", f.ages(), f.membership(), f.copies(),
                                new Allocation(0, 0, 4, 4, ClusterView.HealthStatus.YELLOW), f.shutdowns(), f.disks(),
                                f.scalingGroups())),
                new Bad("foreign-operation",
                        f -> new ClusterFacts(PRIMARY, "a", f.ages(), f.membership(), f.copies(), f.allocation(),
                                new TreeMap<>(Map.of("d2", new Shutdown("RESTART", "upgrade"))), f.disks(),
                                f.scalingGroups())),
                new Bad("disk-headroom",
                        f -> new ClusterFacts(PRIMARY, "a", f.ages(), f.membership(), f.copies(), f.allocation(),
                                f.shutdowns(),
                                new TreeMap<>(Map.of("d1", new NodeDisk(5L << 30, 0), "d2", new NodeDisk(1, 4L << 30))),
                                f.scalingGroups())),
                new Bad("foreign-operation",
                        f -> with(f, ScalingGroup.complete(List.of("i-d1", "i-d2"), List.of(), "InProgress"))),
                new Bad("foreign-operation", f -> with(f,
                        ScalingGroup.complete(List.of("i-d1", "i-d2"), List.of("ReplaceUnhealthy"), null))));
    }

    private static ClusterFacts with(ClusterFacts f, Membership membership) {
        return new ClusterFacts(PRIMARY, "a", f.ages(), membership, f.copies(), f.allocation(), f.shutdowns(),
                f.disks(), f.scalingGroups());
    }

    private static ClusterFacts with(ClusterFacts f, Copies copies) {
        return new ClusterFacts(PRIMARY, "a", f.ages(), f.membership(), copies, f.allocation(), f.shutdowns(),
                f.disks(), f.scalingGroups());
    }

    private static ClusterFacts with(ClusterFacts f, ScalingGroup group) {
        return new ClusterFacts(PRIMARY, "a", f.ages(), f.membership(), f.copies(), f.allocation(), f.shutdowns(),
                f.disks(), new TreeMap<>(Map.of("data-group", group)));
    }

    @ParameterizedTest
    @MethodSource("bad")
    void aFactThatForbidsTheActionBlocksUnlessFactsAreOff(Bad bad) {
        var facts = bad.change().apply(facts());
        for (var use : List.of(FactUse.REQUIRED, FactUse.OPTIONAL)) {
            var world = worldWith(use, facts);
            assertThat(world.requests).isEmpty();
            assertThat(world.last().decidedBy()).map(GateName::label).contains(bad.gate());
        }
        assertThat(worldWith(FactUse.OFF, facts).requests).hasSize(1);
    }
}
