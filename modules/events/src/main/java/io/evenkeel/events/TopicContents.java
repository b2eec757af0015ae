package io.evenkeel.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.health.HealthInput;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.health.event.HealthProgress;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.core.health.event.VantageTransition;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrderRecord;
import io.evenkeel.core.probe.ProbeResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Which records belong on the topics that the rules read. Anything else is a dead letter. */
public final class TopicContents {

    /** Key, value and headers, uncompressed. A broker takes 1,048,588 bytes by default, and a copy has more headers. */
    public static final int MAX_BYTES = 1_000_000;

    private final Map<String, List<Class<?>>> types = new HashMap<>();
    private final Set<String> withTombstones;

    public TopicContents(Topics topics) {
        withTombstones = Set.of(topics.targets().name(), topics.standingOrders().name());
        put(topics.probeResults(), ProbeResult.class, Tick.class);
        put(topics.targets(), NodeTarget.class, HealthInput.ClusterExpected.class);
        put(topics.clusterFacts(), ClusterFacts.class);
        put(topics.dataComparisons(), DataComparison.class);
        put(topics.nodeTransitions(), NodeTransition.class);
        put(topics.clusterTransitions(), ClusterTransition.class);
        put(topics.vantageTransitions(), VantageTransition.class);
        put(topics.healthProgress(), HealthProgress.class);
        put(topics.actionOutcomes(), ActionOutcome.class);
        put(topics.standingOrders(), StandingOrderRecord.class);
        put(topics.oneTimeOrders(), OneTimeOrder.class);
        put(topics.decisions(), Decision.class);
        put(topics.serviceStates(), ServiceStatus.class);
        put(topics.alertDeliveries(), Delivery.class);
        put(topics.problems(), ProblemReported.class);
        put(topics.drills(), DrillRun.class);
        // Only run writes to it. A copy is checked against the topic that it came from.
        put(topics.decisionInputs(), Object.class);
    }

    private void put(TopicSpec topic, Class<?>... accepted) {
        types.put(topic.name(), List.of(accepted));
    }

    /** @param event null for a tombstone */
    public boolean accepts(String topic, @Nullable Object event) {
        return event == null
                ? withTombstones.contains(topic)
                : types.getOrDefault(topic, List.of()).stream().anyMatch(type -> type.isInstance(event));
    }

    /** @throws UndecodableEventException if the event, or the tombstone, does not belong on the topic */
    public void check(String topic, @Nullable Object event) {
        if (!accepts(topic, event)) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    (event == null ? "a record without a value" : event.getClass().getSimpleName())
                            + " does not belong on " + topic);
        }
    }

    /** @throws UndecodableEventException if a copy of the record would be too large for Kafka */
    public static void checkSize(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = size(key, value, headers);
        if (size > MAX_BYTES) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED,
                    "has " + size + " bytes, at most " + MAX_BYTES + " are allowed");
        }
    }

    /** In bytes, uncompressed. */
    public static long size(byte @Nullable [] key, byte @Nullable [] value, Headers headers) {
        long size = length(key) + length(value);
        for (var header : headers) {
            // Each header also has two lengths.
            size += header.key().getBytes(UTF_8).length + length(header.value()) + 2;
        }
        return size;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
