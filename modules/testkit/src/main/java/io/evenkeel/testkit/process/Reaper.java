package io.evenkeel.testkit.process;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small shell process ({@code reaper.sh}) that outlives the lab. When its pipe closes, it kills every registered
 * process and deletes the lab's directory. It identifies processes by pid and start time. Thread-safe.
 */
final class Reaper implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Reaper.class);
    private static final int PATIENCE_SECONDS = 20;

    private final Process shell;
    private final BufferedWriter commands;
    private boolean closed;

    private Reaper(Process shell) {
        this.shell = shell;
        this.commands = shell.outputWriter(StandardCharsets.UTF_8);
    }

    static Reaper start() {
        try (var script = Reaper.class.getResourceAsStream("reaper.sh")) {
            if (script == null) {
                throw new IllegalStateException("reaper.sh is missing from the class path");
            }
            var command = new ArrayList<>(Sessions.prefix());
            command.addAll(
                    List.of("sh", "-c", new String(script.readAllBytes(), StandardCharsets.UTF_8), "evenkeel-reaper"));
            // Run outside the lab's directory, because the reaper deletes it.
            var builder = new ProcessBuilder(command).directory(Path.of("/").toFile());
            return new Reaper(builder.redirectOutput(Redirect.DISCARD).redirectError(Redirect.DISCARD).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void add(long pid) {
        send("add " + pid);
    }

    void remove(long pid) {
        send("remove " + pid);
    }

    /** @param directory absolute; the reaper deletes it at the end */
    void directory(Path directory) {
        if (!directory.isAbsolute() || directory.getNameCount() < 2) {
            throw new IllegalArgumentException(
                    "directory must be absolute and below a directory of the root, was " + directory);
        }
        send("directory " + directory);
    }

    /** @param name an entry of the lab's directory that is not deleted */
    void keep(String name) {
        send("keep " + name);
    }

    long pid() {
        return shell.pid();
    }

    private synchronized void send(String line) {
        if (closed) {
            return;
        }
        try {
            commands.write(line + "\n");
            commands.flush();
        } catch (IOException e) {
            // The lab still works. Only the clean-up after a crash is missing.
            LOG.atWarn()
                    .setMessage("reaper lost")
                    .addKeyValue("command", line)
                    .addKeyValue("error", e.getMessage())
                    .log();
        }
    }

    /** Starts the clean-up and waits for its end. */
    @Override
    public void close() {
        try {
            synchronized (this) {
                closed = true;
                commands.close();
            }
            if (!shell.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                LOG.atWarn().setMessage("reaper still busy").addKeyValue("pid", shell.pid()).log();
            }
        } catch (IOException e) {
            LOG.atWarn().setMessage("reaper lost").addKeyValue("error", e.getMessage()).log();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
