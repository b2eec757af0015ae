package io.evenkeel.core.decision.gate;

import static io.evenkeel.core.decision.event.GateAnswer.no;
import static io.evenkeel.core.decision.event.GateAnswer.notYet;
import static io.evenkeel.core.decision.event.GateAnswer.yes;

import io.evenkeel.core.action.Command.ReplaceInstance;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.ClusterFacts.Copies;
import io.evenkeel.core.facts.FactGroup;
import io.evenkeel.core.facts.KnownFacts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gates that check the facts about one node. If a fact is missing or too old, its gate blocks, or is skipped if facts
 * are optional. The DECISION application and the pre-flight check share these gates.
 *
 * @param node the name of the node
 * @param autoScalingGroup null if the node is in no Auto Scaling group
 * @param overridden the gate that an operator has overridden; null if there is none
 * @param ages the time since each group of facts was read; empty if it was never read
 */
record FactGates(ClusterFacts known, FactUse use, String node, @Nullable String autoScalingGroup, String instanceId,
        @Nullable GateName overridden, Function<FactGroup, Optional<Duration>> ages) {

    /**
     * The Auto Scaling processes that a replacement needs. If one of them is suspended, an operator or another tool is
     * working on the group.
     */
    private static final Set<String> REQUIRED_PROCESSES =
            Set.of("Launch", "Terminate", "HealthCheck", "ReplaceUnhealthy");

    static FactGates of(GateContext.NodeAction context) {
        var known = context.state().facts(context.clusterId());
        var target = context.node().target();
        return new FactGates(known.facts(), context.factUse(), target.node().name(), target.autoScalingGroup(),
                target.incarnation(), context.overridden(), group -> known.age(group, context.now()));
    }

    /** Creates the gates for facts that the pre-flight check has just read. These facts are never too old. */
    static FactGates justRead(ClusterFacts read, FactUse use, ReplaceInstance command) {
        return new FactGates(read, use, command.node().name(), command.autoScalingGroup(), command.instanceId(),
                command.overridden(),
                group -> read.ages().containsKey(group) ? Optional.of(Duration.ZERO) : Optional.empty());
    }

    /**
     * Defers while another tool is at work, as shown by a node shutdown in Elasticsearch, an instance refresh, or
     * suspended processes.
     */
    GateAnswer foreignOperation() {
        var shutdown = answer(GateName.FOREIGN_OPERATION, FactGroup.SHUTDOWNS, this::noShutdown);
        String name = autoScalingGroup;
        if (!shutdown.isYes() || name == null) {
            return shutdown;
        }
        return answer(GateName.FOREIGN_OPERATION, FactGroup.SCALING, facts -> groupAtRest(facts, name));
    }

    private GateAnswer noShutdown(ClusterFacts facts) {
        if (facts.shutdowns().isEmpty()) {
            return yes(GateName.FOREIGN_OPERATION, "no shutdown is registered");
        }
        var first = facts.shutdowns().entrySet().iterator().next();
        return notYet(GateName.FOREIGN_OPERATION, first.getKey() + " has a shutdown registered in Elasticsearch: "
                + first.getValue().type() + ", " + first.getValue().reason());
    }

    private static GateAnswer groupAtRest(ClusterFacts facts, String name) {
        var group = facts.scalingGroups().get(name);
        if (group == null) {
            return notYet(GateName.FOREIGN_OPERATION, "AWS does not list the Auto Scaling group " + name);
        }
        var suspended = group.suspended().stream().filter(REQUIRED_PROCESSES::contains).toList();
        if (!suspended.isEmpty()) {
            return notYet(GateName.FOREIGN_OPERATION, name + " has " + String.join(", ", suspended) + " suspended");
        }
        for (var entry : facts.scalingGroups().entrySet()) {
            var refresh = entry.getValue().instanceRefresh();
            if (refresh != null) {
                return notYet(GateName.FOREIGN_OPERATION, entry.getKey() + " has an instance refresh: " + refresh);
            }
        }
        return yes(GateName.FOREIGN_OPERATION, "no shutdown or instance refresh is in progress");
    }

    /**
     * Checks that the instance is in service and runs no other cluster member, because AWS terminates the whole
     * instance.
     */
    GateAnswer machine() {
        var inGroup = answer(GateName.INSTANCE, FactGroup.SCALING, this::inService);
        return inGroup.isYes() ? answer(GateName.INSTANCE, FactGroup.MEMBERSHIP, this::aloneOnInstance) : inGroup;
    }

    private GateAnswer inService(ClusterFacts facts) {
        var instance = facts.instance(instanceId).orElse(null);
        if (instance == null) {
            return notYet(GateName.INSTANCE, "no Auto Scaling group lists " + instanceId);
        }
        if (!instance.lifecycleState().equals("InService")) {
            return notYet(GateName.INSTANCE,
                    instanceId + " is " + instance.lifecycleState() + " in its Auto Scaling group");
        }
        return yes(GateName.INSTANCE, instanceId + " is InService");
    }

    private GateAnswer aloneOnInstance(ClusterFacts facts) {
        var others = facts.membership().on(instanceId).stream().filter(name -> !name.equals(node())).toList();
        return others.isEmpty()
                ? yes(GateName.INSTANCE, "no other member runs on " + instanceId)
                : notYet(GateName.INSTANCE, instanceId + " also runs " + String.join(", ", others)
                        + ", which the elected master lists as members");
    }

    /**
     * Checks that each Auto Scaling group has its desired size. A group that cannot launch instances would not replace
     * this node's EC2 instance, and a group that is shrinking already terminates another node.
     */
    GateAnswer capacity() {
        return answer(GateName.CAPACITY, FactGroup.SCALING, this::groupsComplete);
    }

    private GateAnswer groupsComplete(ClusterFacts facts) {
        var numbers = new ArrayList<String>();
        for (var entry : facts.scalingGroups().entrySet()) {
            var group = entry.getValue();
            String size = entry.getKey() + " has " + group.capacity();
            if (!group.isComplete()) {
                String why = size + (group.launchFailure() == null
                        ? ""
                        : ", and its last launch failed: " + group.launchFailure());
                return overridden == GateName.CAPACITY
                        ? yes(GateName.CAPACITY, why + "; an operator has overridden this gate")
                        : notYet(GateName.CAPACITY, why);
            }
            numbers.add(size);
        }
        return yes(GateName.CAPACITY, String.join(", ", numbers));
    }

    /** Defers while the node is a member of the cluster. A member is alive, whatever the probes report. */
    GateAnswer membership() {
        return answer(GateName.MEMBERSHIP, FactGroup.MEMBERSHIP, this::notMember);
    }

    private GateAnswer notMember(ClusterFacts facts) {
        return facts.membership().members().contains(node())
                ? notYet(GateName.MEMBERSHIP, "the elected master still lists the node as a member")
                : yes(GateName.MEMBERSHIP, "not a member");
    }

    /** Blocks if the node votes in master elections. Such a node is never replaced, whatever its roles are. */
    GateAnswer votingConfiguration() {
        return answer(GateName.VOTING_CONFIGURATION, FactGroup.MEMBERSHIP, this::notVoter);
    }

    private GateAnswer notVoter(ClusterFacts facts) {
        var voters = facts.membership().voters();
        return voters.contains(node())
                ? no(GateName.VOTING_CONFIGURATION, "the node is one of " + voters.size() + " voters")
                : yes(GateName.VOTING_CONFIGURATION, "not one of " + voters.size() + " voters");
    }

    /**
     * Blocks if the instance holds the last copy of a shard.
     *
     * @param neighbours the names of nodes that ran on the same instance, and may have left the cluster too
     */
    GateAnswer lastCopy(Collection<String> neighbours) {
        return answer(GateName.LAST_COPY, FactGroup.COPIES, facts -> noLastCopy(facts, neighbours));
    }

    private GateAnswer noLastCopy(ClusterFacts facts, Collection<String> neighbours) {
        var leaving = facts.leaving();
        leaving.retainAll(facts.membership().machines().values());
        leaving.removeAll(facts.copies().leaving());
        if (!leaving.isEmpty()) {
            return notYet(GateName.LAST_COPY, "waiting for a new list of shard copies. Instances that are leaving: "
                    + String.join(", ", leaving));
        }
        var unknown = facts.copies().onUnknownNode();
        if (unknown != null) {
            return lastCopies("it is unknown which node had", unknown, facts.copies());
        }
        var holders = new TreeSet<>(facts.membership().on(instanceId));
        holders.addAll(neighbours);
        holders.add(node());
        for (String holder : holders) {
            var last = facts.copies().lastOn().get(holder);
            if (last != null) {
                return lastCopies(whoHolds(holder), last, facts.copies());
            }
        }
        return yes(GateName.LAST_COPY, "every shard has a copy on another instance");
    }

    private static GateAnswer lastCopies(String whoHolds, ClusterFacts.LastCopies last, Copies copies) {
        String uncounted = copies.leaving().isEmpty()
                ? ""
                : ", not counting copies on " + String.join(", ", copies.leaving()) + " (being removed from service)";
        return no(GateName.LAST_COPY, whoHolds + " the last copy of " + last.shards() + " shards, such as "
                + String.join(", ", last.examples()) + uncounted);
    }

    private String whoHolds(String holder) {
        return holder.equals(node()) ? "the node holds" : holder + " on the same instance holds";
    }

    /** Defers while Elasticsearch delays shard allocation to wait for the node to come back. */
    GateAnswer allocation() {
        return answer(GateName.ALLOCATION, FactGroup.ALLOCATION, FactGates::noDelayedShard);
    }

    private static GateAnswer noDelayedShard(ClusterFacts facts) {
        var shards = facts.allocation();
        String numbers = shards.delayed() + " delayed, " + shards.relocating() + " relocating, " + shards.initializing()
                + " initializing, " + shards.unassigned() + " unassigned";
        return shards.delayed() > 0 ? notYet(GateName.ALLOCATION, numbers) : yes(GateName.ALLOCATION, numbers);
    }

    /** Checks that the other nodes have room for the node's data, in case no new node starts. */
    GateAnswer diskHeadroom() {
        return answer(GateName.DISK_HEADROOM, FactGroup.DISKS, this::othersHaveRoom);
    }

    private GateAnswer othersHaveRoom(ClusterFacts facts) {
        long room = facts.disks()
                .entrySet()
                .stream()
                .filter(entry -> !entry.getKey().equals(node()))
                .mapToLong(entry -> entry.getValue().availableBytes())
                .sum();
        var own = facts.disks().get(node());
        long needed = own == null ? 1 : own.usedBytes();
        String numbers = "the other nodes have " + gibibytes(room) + " free below the high watermark"
                + (own == null ? "" : ", " + gibibytes(needed) + " needed");
        return room >= needed ? yes(GateName.DISK_HEADROOM, numbers) : notYet(GateName.DISK_HEADROOM, numbers);
    }

    private static String gibibytes(long bytes) {
        return (bytes >> 30) + " GiB";
    }

    private GateAnswer answer(GateName gate, FactGroup group, Function<ClusterFacts, GateAnswer> fresh) {
        var age = ages.apply(group).orElse(null);
        if (age == null) {
            return unknown(gate, "these facts have not been read yet", use);
        }
        if (use == FactUse.OFF || age.compareTo(KnownFacts.MAX_AGE) > 0) {
            return unknown(gate, "facts are " + age.toSeconds() + " s old, at most " + KnownFacts.MAX_AGE.toSeconds()
                    + " s are allowed", use);
        }
        return fresh.apply(known);
    }

    /**
     * Returns the result of a gate that has no data. The gate blocks if facts are required, and is skipped otherwise.
     */
    static GateAnswer unknown(GateName gate, String why, FactUse use) {
        return switch (use) {
            case REQUIRED -> GateAnswer.noData(gate, why);
            case OPTIONAL -> GateAnswer.skipped(gate, why);
            case OFF -> yes(gate, "skipped: facts are off");
        };
    }
}
