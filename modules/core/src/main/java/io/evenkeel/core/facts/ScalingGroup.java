package io.evenkeel.core.facts;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An Auto Scaling group.
 *
 * @param desired capacity that it should have
 * @param instances by instance id, in every lifecycle state
 * @param suspended names of suspended processes, as Auto Scaling names them
 * @param instanceRefresh status of a running refresh; null when there is none
 * @param launchFailure why the newest launch failed, in the words of AWS; null when it did not
 */
public record ScalingGroup(int desired, SortedMap<String, ScalingInstance> instances, List<String> suspended,
        @Nullable String instanceRefresh, @Nullable String launchFailure) {

    public ScalingGroup {
        instances = Collections.unmodifiableSortedMap(new TreeMap<>(instances));
        suspended = List.copyOf(suspended);
    }

    /** A group that has its desired size: these instances, all in service. */
    public static ScalingGroup complete(Collection<String> instanceIds, List<String> suspended,
            @Nullable String instanceRefresh) {
        var instances = new TreeMap<String, ScalingInstance>();
        instanceIds.forEach(id -> instances.put(id, ScalingInstance.inService("")));
        return new ScalingGroup(instances.size(), instances, suspended, instanceRefresh, null);
    }

    /** The same group with this instance and another desired capacity. */
    public ScalingGroup with(String instanceId, ScalingInstance instance, int nextDesired) {
        var next = new TreeMap<>(instances);
        next.put(instanceId, instance);
        return new ScalingGroup(nextDesired, next, suspended, instanceRefresh, launchFailure);
    }

    public ScalingGroup withLaunchFailure(@Nullable String reason) {
        return new ScalingGroup(desired, instances, suspended, instanceRefresh, reason);
    }

    /** Capacity of the instances that stay. */
    public int inService() {
        return instances.values().stream().filter(ScalingInstance::stays).mapToInt(ScalingInstance::weight).sum();
    }

    /** With weights, a group may have more than it wants, but not by a whole instance. */
    public boolean isComplete() {
        int excess = inService() - desired;
        return excess >= 0 && instances.values()
                .stream()
                .filter(ScalingInstance::stays)
                .allMatch(instance -> instance.weight() > excess);
    }

    /** One line for people. */
    public String capacity() {
        return inService() + " of " + desired + " in service";
    }
}
