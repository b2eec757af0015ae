package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.facts.ScalingGroup;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Reads Auto Scaling groups. */
@FunctionalInterface
public interface AutoScalingGroups {

    /** For configurations without groups. */
    AutoScalingGroups NONE = _ -> List.of();

    /**
     * All instances of these groups, in every lifecycle state. May block for seconds.
     *
     * @throws RuntimeException when the list is not complete
     */
    List<GroupInstance> instances(List<String> groupNames);

    /** The groups in this place. */
    default AutoScalingGroups in(AwsPlace place) {
        return this;
    }

    /**
     * Those of the instances that AWS has proven to be gone. An instance that is only not listed may be in another
     * Region. May block for seconds.
     *
     * @throws RuntimeException when AWS can't be read
     */
    default Set<String> ended(String groupName, Set<String> instanceIds) {
        return Set.of();
    }

    /**
     * Groups and their instances.
     *
     * @param groups by name; without those that AWS does not list
     * @param problem what could not be read, such as a missing right; null when everything was
     */
    record States(SortedMap<String, ScalingGroup> groups, @Nullable String problem) {}

    /**
     * The state of these groups. May block for seconds.
     *
     * @throws RuntimeException when the list is not complete
     */
    default States states(List<String> groupNames) {
        throw new IllegalStateException("no Auto Scaling groups are configured");
    }
}
