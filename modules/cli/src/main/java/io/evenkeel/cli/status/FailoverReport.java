package io.evenkeel.cli.status;

import io.evenkeel.cli.TextTable;
import io.evenkeel.cli.explain.GateTable;
import io.evenkeel.cli.whatif.AsOf;
import io.evenkeel.core.decision.FailoverCheck;
import io.evenkeel.core.decision.event.Verdict;
import java.io.PrintWriter;
import java.util.List;

/** The text output of {@code evenkeel status --failover}. */
record FailoverReport(PrintWriter out, AsOf asOf) {

    void print(List<FailoverCheck> checks) {
        var table = new TextTable("SERVICE", "ACTIVE", "OTHER", "FAILOVER NOW", "BECAUSE");
        for (var check : checks) {
            table.row(check.service().id().value(), check.active() + ", " + check.activeState(),
                    check.other() + ", " + check.otherState(), possible(check), reason(check));
        }
        table.print(out);
        for (var check : checks) {
            out.println();
            out.println(check.service().id() + ", if " + check.active() + " failed now:");
            new GateTable(check.decision().gates()).print(out, asOf.present().asOf());
            check.problems().forEach(problem -> out.println("problem: " + problem));
            check.notProtected().forEach(gap -> out.println("not protected: " + gap.text() + ". Fix: " + gap.fix()));
            check.notChecked().forEach(part -> out.println("not checked: " + part));
        }
        out.println();
        out.println(asOf);
    }

    private static String reason(FailoverCheck check) {
        return check.decision().verdict() == Verdict.ACT && !check.isYes()
                ? check.problems().getFirst()
                : check.decision().reason();
    }

    private static String possible(FailoverCheck check) {
        var decision = check.decision();
        String yes = check.service().checksData() ? "yes" : "yes, data not checked";
        return switch (decision.verdict()) {
            case ACT -> check.isYes() ? yes : "no";
            case DRY_RUN -> "no, dry run";
            case WAIT -> check.needsOnlyApproval()
                    ? "after your approval"
                    : decision.nextCheckAt() != null ? "not before " + decision.nextCheckAt() : "not yet";
            case REFUSE, CLOSED -> "no";
        };
    }
}
