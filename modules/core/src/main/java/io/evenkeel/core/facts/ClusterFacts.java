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
 * Facts about a cluster, as one agent read them. A group that is missing from {@code ages} could not be read, and its
 * component is empty.
 *
 * @param agent id of the agent; null if no agent has read any of them
 * @param ages by group, time from the read until the record was sent, by the agent's monotonic clock
 * @param shutdowns nodes with a shutdown record, by name
 * @param disks data nodes, by name
 * @param scalingGroups Auto Scaling groups of the cluster's nodes, by name
 * @param problems by group, what could not be read and why, such as a right that is missing
 */
public record ClusterFacts(ClusterId cluster, @Nullable String agent, SortedMap<FactGroup, Duration> ages,
        Membership membership, Copies copies, Allocation allocation, SortedMap<String, Shutdown> shutdowns,
        SortedMap<String, NodeDisk> disks, SortedMap<String, ScalingGroup> scalingGroups,
        SortedMap<FactGroup, String> problems) {

    /**
     * Membership as the elected master sees it.
     *
     * @param members names of all nodes
     * @param voters names of those in the voting configuration
     * @param machines EC2 instance ids by name of the member; a member whose instance is unknown is missing
     */
    public record Membership(SortedSet<String> members, SortedSet<String> voters, SortedMap<String, String> machines) {
        public Membership {
            members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
            machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
        }

        /** Of a cluster whose instances are unknown. */
        public Membership(SortedSet<String> members, SortedSet<String> voters) {
            this(members, voters, new TreeMap<>());
        }

        /** Names of the members on this instance. */
        public List<String> on(String instanceId) {
            return machines.entrySet()
                    .stream()
                    .filter(entry -> entry.getValue().equals(instanceId))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /**
     * Shards that would be lost together with one machine. Several copies on one machine count as one, and copies on an
     * instance that is leaving do not count.
     *
     * @param lastOn by name of a node on the machine that has, or last had, the only started copies
     * @param onUnknownNode shards whose last copy may have been on any node; null if there are none
     * @param leaving the instances whose copies were not counted
     */
    public record Copies(SortedMap<String, LastCopies> lastOn, @Nullable LastCopies onUnknownNode,
            SortedSet<String> leaving) {
        public Copies {
            lastOn = Collections.unmodifiableSortedMap(new TreeMap<>(lastOn));
            leaving = Collections.unmodifiableSortedSet(new TreeSet<>(leaving));
        }

        /** While every holder is known, and no instance is leaving. */
        public Copies(SortedMap<String, LastCopies> lastOn) {
            this(lastOn, null, new TreeSet<>());
        }
    }

    /**
     * @param shards number of shards
     * @param examples some of them, as {@code index[0]}, at most 10
     */
    public record LastCopies(int shards, List<String> examples) {
        public LastCopies {
            examples = List.copyOf(examples);
        }
    }

    /**
     * Numbers of moving and unassigned shard copies in the cluster.
     *
     * @param delayed unassigned copies that wait for their node to return
     * @param status the cluster status
     */
    public record Allocation(int relocating, int initializing, int unassigned, int delayed,
            ClusterView.HealthStatus status) {}

    /** @param type as Elasticsearch names it: RESTART, REMOVE, REPLACE, SIGTERM */
    public record Shutdown(String type, String reason) {}

    /**
     * @param usedBytes used on the data paths, also by other software
     * @param availableBytes up to the high watermark, 0 or more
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

    /** Without problems. */
    public ClusterFacts(ClusterId cluster, @Nullable String agent, SortedMap<FactGroup, Duration> ages,
            Membership membership, Copies copies, Allocation allocation, SortedMap<String, Shutdown> shutdowns,
            SortedMap<String, NodeDisk> disks, SortedMap<String, ScalingGroup> scalingGroups) {
        this(cluster, agent, ages, membership, copies, allocation, shutdowns, disks, scalingGroups, new TreeMap<>());
    }

    /** The instance, if a group lists it. */
    public Optional<ScalingInstance> instance(String instanceId) {
        return scalingGroups.values()
                .stream()
                .map(group -> group.instances().get(instanceId))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** The id of the instance that has this private address. */
    public Optional<String> instanceAt(String address) {
        return scalingGroups.values()
                .stream()
                .flatMap(group -> group.instances().entrySet().stream())
                .filter(entry -> !address.isEmpty() && Objects.equals(entry.getValue().address(), address))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Ids of instances that are listed, but do not stay: nodes and shard copies on them do not count. */
    public SortedSet<String> leaving() {
        var leaving = new TreeSet<String>();
        scalingGroups.values().forEach(group -> group.instances().forEach((id, instance) -> {
            if (!instance.stays()) {
                leaving.add(id);
            }
        }));
        return leaving;
    }

    /** Takes some groups and their ages from another record. */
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

    /** Facts without any group. */
    public static ClusterFacts none(ClusterId cluster) {
        return new ClusterFacts(cluster, null, new TreeMap<>(), new Membership(new TreeSet<>(), new TreeSet<>()),
                new Copies(new TreeMap<>()), new Allocation(0, 0, 0, 0, ClusterView.HealthStatus.UNKNOWN),
                new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }
}
