package io.evenkeel.cli.drill;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.time.Durations;
import io.evenkeel.server.config.DrillFile;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

@Command(name = "list", header = "List the drills that ship with Evenkeel",
        description = "Shows the name of each drill, and what it breaks. It changes nothing.", footer = """
                evenkeel drill list
                evenkeel drill list --output json""")
final class DrillListCommand implements Callable<Integer> {

    @Mixin
    private OutputOption output = new OutputOption();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws JsonProcessingException {
        var drills = DrillFile.SHIPPED.stream().map(DrillFile::read).toList();
        if (output.isJson()) {
            output.printJson(drills.stream()
                    .map(drill -> Map.of("name", drill.name(), "description", drill.description(), "fault",
                            drill.fault(), "rto", drill.rto()))
                    .toList());
        } else {
            var table = new TextTable("DRILL", "RTO", "WHAT IT DOES");
            drills.forEach(drill -> table.row(drill.name(), Durations.text(drill.rto()), drill.description()));
            table.print(spec.commandLine().getOut());
        }
        return 0;
    }
}
