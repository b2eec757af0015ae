package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.probe.ClusterView;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Facts about a cluster, as read by one agent. If a group is missing from {@code ages}, it could not be read, and its
 * component is empty.
 *
 * @param agent the id of the agent; null if no agent has read any facts
 * @param ages for each group, the time from the read until the record was sent, on the agent's monotonic clock
 * @param shutdowns the nodes with a shutdown record, by name
 * @param disks the disk usage of the data nodes, by name
 * @param scalingGroups the Auto Scaling groups of the cluster's nodes, by name
 * @param problems for each group, what could not be read and why, such as a missing permission
 */
public record ClusterFacts(ClusterId cluster, @Nullable String agent, SortedMap<FactGroup, Duration> ages,
        Membership membership, Copies copies, Allocation allocation, SortedMap<String, Shutdown> shutdowns,
        SortedMap<String, NodeDisk> disks, SortedMap<String, ScalingGroup> scalingGroups,
        SortedMap<FactGroup, String> problems) {

    /**
     * The cluster membership as the elected master sees it.
     *
     * @param members the names of all nodes
     * @param voters the names of the nodes in the voting configuration
     * @param machines the EC2 instance ids by member name. Members whose instance is unknown are omitted
     */
    public record Membership(SortedSet<String> members, SortedSet<String> voters, SortedMap<String, String> machines) {
        public Membership {
            members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
            machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
        }

        /** Creates a membership from node names only, without the ids of the EC2 instances that the nodes run on. */
        public Membership(SortedSet<String> members, SortedSet<String> voters) {
            this(members, voters, new TreeMap<>());
        }

        /** Returns the names of the members on this instance. */
        public List<String> on(String instanceId) {
            return machines.entrySet()
                    .stream()
                    .filter(entry -> entry.getValue().equals(instanceId))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /**
     * The shards that would be lost together with one instance. Several copies on one instance count as one, and copies
     * on an instance that is leaving do not count.
     *
     * @param lastOn the shards, by the name of a node on the instance that has, or last had, their only started copies
     * @param onUnknownNode the shards whose last copy may have been on any node; null if there are none
     * @param leaving the instances whose copies were not counted
     */
    public record Copies(SortedMap<String, LastCopies> lastOn, @Nullable LastCopies onUnknownNode,
            SortedSet<String> leaving) {
        public Copies {
            lastOn = Collections.unmodifiableSortedMap(new TreeMap<>(lastOn));
            leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
        }

        /** Creates the record for the case that all holders are known and no instance is leaving. */
        public Copies(SortedMap<String, LastCopies> lastOn) {
            this(lastOn, null, new TreeSet<>());
        }
    }

    /**
     * The shards whose last copy is in one place.
     *
     * @param shards the number of shards
     * @param examples up to 10 of these shards, in the form {@code index[0]}
     */
    public record LastCopies(int shards, List<String> examples) {
        public LastCopies {
            examples = List.copyOf(examples);
        }
    }

    /**
     * The numbers of relocating, initializing and unassigned shard copies in the cluster.
     *
     * @param delayed the unassigned copies that wait for their node to return
     * @param status the cluster status
     */
    public record Allocation(int relocating, int initializing, int unassigned, int delayed,
            ClusterView.HealthStatus status) {}

    /**
     * A node shutdown that is registered in Elasticsearch.
     *
     * @param type as Elasticsearch names it: RESTART, REMOVE, REPLACE or SIGTERM
     */
    public record Shutdown(String type, String reason) {}

    /**
     * The disk usage of a data node.
     *
     * @param usedBytes the bytes used on the data paths, including those of other software
     * @param availableBytes the free bytes below the high watermark; never negative
     */
    public record NodeDisk(long usedBytes, long availableBytes) {}

    public ClusterFacts {
        ages = Collections.unmodifiableSortedMap(new TreeMap<>(ages));
        shutdowns = Collections.unmodifiableSortedMap(new TreeMap<>(shutdowns));
        disks = Collections.unmodifiableSortedMap(new TreeMap<>(disks));
        scalingGroups = Collections.unmodifiableSortedMap(new TreeMap<>(scalingGroups));
        problems = Collections.unmodifiableSortedMap(new TreeMap<>(problems));
        ages.forEach((group, age) -> {
            if (age.isNegative()) {
                throw new IllegalArgumentException("age of " + group + " must be 0 or more, was " + age);
            }
        });
    }

    /** Creates facts without problems. */
    public ClusterFacts(ClusterId cluster, @Nullable String agent, SortedMap<FactGroup, Duration> ages,
            Membership membership, Copies copies, Allocation allocation, SortedMap<String, Shutdown> shutdowns,
            SortedMap<String, NodeDisk> disks, SortedMap<String, ScalingGroup> scalingGroups) {
        this(cluster, agent, ages, membership, copies, allocation, shutdowns, disks, scalingGroups, new TreeMap<>());
    }

    /** Returns the instance if an Auto Scaling group lists it. */
    public Optional<ScalingInstance> instance(String instanceId) {
        return scalingGroups.values()
                .stream()
                .map(group -> group.instances().get(instanceId))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns the id of the instance that has this private address. */
    public Optional<String> instanceAt(String address) {
        return scalingGroups.values()
                .stream()
                .flatMap(group -> group.instances().entrySet().stream())
                .filter(entry -> !address.isEmpty() && Objects.equals(entry.getValue().address(), address))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns the ids of the EC2 instances that an Auto Scaling group lists, but that are unhealthy or not in service.
     * Nodes and shard copies on them do not count.
     */
    public SortedSet<String> leaving() {
        var leaving = new TreeSet<String>();
        scalingGroups.values().forEach(group -> group.instances().forEach((id, instance) -> {
            if (!instance.stays()) {
                leaving.add(id);
            }
        }));
        return leaving;
    }

    /** Returns a copy in which the given groups and their ages come from another record. */
    ClusterFacts taking(Set<FactGroup> groups, ClusterFacts from, SortedMap<FactGroup, String> nextProblems) {
        var nextAges = new TreeMap<>(ages);
        groups.forEach(group -> nextAges.put(group, from.ages().getOrDefault(group, Duration.ZERO)));
        return new ClusterFacts(cluster, from.agent(), nextAges,
                groups.contains(FactGroup.MEMBERSHIP) ? from.membership() : membership,
                groups.contains(FactGroup.COPIES) ? from.copies() : copies,
                groups.contains(FactGroup.ALLOCATION) ? from.allocation() : allocation,
                groups.contains(FactGroup.SHUTDOWNS) ? from.shutdowns() : shutdowns,
                groups.contains(FactGroup.DISKS) ? from.disks() : disks,
                groups.contains(FactGroup.SCALING) ? from.scalingGroups() : scalingGroups, nextProblems);
    }

    /** Returns facts in which no group was read. */
    public static ClusterFacts none(ClusterId cluster) {
        return new ClusterFacts(cluster, null, new TreeMap<>(), new Membership(new TreeSet<>(), new TreeSet<>()),
                new Copies(new TreeMap<>()), new Allocation(0, 0, 0, 0, ClusterView.HealthStatus.UNKNOWN),
                new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }
}
