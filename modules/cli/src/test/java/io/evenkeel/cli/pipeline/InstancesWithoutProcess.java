package io.evenkeel.cli.pipeline;

import io.evenkeel.lab.aws.InstanceLauncher;

/** For tests that only need AWS to know the instances. */
public record InstancesWithoutProcess() implements InstanceLauncher {

    @Override
    public void launch(String instanceId, String groupName, String availabilityZone) {}

    @Override
    public void terminate(String instanceId) {}
}
