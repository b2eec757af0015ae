package io.evenkeel.lab.bench.kafka;

import io.evenkeel.lab.StandaloneInstallation;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.LogTail;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs commands in an installation. It uses the launcher, because its options for the JVM affect each figure. */
record StandaloneCommands(StandaloneInstallation installation) {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    /** A failover then starts as soon as the cluster is FAILED. */
    private static final String DECISION = "failOverAfter: 0s, standbyHealthyFor: 5s, approval: []";

    /** Configures and prepares the installation, and starts {@code standalone}. Add the services first. */
    ChildProcess start() throws IOException, InterruptedException {
        installation.configure("", DECISION);
        succeed("prepare", "--yes");
        return launch("standalone");
    }

    /** Arms all failovers, and waits until each service could fail over. */
    void arm() throws InterruptedException {
        succeed("arm", "*", "failover", "--reason", "bench");
        succeed("status", "--failover");
    }

    /** Repeats a command until it succeeds, because it fails while the process starts. */
    private void succeed(String... arguments) throws InterruptedException {
        var deadline = Instant.now().plus(LIMIT);
        while (true) {
            var command = launch(arguments);
            if (command.onExit().join() == 0) {
                return;
            }
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException(arguments[0] + " fails: " + LogTail.of(command.log()));
            }
            Thread.sleep(Duration.ofSeconds(5));
        }
    }

    ChildProcess launch(String... arguments) {
        var words = new ArrayList<>(List.of(System.getProperty("evenkeel.launcher")));
        words.addAll(List.of(arguments));
        return installation.launch(arguments[0], words, Map.of());
    }
}
