package io.evenkeel.testkit.aws;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * An Auto Scaling group as it is created.
 *
 * @param desired between min and max
 * @param zones availability zone names, at least one; instances are spread over them evenly
 * @param region the only Region that shows it; empty for all
 * @param weight what each instance counts towards the capacities
 * @param gracePeriod after InService, in which SetInstanceHealth is refused unless it says otherwise
 */
public record AutoScalingGroupSpec(String name, int min, int max, int desired, List<String> zones, Duration gracePeriod,
        Map<String, String> tags, String region, int weight) {

    public AutoScalingGroupSpec(String name, int min, int max, int desired, List<String> zones, Duration gracePeriod,
            Map<String, String> tags, String region) {
        this(name, min, max, desired, zones, gracePeriod, tags, region, 1);
    }

    /** A group that every Region shows. */
    public AutoScalingGroupSpec(String name, int min, int max, int desired, List<String> zones, Duration gracePeriod,
            Map<String, String> tags) {
        this(name, min, max, desired, zones, gracePeriod, tags, "");
    }

    boolean isIn(String requested) {
        return region.isEmpty() || region.equals(requested);
    }

    public AutoScalingGroupSpec {
        if (name.isBlank() || zones.isEmpty()) {
            throw new IllegalArgumentException("a group needs a name and a zone, was '" + name + "' in " + zones);
        }
        if (min < 0 || desired < min || desired > max) {
            throw new IllegalArgumentException(
                    "0 <= min <= desired <= max must hold, was " + min + ", " + desired + ", " + max);
        }
        if (gracePeriod.isNegative()) {
            throw new IllegalArgumentException("gracePeriod must be >= 0, was " + gracePeriod);
        }
        zones = List.copyOf(zones);
        tags = Map.copyOf(tags);
    }
}
