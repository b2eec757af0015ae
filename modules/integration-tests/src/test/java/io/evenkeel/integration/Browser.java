package io.evenkeel.integration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;

/** Runs {@code dashboard.py}, which plays an operator in Chromium. Its screenshots are in {@code target/dashboard}. */
public final class Browser {

    /** Where .ci/install.sh installs Playwright, axe-core and Schemathesis. */
    private static final Path PYTHON = Path.of(System.getProperty("user.home"), ".cache/evenkeel/browser/bin/python");

    private Browser() {}

    /**
     * @param story {@code pipeline}, {@code lab} or {@code phone}
     * @param directory has the tokens
     * @param events what the script can ask for, by printing a line
     */
    public static void play(String story, String url, Path directory, Map<String, Runnable> events)
            throws IOException, InterruptedException {
        assertThat(PYTHON).as("Playwright is not installed: run .ci/install.sh").isExecutable();
        var script = new ProcessBuilder("timeout", "15m", PYTHON.toString(), "-u",
                "../integration-tests/src/test/python/dashboard.py", url, directory.toString(), "target/dashboard",
                story).redirectErrorStream(true).start();
        var output = new ArrayList<String>();
        try (var lines = script.inputReader(UTF_8); var replies = new PrintWriter(script.outputWriter(UTF_8), true)) {
            lines.lines().forEach(line -> {
                output.add(line);
                if (events.containsKey(line)) {
                    events.get(line).run();
                    replies.println("done");
                }
            });
            assertThat(script.waitFor()).as("%s", String.join("\n", output)).isZero();
        } finally {
            script.destroy();
        }
    }
}
