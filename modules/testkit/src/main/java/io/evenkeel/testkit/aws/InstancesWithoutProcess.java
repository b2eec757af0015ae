package io.evenkeel.testkit.aws;

/** For tests that only need AWS to know the instances. */
public record InstancesWithoutProcess() implements InstanceLauncher {

    @Override
    public void launch(String instanceId, String groupName, String availabilityZone) {}

    @Override
    public void terminate(String instanceId) {}
}
