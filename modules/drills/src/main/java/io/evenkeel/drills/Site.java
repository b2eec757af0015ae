package io.evenkeel.drills;

import io.evenkeel.actions.CallFailure;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.ServiceAccess;
import io.evenkeel.events.TopicSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The service that is drilled, and everything that a drill needs to reach it.
 *
 * @param unmeasured what to do so that drills measure each way of filling; empty if they do
 * @param queue the topic of the drill's queued index; empty if the service has none
 * @param allowed the clusters that the configuration opens for drills
 * @param isLab whether AWS is simulated
 * @param staleDnsWindow how long after a move the applications' clients ignore a way back
 * @param probeInterval of a cluster
 * @param terminate terminates an instance of a cluster
 * @param discardUnreplicated removes what a rewind has saved of the drill's own index; returns why that has failed
 */
public record Site(DecisionPolicy.Service service, ServiceAccess access, List<DrillClient.Plan> clients,
        Optional<String> unmeasured, Optional<TopicSpec<?>> queue, Set<ClusterId> allowed, boolean isLab,
        Duration staleDnsWindow, Function<ClusterId, Duration> probeInterval,
        BiFunction<ClusterId, String, Optional<CallFailure>> terminate, Supplier<TrafficSwitch> traffic,
        Supplier<Optional<String>> discardUnreplicated) {

    /** Whether applications write to Elasticsearch itself, as far as the configuration shows. */
    public static boolean hasDirectWrites(DecisionPolicy.Service service) {
        return service.direct() != null || service.queues().isEmpty();
    }
}
