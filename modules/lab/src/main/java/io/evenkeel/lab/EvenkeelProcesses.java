package io.evenkeel.lab;

import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.events.acl.Role;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts and tracks Evenkeel's own processes in the lab: one {@code run}, an agent per zone, a writer, and individual
 * commands. Not thread-safe.
 */
public final class EvenkeelProcesses implements EvenkeelParts {

    /** Environment variable with the user name on a secured Kafka. */
    static final String USER = "EVENKEEL_KAFKA_USER";

    /** A switch or a replacement waits for AWS, and for processes that the scenario kills. */
    private static final Duration COMMAND_WITHIN = Duration.ofMinutes(8);

    private final AtomicInteger commands = new AtomicInteger();

    private final LabProcesses processes;
    private final Path config;
    private final URI aws;
    private final String region;
    private final SequencedMap<String, Agent> agents = new LinkedHashMap<>();
    private @Nullable ChildProcess pipeline;
    private @Nullable ChildProcess writer;
    private @Nullable ChildProcess serve;
    private List<String> evenkeel;

    private record Agent(String listen, URI localNode, ChildProcess process) {}

    /**
     * @param evenkeel the command that starts Evenkeel, without a subcommand
     * @param aws the endpoint for the AWS SDK
     * @param region the default Region of the AWS SDK
     */
    EvenkeelProcesses(List<String> evenkeel, LabProcesses processes, Path config, URI aws, String region) {
        this.region = region;
        this.evenkeel = evenkeel;
        this.processes = processes;
        this.config = config;
        this.aws = aws;
    }

    static String user(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void startPipeline() {
        pipeline = start("pipeline", Role.RUN, List.of("-Xmx256m"), List.of("run"));
    }

    @Override
    public void startWriter() {
        writer = start("writer", Role.WRITER, List.of("-Xmx128m"), List.of("writer"));
    }

    ChildProcess startServe() {
        serve = start("serve", Role.SERVE, List.of("-Xmx128m"), List.of("serve"));
        return serve;
    }

    /** The {@code run} process that was started last. */
    ChildProcess pipeline() {
        return Optional.ofNullable(pipeline).orElseThrow(() -> new IllegalStateException("no pipeline was started"));
    }

    ChildProcess writer() {
        return Optional.ofNullable(writer).orElseThrow(() -> new IllegalStateException("no writer was started"));
    }

    @Override
    public void startAgent(Vantage vantage, URI localNode) {
        start(vantage.name(), "127.0.0.1:" + FreePorts.find(), localNode);
    }

    private void start(String vantage, String listen, URI localNode) {
        agents.put(vantage, new Agent(listen, localNode, start(vantage, Role.AGENT, List.of("-Xmx128m"), List
                .of("agent", "--vantage", vantage, "--health-listen", listen, "--local-node", localNode.toString()))));
    }

    ChildProcess agent(String vantage) {
        return Optional.ofNullable(agents.get(vantage))
                .map(Agent::process)
                .orElseThrow(() -> new IllegalArgumentException("there is no agent " + vantage));
    }

    /** The processes other than agents that run in Kafka's Region. */
    List<ChildProcess> besideKafka() {
        return Stream.of(pipeline, writer).filter(Objects::nonNull).toList();
    }

    /** In the order of an upgrade. */
    public List<ChildProcess> all() {
        return Stream
                .concat(Stream.of(pipeline, writer, serve).filter(Objects::nonNull),
                        agents.values().stream().map(Agent::process))
                .toList();
    }

    /** Starts processes with this command from now on, such as that of another version. */
    public void use(List<String> command) {
        evenkeel = command;
    }

    List<String> healthUrls() {
        return agents.values().stream().map(agent -> "http://" + agent.listen() + "/health").toList();
    }

    /** Restarts the processes that were killed. */
    public void startMissing() {
        if (serve != null && !serve.isAlive()) {
            startServe();
        }
        Map.copyOf(agents).forEach((vantage, agent) -> {
            if (!agent.process().isAlive()) {
                start(vantage, agent.listen(), agent.localNode());
            }
        });
        if (writer != null && !writer.isAlive()) {
            startWriter();
        }
        if (pipeline != null && !pipeline.isAlive()) {
            startPipeline();
        }
    }

    @Override
    public void requireAlive() {
        agents.values().forEach(agent -> requireAlive(agent.process()));
        besideKafka().forEach(EvenkeelProcesses::requireAlive);
    }

    private static void requireAlive(ChildProcess child) {
        if (!child.isAlive()) {
            throw new LabException(child.name() + " exited; see " + child.log());
        }
    }

    ChildProcess startCommand(List<String> arguments) {
        return start("command-" + commands.incrementAndGet(), Role.OPERATOR, List.of(), arguments);
    }

    /** Runs a command and waits until it exits. */
    CommandResult run(List<String> arguments) {
        var child = startCommand(arguments);
        if (!child.await(COMMAND_WITHIN)) {
            throw new LabException("evenkeel " + String.join(" ", arguments) + " did not exit within "
                    + COMMAND_WITHIN.toMinutes() + " min; see " + child.log());
        }
        try {
            return new CommandResult(child.onExit().join(), Files.readString(child.log()));
        } catch (IOException unreadable) {
            throw new LabException("can't read " + child.log(), unreadable);
        }
    }

    private ChildProcess start(String name, Role role, List<String> jvm, List<String> arguments) {
        var command = new ArrayList<>(evenkeel);
        command.addAll(1, jvm);
        // A killed JVM leaves its unpacked native libraries behind, so use the lab's directory. The last value of a
        // property wins.
        command.add(command.indexOf("-cp"), "-Djava.io.tmpdir=" + processes.directory());
        command.addAll(arguments);
        command.addAll(List.of("--config", config.toString()));
        return processes
                .start(new ChildCommand(name, command, environment(role), processes.directory(), processes.log(name)));
    }

    /** With the variables by which the AWS SDK finds the lab's endpoint. */
    private Map<String, String> environment(Role role) {
        return Map.of(USER, user(role), "AWS_ENDPOINT_URL", aws.toString(), "AWS_REGION", region, "AWS_ACCESS_KEY_ID",
                "lab", "AWS_SECRET_ACCESS_KEY", "lab", "AWS_EC2_METADATA_DISABLED", "true",
                // Scenarios print the output of commands, and logs would hide it.
                "EVENKEEL_LOG_LEVEL",
                System.getenv().getOrDefault("EVENKEEL_LOG_LEVEL", role == Role.OPERATOR ? "WARN" : "INFO"));
    }
}
