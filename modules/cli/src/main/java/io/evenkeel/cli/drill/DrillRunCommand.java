package io.evenkeel.cli.drill;

import io.evenkeel.admin.Attribution;
import io.evenkeel.cli.AuthorOption;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.Confirmation;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.drills.Drill;
import io.evenkeel.drills.DrillGates;
import io.evenkeel.drills.DrillRunner;
import io.evenkeel.drills.report.RecoveryTimeline;
import io.evenkeel.drills.report.Report;
import io.evenkeel.server.config.DrillFile;
import io.evenkeel.server.process.ShutdownSignal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "run", header = "Run a drill, and write its report", description = """
        Shows the plan and asks for confirmation before it starts. Ctrl-C aborts the drill and undoes the fault.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:the objectives were met", " 1:an objective was missed, or the drill was refused or aborted",
                " 2:wrong command line, drill or configuration", "130:Ctrl-C"},
        footer = """
                evenkeel drill run switch-and-back
                evenkeel drill run stop-node --node data-2 --dry-run
                evenkeel drill run weekly.yaml --yes --wait 10m --output json""")
final class DrillRunCommand implements Callable<Integer> {

    /**
     * Covers two probes of a node at the default interval. Starting the drill's own clients can slow down one probe.
     */
    private static final Duration SETTLES_WITHIN = Duration.ofSeconds(70);
    /** The undo command may take 5 minutes. */
    private static final Duration UNDONE_WITHIN = Duration.ofMinutes(7);

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private ReportOutput output = new ReportOutput();

    @Parameters(paramLabel = "NAME|FILE", description = "name of a drill from 'evenkeel drill list', or a YAML file")
    private String name = "";

    @Option(names = "--service", paramLabel = "NAME",
            description = "service to run the drill on; default: the only service")
    private @Nullable String service;

    @Option(names = "--node", paramLabel = "[CLUSTER/]NODE",
            description = "node to break; default: a data node that the active cluster can afford to lose")
    private @Nullable String node;

    @Option(names = "--compare", paramLabel = "DNS_NAME",
            description = "also measure a client that uses this other DNS name for the same clusters")
    private @Nullable String compared;

    @Option(names = "--wait", paramLabel = "DURATION",
            description = "how long to wait until the drill is allowed to start; default: do not wait")
    private Duration patience = Duration.ZERO;

    @Mixin
    private AuthorOption by = new AuthorOption();

    @Option(names = "--dry-run", description = "only run the checks and show the plan")
    private boolean dryRun;

    @Option(names = "--yes", description = "skip the confirmation prompt")
    private boolean confirmed;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var drill = DrillFile.read(name);
        var read = config.read();
        if (read.drills().clusters().isEmpty()) {
            return refuse(drill,
                    "drills are off. To allow them, list clusters under drills.clusters in " + config.file());
        }
        output.checkWritable();
        try (var setup = new DrillSetup(read, service); var session = config.openSession(read)) {
            var gates = new DrillGates(drill, setup.fault(drill), setup.site(compared), session,
                    new Attribution(by.author(), "drill " + drill.name()));
            var wanted = node == null ? null : Subject.parse(node);
            return switch (gates.await(wanted, null, patience, output::print, () -> false)) {
                case DrillGates.Clearance.Refused(var reason, _) -> refuse(drill, reason);
                case DrillGates.Clearance.Allowed(var target) -> run(gates, target);
            };
        }
    }

    private int run(DrillGates gates, DrillRun.Target target) throws IOException, InterruptedException {
        new DrillPlan(gates, target).lines().forEach(output::print);
        if (dryRun) {
            output.print("Nothing was changed, because of --dry-run.");
            return 0;
        }
        if (!confirmed && !Confirmation.ask(gates.site().service().id().value(), output::print)) {
            return refuse(gates.drill(), "it was not confirmed. To skip the question, add: --yes");
        }
        try (var signal = new ShutdownSignal(UNDONE_WITHIN)) {
            var report = new DrillRunner(gates, target, patience.plus(SETTLES_WITHIN), output::print, signal::isRaised)
                    .run();
            output.write(report, "drill-" + gates.drill().name() + "-" + report.id());
            return report.verdict() == DrillRun.Status.PASSED ? 0 : 1;
        }
    }

    private int refuse(Drill drill, String reason) throws IOException {
        output.write(new Report(null, "Drill " + drill.name(), drill.description(), Instant.now(), Duration.ZERO,
                DrillRun.Status.REFUSED, List.of(reason), List.of(), List.of(), RecoveryTimeline.NONE, List.of()),
                drill.name());
        return 1;
    }
}
