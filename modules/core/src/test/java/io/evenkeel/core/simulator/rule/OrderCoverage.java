package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ClusterTask.Kind;
import io.evenkeel.core.order.StandingOrder;
import java.util.List;
import java.util.stream.Stream;

/** Which commands an order stops or arms. Written apart from the production code, which it checks. */
final class OrderCoverage {

    private OrderCoverage() {}

    static boolean stops(StandingOrder order, Command command) {
        if (order.kind() != StandingOrder.Kind.HOLD) {
            return false;
        }
        return switch (command) {
            case Command.ReplaceInstance replace ->
                order.covers(replace.node().cluster().value()) || order.covers(replace.node().toString());

            case Command.FailOver over -> order.covers(over.service().value()) || order.covers(over.from().value())
                    || order.covers(over.to().value());
            case Command.ClusterTask task -> task.kind() != Kind.UNBLOCK_WRITES && task.kind() != Kind.REMOVE_EXCLUSION
                    && stops(order, task.change());
        };
    }

    /** An order can arm one action or all, for a cluster, a service or everything. */
    static boolean arms(StandingOrder order, Command command) {
        var names = switch (command) {
            case Command.ReplaceInstance replace -> List.of(replace.node().cluster().value());
            case Command.FailOver over -> List.of(over.service().value(), over.from().value());
            case Command.ClusterTask _ -> List.<String>of();
        };
        return order.kind() == StandingOrder.Kind.ARM && isAbout(order, command, names);
    }

    /** Also if it is about the cluster that traffic would move to. */
    static boolean disarms(StandingOrder order, Command command) {
        return order.kind() == StandingOrder.Kind.DISARM && isAbout(order, command, command.names());
    }

    private static boolean isAbout(StandingOrder order, Command command, List<String> names) {
        String action = "/" + command.action().label();
        return Stream.concat(names.stream(), Stream.of("*"))
                .anyMatch(name -> order.subject().toString().equals(name)
                        || order.subject().toString().equals(name + action));
    }

    /** The cluster, service or {@code *} that an order arms or disarms. */
    static String name(StandingOrder order) {
        return order.subject().toString().split("/", 2)[0];
    }
}
