package io.evenkeel.lab;

import io.evenkeel.testkit.elasticsearch.Engine;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Options for the start of a lab.
 *
 * @param directory from {@link LabDirectory#create}
 * @param evenkeel the command that starts Evenkeel, without a subcommand
 * @param released whether that command is an earlier release, which rejects newer keys of the configuration
 * @param strategy how a failover moves the service's DNS name
 * @param layout the Regions of Evenkeel and its agents
 * @param size the nodes of the primary
 * @param engine what both clusters run
 * @param secured whether Kafka has three brokers, TLS, a user for each role and minimal ACLs
 * @param times the timers of Evenkeel and of Route 53
 * @param external whether the service has an external index too
 * @param underLoad whether drills or other load may run in the lab, for which healthy nodes need more time
 * @param progress receives a line for each step of the start
 * @param log receives a line for each event after the start
 */
public record LabOptions(Path directory, List<String> evenkeel, boolean released, LabDnsStrategy strategy,
        LabLayout layout, LabSize size, Engine engine, boolean secured, LabTimes times, boolean external,
        boolean underLoad, Consumer<String> progress, Consumer<String> log) {
    public LabOptions {
        evenkeel = List.copyOf(evenkeel);
    }

    /**
     * Whether Evenkeel's parts run in the lab's own JVM. They cannot if each needs its own Kafka user or its own
     * Region.
     */
    boolean sharesJvm() {
        return size == LabSize.SINGLE && !secured && layout == LabLayout.ONE_REGION;
    }

    /** Whether the lab may saturate two cores after its start, with drills, TLS or a JVM for each part. */
    boolean isDemanding() {
        return underLoad || engine.isSecured() || !sharesJvm();
    }
}
