package io.evenkeel.core.order;

import io.evenkeel.core.action.GateName;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * How a person wants an operation to be done.
 *
 * @param target of a switch, the cluster that gets the traffic; of a replacement, the instance that the person saw. So
 *     an order never applies to a situation that has changed
 * @param forced gates that the person overrides, this one time
 * @param within how long to wait for the other cluster to catch up, or for the shards to leave the node
 */
public record OperationOptions(String target, List<GateName> forced, Duration within) {

    public static final OperationOptions NONE = new OperationOptions("", List.of(), Duration.ZERO);

    /** The gates of a switch that a person can force. */
    public static final Set<GateName> FORCEABLE = Collections.unmodifiableSet(EnumSet.of(GateName.RULE_ERROR,
            GateName.HOLD, GateName.INPUT_LAG, GateName.STANDBY, GateName.CATCH_UP, GateName.FOLLOWER));

    /** @throws IllegalArgumentException for a gate that cannot be forced */
    public OperationOptions {
        forced = List.copyOf(forced);
        for (var gate : forced) {
            if (!FORCEABLE.contains(gate)) {
                throw new IllegalArgumentException("the gate " + gate + " cannot be forced. These can: " + FORCEABLE);
            }
        }
        if (within.isNegative() || within.toDays() > 30) {
            throw new IllegalArgumentException("within must be from 0 to 30 days, was " + within);
        }
    }
}
