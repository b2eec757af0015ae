package io.evenkeel.cli.drill;

import io.evenkeel.cli.AuthorOption;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.text.Printable;
import io.evenkeel.drills.DrillFault;
import io.evenkeel.drills.ShellCommand;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "undo", header = "End an interrupted drill, and undo its fault", description = """
        Runs the fault's undo command from the configuration. It never moves traffic. A drill that is still running \
        is aborted.""", footer = """
        evenkeel drill undo""")
final class DrillUndoCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private AuthorOption by = new AuthorOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        var out = spec.commandLine().getOut();
        try (var session = config.openSession(read)) {
            var open = session.fleet().drills().stream().filter(DrillRun::isOpen).toList();
            for (var run : open) {
                undo(read, run);
                session.operatorActions().store(run.withUndo(null).withStatus(DrillRun.Status.ABORTED));
                session.operatorActions().note("ended the drill " + run.drill() + " of " + run.by(), by.author());
                out.println(Printable.line("The drill " + run.drill() + " of " + run.by() + " has ended"
                        + (run.undo() == null ? "." : ", and " + run.undo() + " of " + run.target() + " is undone.")));
                if (session.fleet()
                        .service(run.service())
                        .filter(status -> !status.active().equals(run.target().cluster()))
                        .isPresent()) {
                    out.println("Traffic has moved. To fail back: " + CommandLine.of(run.wayBack()));
                }
            }
            out.println(open.isEmpty()
                    ? "No drill is open. Nothing was changed."
                    : "To watch the recovery: evenkeel status --watch");
        }
        return 0;
    }

    private void undo(EvenkeelConfig read, DrillRun run) throws InterruptedException {
        if (run.undo() == null) {
            return;
        }
        if (!(read.drills().faults().get(run.undo()) instanceof DrillFault.Shell shell)) {
            throw new IllegalStateException(config.file() + " has no drills.faults." + Printable.line(run.undo())
                    + ". Use the file that the drill has used");
        }
        try {
            ShellCommand.run(shell.undo(), run, () -> {});
        } catch (StageFailure failed) {
            throw new IllegalStateException("failed to undo " + run.undo() + " of " + run.target() + ": "
                    + failed.getMessage() + ". Fix the cause or the undo command, then run this again", failed);
        }
    }
}
