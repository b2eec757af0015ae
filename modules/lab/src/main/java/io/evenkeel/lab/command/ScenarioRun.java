package io.evenkeel.lab.command;

import io.evenkeel.core.text.Counts;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabDirectory;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.lab.scenario.ScenarioList;
import io.evenkeel.lab.scenario.Stage;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Starts a lab, runs scenarios in it, and stops it. It restores the lab between scenarios, and stops at the first that
 * fails. Stages and pages go to stdout, progress and failures to stderr.
 */
final class ScenarioRun {

    private static final Logger LOG = LoggerFactory.getLogger(ScenarioRun.class);

    private static final String NEXT_STEPS = """
            Try next:
              ./evenkeel lab                             # keeps running, with a dashboard. Break it yourself
              ./evenkeel lab --scenario kill-data-node   # replaces a dead node
              ./evenkeel watch http://localhost:9200     # reports the risks of your own cluster. It only reads
            """;

    private final CommandSpec spec;
    private final LabFlags flags;
    private final boolean json;
    private final Consumer<String> out;
    private final Consumer<String> err;

    /** @param failure empty if it passed */
    private record Played(Scenario scenario, List<StageRunner.Reached> stages, List<String> summary,
            List<String> skipped, String failure) {}

    ScenarioRun(CommandSpec spec, LabFlags flags, boolean json) {
        this.spec = spec;
        this.flags = flags;
        this.json = json;
        out = json ? _ -> {} : LabCommand.flushed(spec.commandLine().getOut());
        err = LabCommand.flushed(spec.commandLine().getErr());
    }

    int play(List<String> names) throws InterruptedException, IOException {
        var scenarios = parsed(names).scenarios();
        var played = new ArrayList<Played>();
        var directory = LabDirectory.create();
        try (var log = flags.openLog(directory); var lab = flags.start(directory, err, log::add)) {
            for (var scenario : scenarios) {
                played.add(play(lab, scenario, played.size() < scenarios.size() - 1));
                if (!played.getLast().failure().isEmpty()) {
                    break;
                }
            }
        }
        if (json) {
            var all = played.stream().map(ScenarioRun::report).toList();
            spec.commandLine().getOut().println(Json.pretty(scenarios.size() == 1 ? all.getFirst() : all));
            spec.commandLine().getOut().flush();
        }
        if (!played.getLast().failure().isEmpty()) {
            return 1;
        }
        NEXT_STEPS.lines().forEach(out);
        return 0;
    }

    private ScenarioList parsed(List<String> names) {
        try {
            var list = ScenarioList.of(names);
            flags.fit(list.scenarios());
            return list;
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), String.valueOf(wrong.getMessage()));
        }
    }

    private Played play(Lab lab, Scenario scenario, boolean anotherFollows) throws InterruptedException {
        out.accept("");
        out.accept(scenario.title() + ": " + scenario.summary());
        var stage = new Stage(lab, out);
        try {
            scenario.play(stage);
            printResults(stage);
            if (anotherFollows) {
                scenario.playFailback(stage);
            }
            out.accept(scenario.title() + ": passed"
                    + (stage.skipped().isEmpty()
                            ? ""
                            : ", but skipped " + Counts.exact(stage.skipped().size(), "check")));
            return new Played(scenario, stage.reached(), stage.summary(), stage.skipped(), "");
        } catch (RuntimeException failed) {
            stage.summary().forEach(out);
            String failure = describe(failed) + lab.diagnose();
            err.accept(scenario.title() + ": FAILED: " + failure);
            lab.keepLogs();
            LOG.atError().setMessage("scenario failed").setCause(failed).log();
            return new Played(scenario, stage.reached(), stage.summary(), stage.skipped(), failure);
        }
    }

    private static String describe(RuntimeException failed) {
        return failed instanceof StageFailure || failed instanceof LabException
                ? String.valueOf(failed.getMessage())
                : failed.toString();
    }

    private void printResults(Stage stage) {
        var parts = Stream.of(stage.describePage(), stage.summary()).filter(lines -> !lines.isEmpty()).toList();
        for (var lines : parts) {
            out.accept("");
            lines.forEach(out);
        }
        if (!parts.isEmpty()) {
            out.accept("");
        }
    }

    private static Map<String, Object> report(Played played) {
        var stages = new ArrayList<Map<String, Object>>();
        played.stages()
                .forEach(reached -> stages.add(Map.of("stage", reached.name(), "afterMillis",
                        reached.after().toMillis(), "detail", reached.detail())));
        var report = new LinkedHashMap<String, Object>();
        report.put("scenario", played.scenario().title());
        report.put("passed", played.failure().isEmpty());
        report.put("reason", played.failure());
        report.put("skipped", played.skipped());
        report.put("stages", stages);
        report.put("summary", played.summary());
        return report;
    }
}
