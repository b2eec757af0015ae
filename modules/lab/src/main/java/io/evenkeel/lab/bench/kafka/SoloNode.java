package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeSource;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.util.List;

/** A node with a single vantage, so that its results alone decide. Numbers are spread over the partitions. */
record SoloNode(int number) {

    private static final Vantage VANTAGE = new Vantage("vantage-a", "eu-west-1a");
    private static final List<String> CLUSTER_OF_PARTITION = clusters();

    private static List<String> clusters() {
        var found = new String[Topics.SPREAD];
        int missing = found.length;
        for (int i = 0; missing > 0; i++) {
            int partition = Partitioning.of("solo-" + i, Topics.SPREAD);
            if (found[partition] == null) {
                found[partition] = "solo-" + i;
                missing--;
            }
        }
        return List.of(found);
    }

    NodeId node() {
        return new NodeId(new ClusterId(CLUSTER_OF_PARTITION.get(number % Topics.SPREAD)), "node-" + number);
    }

    NodeTarget target() {
        return new NodeTarget(node(), "i-1", "http://127.0.0.1:1", VANTAGE.zone(), List.of("data"), null,
                List.of(VANTAGE), NodeTarget.Phase.EXPECTED);
    }

    ProbeResult healthy(long counter) {
        return result(counter, new Outcome.Success());
    }

    ProbeResult failing(long counter) {
        return result(counter, new Outcome.Failure(FailureReason.CONNECT_REFUSED, "connection refused"));
    }

    private ProbeResult result(long counter, Outcome outcome) {
        return new NodeProbed(node(), "i-1",
                new ProbeSource(VANTAGE.name(), VANTAGE.zone(), "bench", "boot-1", counter),
                ProbeResult.Purpose.SCHEDULED, outcome,
                new ProbeResult.Timing(Duration.ofMillis(3), Duration.ZERO, Duration.ofSeconds(2)));
    }
}
