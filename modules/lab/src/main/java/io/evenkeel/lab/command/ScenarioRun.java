package io.evenkeel.lab.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.events.json.Json;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.scenario.Scenario;
import io.evenkeel.lab.scenario.ScenarioList;
import io.evenkeel.lab.scenario.Stage;
import io.evenkeel.testkit.process.LabException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Starts a lab, plays scenarios in it, and stops it. It restores the lab between scenarios, and stops at the first that
 * fails. Stages go to stdout, everything else to stderr.
 */
final class ScenarioRun {

    private final CommandSpec spec;
    private final LabFlags flags;
    private final boolean json;
    private final List<String> log = new CopyOnWriteArrayList<>();

    /** @param failure empty if it passed */
    private record Played(Scenario scenario, List<StageRunner.Reached> stages, String failure) {}

    ScenarioRun(CommandSpec spec, LabFlags flags, boolean json) {
        this.spec = spec;
        this.flags = flags;
        this.json = json;
    }

    int play(List<String> names) throws InterruptedException, JsonProcessingException {
        var list = parsed(names);
        var err = LabCommand.flushed(spec.commandLine().getErr());
        list.scenarios().forEach(scenario -> err.accept(scenario.title() + ": " + scenario.summary()));
        var played = new ArrayList<Played>();
        try (var lab = flags.start(err, log::add)) {
            for (var scenario : list.scenarios()) {
                var one = play(lab, scenario, !played.isEmpty());
                played.add(one);
                print(one);
                if (!one.failure().isEmpty()) {
                    break;
                }
            }
            if (json) {
                var all = played.stream().map(ScenarioRun::report).toList();
                spec.commandLine().getOut().println(Json.pretty(list.scenarios().size() == 1 ? all.getFirst() : all));
                spec.commandLine().getOut().flush();
            }
        }
        return played.getLast().failure().isEmpty() ? 0 : 1;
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

    private Played play(Lab lab, Scenario scenario, boolean after) throws InterruptedException {
        Consumer<String> out = json ? _ -> {} : LabCommand.flushed(spec.commandLine().getOut());
        out.accept(scenario.title());
        var stage = new Stage(lab, out);
        try {
            if (after) {
                restore(lab);
            }
            scenario.play(stage);
            return new Played(scenario, stage.reached(), "");
        } catch (StageFailure | LabException failed) {
            return new Played(scenario, stage.reached(), String.valueOf(failed.getMessage()));
        }
    }

    private void restore(Lab lab) {
        long begin = System.nanoTime();
        lab.restore();
        LabCommand.flushed(spec.commandLine().getErr())
                .accept("[%3d s] the lab is restored".formatted((System.nanoTime() - begin) / 1_000_000_000L));
    }

    private void print(Played played) {
        var err = LabCommand.flushed(spec.commandLine().getErr());
        if (!played.failure().isEmpty()) {
            err.accept(played.scenario().title() + ": FAILED: " + played.failure());
            err.accept("log:");
            log.forEach(line -> err.accept("  " + line));
        } else if (!json) {
            LabCommand.flushed(spec.commandLine().getOut()).accept(played.scenario().title() + ": passed");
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
        report.put("stages", stages);
        return report;
    }
}
