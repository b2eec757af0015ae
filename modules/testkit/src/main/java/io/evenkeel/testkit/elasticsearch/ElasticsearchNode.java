package io.evenkeel.testkit.elasticsearch;

import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.process.Sessions;
import io.evenkeel.testkit.process.Signals;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One real Elasticsearch node. It consists of a launcher process, which is a child of the lab, and the server, which is
 * a child of the launcher. With OpenSearch, the launcher becomes the server. A node that has stopped can be started
 * again with its data. Thread-safe.
 */
public final class ElasticsearchNode {

    /** A node ends 0.5 s after TERM (measured), a busy one later. */
    private static final Duration GRACE = Duration.ofSeconds(15);
    private static final Duration POLL = Duration.ofMillis(200);
    /** A third of the usual share of the CPU. */
    private static final int NICE_WHILE_STARTING = 5;

    private final ElasticsearchNodeSpec spec;
    private final ElasticsearchDistribution distribution;
    private final LabProcesses processes;
    private final NodeFiles files;
    private @Nullable ChildProcess launcher;
    private @Nullable ProcessHandle server;

    public ElasticsearchNode(ElasticsearchNodeSpec spec, ElasticsearchDistribution distribution,
            LabProcesses processes) {
        this.spec = spec;
        this.distribution = distribution;
        this.processes = processes;
        this.files = new NodeFiles(distribution.nodes().resolve(spec.name()), distribution.engine());
    }

    public ElasticsearchNodeSpec spec() {
        return spec;
    }

    public Engine engine() {
        return distribution.engine();
    }

    /** The address of its REST API. */
    public URI url() {
        return URI.create(engine().scheme() + "://" + spec.host() + ":" + spec.httpPort());
    }

    /** The directory with the data of its shards and of its cluster state. */
    public Path dataDirectory() {
        return files.directory().resolve("data");
    }

    /** The log of the launcher and the server. */
    public Path log() {
        return processes.log(spec.name());
    }

    /**
     * Starts the processes and returns at once; {@link ElasticsearchHealth} waits for the cluster.
     *
     * @throws LabException if this host cannot run the server
     * @throws IllegalStateException if it is already running
     */
    public synchronized void start() {
        if (isAlive()) {
            throw new IllegalStateException(spec.name() + " is already running");
        }
        try {
            files.write(spec);
            if (engine().isSecured()) {
                files.writeSecurity(distribution.tls(), distribution.server());
            }
            distribution.user().own(files.directory());
        } catch (IOException e) {
            throw new LabException("can't write the configuration of " + spec.name() + ": " + e.getMessage(), e);
        }
        var command = new ArrayList<>(distribution.user().prefix());
        command.addAll(List.of(distribution.server().resolve("bin/" + engine().product()).toString(), "-p",
                files.pidFile().toString()));
        server = null;
        var started =
                processes.start(new ChildCommand(spec.name(), command, environment(), distribution.server(), log()));
        launcher = started;
        Thread.ofVirtual().name("pid-of-" + spec.name()).start(() -> guardServer(started));
        Thread.ofVirtual().name("start-of-" + spec.name()).start(() -> yieldWhileStarting(started));
    }

    /** On two cores, five nodes that start at once would starve the broker and {@code run} for over a minute. */
    private void yieldWhileStarting(ChildProcess started) {
        while (!started.await(POLL)) {
            boolean isUp = isListening();
            if (Sessions.renice(started, isUp ? 0 : NICE_WHILE_STARTING) && isUp) {
                return;
            }
        }
    }

    private boolean isListening() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(spec.host(), spec.transportPort()), (int) POLL.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private Map<String, String> environment() {
        return Map.of(engine().variable("JAVA_HOME"), distribution.jdk().toString(), engine().variable("PATH_CONF"),
                files.config().toString(), engine().variable("TMPDIR"), files.temporary().toString(),
                // The launcher's JVM: it only starts the server and waits.
                "CLI_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.io.tmpdir="
                        + files.temporary(),
                // Ignore the user's settings for other Elasticsearch servers.
                engine().variable("JAVA_OPTS"), "");
    }

    /** If only the launcher is killed, the reaper still ends the server. */
    private void guardServer(ChildProcess started) {
        while (started.isAlive()) {
            var pid = serverPid();
            if (pid.isPresent()) {
                processes.guard(pid.getAsLong());
                return;
            }
            if (started.await(POLL)) {
                return;
            }
        }
    }

    /** The pid of the server's JVM; empty until it has written its pid file, some seconds after the start. */
    public OptionalLong serverPid() {
        return server().map(handle -> OptionalLong.of(handle.pid())).orElse(OptionalLong.empty());
    }

    private synchronized Optional<ProcessHandle> server() {
        var known = server;
        if (known == null && launcher != null && launcher.isAlive()) {
            known = readPid().flatMap(ProcessHandle::of).orElse(null);
            server = known;
        }
        return Optional.ofNullable(known);
    }

    private Optional<Long> readPid() {
        try {
            var text = Files.readString(files.pidFile()).strip();
            return text.isEmpty() ? Optional.empty() : Optional.of(Long.valueOf(text));
        } catch (IOException notYetWritten) {
            return Optional.empty();
        }
    }

    /** Whether both its processes run. A paused node is alive. */
    public boolean isAlive() {
        var child = child();
        return child.isPresent() && child.get().isAlive() && server().map(Signals::isAlive).orElse(true);
    }

    private synchronized Optional<ChildProcess> child() {
        return Optional.ofNullable(launcher);
    }

    /** SIGKILL to the server and to its launcher. */
    public void kill9() {
        child().ifPresent(child -> {
            // Kill the server first. Its launcher ends by itself then.
            server().filter(Signals::isAlive).ifPresent(handle -> {
                Signals.kill9(handle.pid());
                child.await(Duration.ofSeconds(2));
            });
            child.kill9Group();
        });
    }

    /** Kills the node, and deletes its data. */
    public void loseDisk() {
        kill9();
        try {
            files.deleteData();
        } catch (IOException e) {
            throw new LabException("can't delete the data of " + spec.name() + ": " + e.getMessage(), e);
        }
    }

    /** SIGSTOP: the kernel accepts connections, but the node does not respond. */
    public void pause() {
        server().filter(Signals::isAlive).ifPresent(handle -> Signals.pause(handle.pid()));
    }

    /** SIGCONT. */
    public void resume() {
        server().filter(Signals::isAlive).ifPresent(handle -> Signals.resume(handle.pid()));
    }

    /** Shuts the node down. Kills it after 15 s. */
    public void stop() {
        resume();
        child().ifPresent(child -> child.stop(GRACE));
    }
}
