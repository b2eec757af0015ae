package io.evenkeel.cli.drill;

import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.text.Printable;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.drills.report.Report;
import io.evenkeel.drills.report.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Writes the report of a drill to an HTML file, and as text or JSON to standard output. */
final class ReportOutput {

    @Mixin
    private OutputOption output = new OutputOption();

    @Option(names = "--file", paramLabel = "FILE",
            description = "where to write the HTML report; default: a new file in the current directory")
    private @Nullable Path file;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Prints a line of text. With {@code --output json}, the line goes to standard error. */
    void print(String line) {
        var out = output.isJson() ? spec.commandLine().getErr() : spec.commandLine().getOut();
        out.println(Printable.line(line));
        out.flush();
    }

    /** Fails before the drill starts if the report could not be written, so that the drill is not wasted. */
    void checkWritable() {
        var path = file("report").toAbsolutePath();
        var directory = path.getParent();
        if (directory == null || Files.isDirectory(path) || !Files.isWritable(Files.exists(path) ? path : directory)) {
            throw new ParameterException(spec.commandLine(),
                    "can't write the report to " + path + ". Choose another path with --file");
        }
    }

    private Path file(String name) {
        return file == null ? Path.of(name.replaceAll("[^A-Za-z0-9._-]", "-") + ".html") : file;
    }

    /**
     * Prints the result of a drill, and writes the HTML report unless the drill was refused.
     *
     * @param name the base name of the file, used unless {@code --file} is given
     */
    void write(Report report, String name) throws IOException {
        if (output.isJson()) {
            output.printJson(report);
        } else {
            printFigures(report);
        }
        print("");
        var verdict = report.verdict();
        print(report.title() + ": " + verdict);
        report.reasons().forEach(reason -> print("  " + reason));
        report.notes().forEach(note -> print("  " + note));
        if (verdict != DrillRun.Status.REFUSED) {
            Files.writeString(file(name), new ReportPage(report).html());
            print("Report: " + file(name));
        }
    }

    private void printFigures(Report report) {
        var stages = new TextTable("STAGE", "AFTER");
        report.course()
                .stages()
                .forEach(reached -> stages.row(reached.stage().title(), ReportTimes.seconds(reached.after())));
        var clients = new TextTable("CLIENT", "OUTAGE", "ON THE WAY BACK", "FAILED SEARCHES", "FALLBACK", "OUTDATED",
                "WRITES", "FAILED", "LOST", "DOUBLED", "LATE");
        for (var client : report.clients()) {
            var writes = client.writes();
            clients.row(client.name(), ReportTimes.seconds(client.outage()),
                    ReportTimes.seconds(client.outageOnWayBack()),
                    client.reads().failed() + " of " + client.reads().total(),
                    Integer.toString(client.reads().fallback()), Integer.toString(client.reads().outdated()),
                    writes.acknowledged() + " " + client.kind().label(), Integer.toString(writes.failed()),
                    writes.describeLost(), Integer.toString(writes.doubled()), Integer.toString(writes.late()));
        }
        Stream.of(stages, clients).filter(table -> !table.isEmpty()).forEach(table -> {
            print("");
            table.print(spec.commandLine().getOut());
        });
        if (!report.course().timeline().isEmpty()) {
            print("");
            print("Pages: " + report.course().pages() + ". Actions on AWS: " + report.course().actions() + ".");
        }
    }
}
