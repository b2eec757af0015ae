package io.evenkeel.testkit.aws;

/** The next work of the launcher for a group. */
sealed interface ScalingWork {
    AutoScalingInstance instance();

    String activityId();

    record Launch(AutoScalingInstance instance, String activityId) implements ScalingWork {}

    record Terminate(AutoScalingInstance instance, String activityId) implements ScalingWork {}
}
