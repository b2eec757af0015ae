package io.evenkeel.lab.scenario;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.ClusterTransition;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/** Runs {@code evenkeel drill} as an operator does. */
final class DrillScenarios {

    private static final Duration DRILL_WITHIN = Duration.ofMinutes(12);
    private static final Duration STEP_WITHIN = Duration.ofMinutes(3);

    private final Stage stage;
    private final Lab lab;

    DrillScenarios(Stage stage) {
        this.stage = stage;
        this.lab = stage.lab();
    }

    void nodeDrills() throws InterruptedException {
        for (String name : List.of("stop-node", "freeze-node", "terminate-instance", "partition")) {
            pass(name);
        }
    }

    void trafficDrills() throws InterruptedException {
        pass("switch-and-back");
        pass("fail-health-check");
    }

    /** The drill has clients that search and write. Another one queues ten times as many writes. */
    void killPrimaryUnderLoad() throws InterruptedException {
        try (var products = new ProductClient(lab)) {
            var writes = new SteadyWrites(products, 50);
            try (writes) {
                pass("kill-primary");
            }
            writes.awaitApplied(stage);
        }
        var page = stage.await("its page was marked", Notification.class,
                sent -> sent.severity() == Alert.Severity.PAGE && sent.title().startsWith("Drill: "),
                Notification::title, STEP_WITHIN);
        var report = expect(start("why", page.incident(), "--output", "html"), 0, "Decided");
        stage.require("the report shows the failover", () -> report.contains("Actions on AWS: 1"));
    }

    void regionDrill() throws InterruptedException {
        pass("region-dead");
    }

    void refused() throws InterruptedException {
        stage.fault("an operator holds the primary", () -> stage.command("hold", "primary", "--reason", "lab"));
        expect(startDrill("stop-node", "0s"), 1, "has set a hold of primary");
        stage.command("release", "primary");
        stage.act("an operator disarms Evenkeel", () -> stage.command("disarm", "*", "--reason", "lab"));
        expect(startDrill("switch-and-back", "0s"), 1, "the gate armed blocks a switch");
        stage.command("arm", "*", "--reason", "lab");
        stage.act("kill -9 the writer", lab.writer()::kill9);
        String answer = expect(startDrill("switch-and-back", "20s"), 1, "writer");
        // The drill waits for its first write about as long as the page about the writer takes.
        stage.require("it names the cause: " + answer,
                () -> answer.contains("Check that 'evenkeel writer' runs") || answer.contains("no writer consumes"));
        stage.require("traffic has not moved", () -> stage.noneSinceFault(FailoverTransition.class, _ -> true));
    }

    void interrupted() throws InterruptedException {
        var aborted = awaitFault(startDrill("freeze-node", "3m"));
        stage.act("Ctrl-C", () -> Signals.term(aborted.pid()));
        expect(aborted, 143, "an operator has stopped the drill");
        stage.require("the fault is undone", () -> output(aborted).contains("the fault is undone"));
        lab.restore();

        var killed = awaitFault(startDrill("kill-primary", "3m"));
        stage.faultAtOnce("kill -9 the drill", killed::kill9);
        stage.await("page", Alert.class,
                alert -> alert.fires() && CommandLine.of(new Remedy.UndoDrill()).equals(alert.command()), Alert::title,
                STEP_WITHIN);
        stage.await("the failure is no longer marked", Alert.class,
                alert -> alert.fires() && !alert.hasDrill() && alert.subject().equals(LabPlan.PRIMARY.value()),
                Alert::title, STEP_WITHIN);
        expect(startDrill("stop-node", "0s"), 1, "evenkeel drill undo");
        expect(start("drill", "undo"), 0, "To fail back: evenkeel switch shop --to primary");
        stage.await("the primary is back", ClusterTransition.class,
                t -> t.cluster().equals(LabPlan.PRIMARY) && t.to() == ClusterState.HEALTHY, ClusterTransition::reason,
                STEP_WITHIN);
        stage.require("the undo has not moved traffic",
                () -> stage.resolved().equals(List.of(lab.standby().spec().host())));
        stage.act("no alert fires after the failback", lab::restore);
    }

    void realFailure() throws InterruptedException {
        var drill = awaitFault(startDrill("stop-node", "3m"));
        stage.act("kill -9 a master", lab.masters().getLast()::kill9);
        expect(drill, 1, "a real failure has begun");
    }

    private void pass(String name) throws InterruptedException {
        expect(startDrill(name, "3m"), 0, "Drill " + name + " on shop: PASSED");
    }

    private ChildProcess startDrill(String name, String patience) {
        return start("drill", "run", name, "--yes", "--wait", patience);
    }

    private ChildProcess start(String... words) {
        stage.reach("evenkeel " + String.join(" ", words), "");
        return lab.startCommand(List.of(words));
    }

    private ChildProcess awaitFault(ChildProcess drill) throws InterruptedException {
        stage.await("the fault has begun",
                () -> output(drill).contains("the fault command has exited") || !drill.isAlive(), DRILL_WITHIN);
        stage.require("the drill runs: " + output(drill), drill::isAlive);
        return drill;
    }

    private String expect(ChildProcess command, int exitCode, String text) {
        boolean ended = command.await(DRILL_WITHIN);
        String output = output(command);
        output.lines().forEach(stage::print);
        stage.require("it exits with " + exitCode + ", and says '" + text + "': " + output,
                () -> ended && command.onExit().join() == exitCode && output.contains(text));
        stage.reach(text, "");
        return output;
    }

    private static String output(ChildProcess command) {
        try {
            return Files.readString(command.log());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
