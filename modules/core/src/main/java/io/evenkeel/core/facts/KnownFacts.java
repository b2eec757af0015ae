package io.evenkeel.core.facts;

import io.evenkeel.core.cluster.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The newest facts of each group from any agent, and when they were read. A group that one agent can't read keeps the
 * value of another agent.
 *
 * @param readAt by group, on the broker's clock
 * @param lostMachines by vantage, the instances whose machines have failed; empty if facts are not signed
 */
public record KnownFacts(ClusterFacts facts, SortedMap<FactGroup, Instant> readAt,
        SortedMap<String, List<String>> lostMachines) {

    /** Older facts count as missing. Agents read them every 30 s. */
    public static final Duration MAX_AGE = Duration.ofSeconds(60);

    private static final Duration READ_BY_OTHERS = Duration.ofSeconds(60);

    public KnownFacts {
        readAt = Collections.unmodifiableSortedMap(new TreeMap<>(readAt));
        lostMachines = Collections.unmodifiableSortedMap(new TreeMap<>(lostMachines));
    }

    public static KnownFacts none(ClusterId cluster) {
        return new KnownFacts(ClusterFacts.none(cluster), new TreeMap<>(), new TreeMap<>());
    }

    /**
     * Adds the groups that are newer.
     *
     * @param receivedAt append time of the agent's record (broker clock)
     */
    public KnownFacts with(ClusterFacts read, Instant receivedAt) {
        var times = new TreeMap<>(readAt);
        var newer = EnumSet.noneOf(FactGroup.class);
        read.ages().forEach((group, age) -> {
            var at = receivedAt.minus(age);
            var known = times.get(group);
            if (known == null || !at.isBefore(known)) {
                times.put(group, at);
                newer.add(group);
            }
        });
        var problems = new TreeMap<>(facts.problems());
        problems.keySet().removeAll(newer);
        read.problems().forEach((group, problem) -> {
            if (newer.contains(group) || isOld(times.get(group), receivedAt)) {
                problems.put(group, problem);
            }
        });
        return newer.isEmpty() && problems.equals(facts.problems())
                ? this
                : new KnownFacts(facts.taking(newer, read, problems), times, lostMachines);
    }

    /** Notes which machines a vantage reports as failed, even if other facts are newer. */
    public KnownFacts withVote(@Nullable String vantage, ClusterFacts read) {
        if (vantage == null || !read.ages().containsKey(FactGroup.SCALING)) {
            return this;
        }
        var next = new TreeMap<>(lostMachines);
        next.put(vantage,
                read.scalingGroups()
                        .values()
                        .stream()
                        .flatMap(group -> group.instances().entrySet().stream())
                        .filter(instance -> instance.getValue().machine().hasFailed())
                        .map(Map.Entry::getKey)
                        .toList());
        return new KnownFacts(facts, readAt, next);
    }

    /** Whether enough vantages report the machine as failed. Always true of facts that are not signed. */
    public boolean isLossConfirmed(String instanceId, int majority) {
        return lostMachines.isEmpty()
                || lostMachines.values().stream().filter(lost -> lost.contains(instanceId)).count() >= majority;
    }

    /** What another agent can read is no problem. */
    private static boolean isOld(@Nullable Instant readAt, Instant now) {
        return readAt == null || readAt.plus(READ_BY_OTHERS).isBefore(now);
    }

    /** The instance, if a group listed it at most {@link #MAX_AGE} ago. */
    public Optional<ScalingInstance> instance(String id, Instant now) {
        return isFresh(FactGroup.SCALING, now) ? facts.instance(id) : Optional.empty();
    }

    /** Whether the group was read at most {@link #MAX_AGE} ago. */
    public boolean isFresh(FactGroup group, Instant now) {
        return age(group, now).filter(age -> age.compareTo(MAX_AGE) <= 0).isPresent();
    }

    /** Time since a group was read; empty when it never was. */
    public Optional<Duration> age(FactGroup group, Instant now) {
        return Optional.ofNullable(readAt.get(group)).map(at -> Duration.between(at, now));
    }
}
