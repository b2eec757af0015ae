package io.evenkeel.testkit.process;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns all child processes of one lab.
 *
 * <p>
 * {@link #close} stops them in the reverse order of their start. If the lab dies without closing (kill -9, a crash), a
 * reaper process kills them. Both ways delete the lab's directory. Call {@code close} from a shutdown hook, because the
 * children run in their own sessions and do not receive the terminal's Ctrl-C. Thread-safe.
 */
public final class LabProcesses implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LabProcesses.class);

    /** A broker takes 0.7 s, an Elasticsearch node 0.5 s (measured). */
    private static final Duration GRACE = Duration.ofSeconds(15);

    private static final String LOGS = "logs";

    private final Path directory;
    private final Reaper reaper;
    private final Deque<ChildProcess> children = new ArrayDeque<>();
    private boolean closed;
    private volatile boolean keepsLogs;

    private LabProcesses(Path directory, Reaper reaper) {
        this.directory = directory;
        this.reaper = reaper;
    }

    /**
     * Starts the reaper.
     *
     * @param directory deleted with its content when the lab ends
     */
    public static LabProcesses over(Path directory) {
        var absolute = directory.toAbsolutePath().normalize();
        var reaper = Reaper.start();
        reaper.directory(absolute);
        return new LabProcesses(absolute, reaper);
    }

    /** Returns the absolute path of the lab's directory. */
    public Path directory() {
        return directory;
    }

    /**
     * Returns the log directory of the lab in the given directory. If {@code EVENKEEL_LAB_LOGS} is set, the logs go
     * there, and survive however the lab stops.
     */
    public static Path logs(Path directory) {
        String outside = System.getenv().getOrDefault("EVENKEEL_LAB_LOGS", "");
        return outside.isEmpty()
                ? directory.resolve(LOGS)
                : Path.of(outside).toAbsolutePath().resolve(directory.getFileName());
    }

    /** The file for the log of a child. */
    public Path log(String name) {
        return logs(directory).resolve(name + ".log");
    }

    /** Keeps the logs when the rest of the lab's directory is deleted. */
    public void keepLogs() {
        if (logs(directory).startsWith(directory)) {
            keepsLogs = true;
            reaper.keep(LOGS);
        }
    }

    /**
     * Starts a child.
     *
     * @throws LabException if the program can't be started
     * @throws IllegalStateException if the lab is being closed
     */
    public synchronized ChildProcess start(ChildCommand command) {
        if (closed) {
            throw new IllegalStateException("the lab is closed, can't start " + command.name());
        }
        var words = new ArrayList<>(Sessions.prefix());
        words.addAll(command.command());
        var builder =
                new ProcessBuilder(words).directory(command.workingDirectory().toFile()).redirectErrorStream(true);
        builder.environment().putAll(command.environment());
        try {
            Files.createDirectories(command.log().toAbsolutePath().getParent());
            var process = builder.redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(Redirect.appendTo(command.log().toFile()))
                    .start();
            return watch(new ChildProcess(command, process));
        } catch (IOException e) {
            throw new LabException("can't start " + command.name() + ": " + e.getMessage(), e);
        }
    }

    private ChildProcess watch(ChildProcess child) {
        reaper.add(child.pid());
        children.push(child);
        LOG.atInfo()
                .setMessage("child started")
                .addKeyValue("child", child.name())
                .addKeyValue("pid", child.pid())
                .log();
        var _ = child.onExit().thenAccept(code -> {
            forget(child);
            LOG.atInfo()
                    .setMessage("child ended")
                    .addKeyValue("child", child.name())
                    .addKeyValue("pid", child.pid())
                    .addKeyValue("code", code)
                    .log();
        });
        return child;
    }

    private void forget(ChildProcess child) {
        reaper.remove(child.pid());
        synchronized (this) {
            children.remove(child);
        }
    }

    /**
     * Lets the reaper end a process that a child has started. The reaper checks its start time, so a reused pid is
     * safe.
     */
    public void guard(long pid) {
        reaper.add(pid);
    }

    /** Stops the children, newest first, and deletes the lab's directory. Further calls do nothing. */
    @Override
    public void close() {
        end(child -> child.stop(GRACE));
    }

    /** As {@link #close}, but with SIGKILL, so that it does not wait for children to save their data. */
    public void kill9() {
        end(ChildProcess::kill9Group);
    }

    private void end(Consumer<ChildProcess> how) {
        var remaining = new ArrayList<ChildProcess>();
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            remaining.addAll(children);
        }
        remaining.forEach(how);
        reaper.close();
        if (!keepsLogs && Files.exists(directory)) {
            LOG.atWarn().setMessage("directory left behind").addKeyValue("directory", directory).log();
        }
    }
}
