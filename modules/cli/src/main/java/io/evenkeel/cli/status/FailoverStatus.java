package io.evenkeel.cli.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.admin.FleetView;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.whatif.AsOf;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** {@code evenkeel status --failover}: whether each gate would pass if the active cluster of a service failed now. */
record FailoverStatus(CommandLine command, OutputOption output) {

    /**
     * Prints the report, and returns the exit code: 0 if each service could fail over now or after an approval.
     *
     * @param name the name of a service; null for all services
     */
    int print(FleetView fleet, @Nullable String name) throws JsonProcessingException {
        var present = fleet.decision();
        var asOf = new AsOf(present, fleet.now());
        asOf.age().warning().ifPresent(command.getErr()::println);
        var checks = select(present, name).stream().map(present.failovers()).toList();
        if (output.isJson()) {
            printJson(asOf, checks);
        } else {
            new FailoverReport(command.getOut(), asOf).print(checks);
        }
        return checks.stream().allMatch(check -> check.isYes() || check.needsOnlyApproval()) ? 0 : 1;
    }

    private List<Service> select(DecisionSnapshot present, @Nullable String name) {
        var known = present.policies().decision().services();
        var selected = known.stream().filter(service -> name == null || name.equals(service.id().value())).toList();
        if (selected.isEmpty()) {
            throw new ParameterException(command,
                    (name == null ? "there is no service" : "there is no service '" + name + "'")
                            + " in the policy in force, " + present.policies().revision() + ". There are: "
                            + String.join(", ", known.stream().map(service -> service.id().value()).toList()));
        }
        return selected;
    }

    private void printJson(AsOf asOf, List<FailoverCheck> checks) throws JsonProcessingException {
        var report = new LinkedHashMap<String, Object>();
        report.put("asOf", asOf.present().asOf());
        report.put("old", asOf.age().isOld());
        report.put("policy", asOf.present().policies().revision());
        report.put("services", checks);
        output.printJson(report);
    }
}
