package io.evenkeel.cli.explain;

import io.evenkeel.cli.TextTable;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.text.ReportTimes;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;

/** Prints an empty line, a table of gate results, and the commands that would let a gate pass. */
public record GateTable(List<GateAnswer> gates) {

    public GateTable {
        gates = List.copyOf(gates);
    }

    public void print(PrintWriter out, Instant now) {
        var table = new TextTable("GATE", "RESULT", "MAY CHANGE", "BECAUSE");
        for (var gate : gates) {
            table.row(gate.gate().label(), gate.effect(),
                    gate.nextCheckAt() == null ? "" : ReportTimes.relative(gate.nextCheckAt(), now), gate.detail());
        }
        out.println();
        table.print(out);
        gates.stream()
                .filter(gate -> !gate.isYes() && !gate.remedies().isEmpty())
                .forEach(gate -> out.println("  to pass " + gate.gate()
                        + (gate.gate() == GateName.CATCH_UP ? ", at the cost that its row names: " : ": ")
                        + CommandLine.of(gate.remedies())));
    }
}
