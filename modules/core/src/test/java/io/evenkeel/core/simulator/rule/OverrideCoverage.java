package io.evenkeel.core.simulator.rule;

import io.evenkeel.core.action.Command;
import io.evenkeel.core.action.Command.ClusterTask.Kind;
import io.evenkeel.core.operator.OperatorOverride;
import java.util.List;
import java.util.stream.Stream;

/** Which commands an override stops or arms. Written apart from the production code, which it checks. */
final class OverrideCoverage {

    private OverrideCoverage() {}

    static boolean stops(OperatorOverride override, Command command) {
        if (override.kind() != OperatorOverride.Kind.HOLD) {
            return false;
        }
        return switch (command) {
            case Command.ReplaceInstance replace ->
                override.covers(replace.node().cluster().value()) || override.covers(replace.node().toString());

            case Command.FailOver over -> override.covers(over.service().value())
                    || override.covers(over.from().value()) || override.covers(over.to().value());
            case Command.ClusterTask task -> task.kind() != Kind.UNBLOCK_WRITES && task.kind() != Kind.REMOVE_EXCLUSION
                    && stops(override, task.change());
        };
    }

    /** An override can arm one action or all, for a cluster, a service or everything. */
    static boolean arms(OperatorOverride override, Command command) {
        var names = switch (command) {
            case Command.ReplaceInstance replace -> List.of(replace.node().cluster().value());
            case Command.FailOver over -> List.of(over.service().value(), over.from().value());
            case Command.ClusterTask _ -> List.<String>of();
        };
        return override.kind() == OperatorOverride.Kind.ARM && isAbout(override, command, names);
    }

    /** Also if it is about the cluster that traffic would move to. */
    static boolean disarms(OperatorOverride override, Command command) {
        return override.kind() == OperatorOverride.Kind.DISARM && isAbout(override, command, command.names());
    }

    private static boolean isAbout(OperatorOverride override, Command command, List<String> names) {
        String action = "/" + command.action().label();
        return Stream.concat(names.stream(), Stream.of("*"))
                .anyMatch(name -> override.subject().toString().equals(name)
                        || override.subject().toString().equals(name + action));
    }

    /** The cluster, service or {@code *} that an override arms or disarms. */
    static String name(OperatorOverride override) {
        return override.subject().toString().split("/", 2)[0];
    }
}
