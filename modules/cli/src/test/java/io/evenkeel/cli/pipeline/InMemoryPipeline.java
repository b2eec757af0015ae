package io.evenkeel.cli.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.actions.ActionHandlers;
import io.evenkeel.actions.ClusterTasks;
import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.HoldFile;
import io.evenkeel.actions.InlineActions;
import io.evenkeel.actions.InstanceHealth;
import io.evenkeel.actions.PreflightCheck;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.actions.testing.InMemoryInstanceHealth;
import io.evenkeel.actions.testing.InMemoryPreflight;
import io.evenkeel.actions.testing.InMemoryTrafficSwitch;
import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.Connection;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.History;
import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.past.LastMonth;
import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.cli.Evenkeel;
import io.evenkeel.cli.PrintedCommands;
import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.facts.TrafficCheck;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Tick.PolicyPointer;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.topology.policy.PolicyJson;
import io.evenkeel.topology.policy.PublishedPolicies;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What {@code evenkeel run} does, without a broker, AWS or threads, and the real commands on top of it. Time stands
 * still unless the test lets it pass.
 */
final class InMemoryPipeline implements AutoCloseable {

    static final Topics TOPICS = new Topics();

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int MOST_TICKS = 120;

    private final InMemoryInstanceHealth instances = new InMemoryInstanceHealth();
    private final InMemoryPreflight preflight = new InMemoryPreflight();
    private final Map<ServiceId, InMemoryTrafficSwitch> traffic = new HashMap<>();
    private final StopSignals signals = new StopSignals(() -> 0);
    private final Policies policies = new Policies();
    private final InMemoryLog log = new InMemoryLog(this::brokerTime);
    private final Path file;
    private final Vantage vantage;
    private final HoldFile holdFile;
    private final InMemoryStreams streams;
    private final InlineActions actions;
    private final FleetView fleet;
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private Duration healthAhead = Duration.ZERO;
    private Duration othersAhead = Duration.ZERO;
    private long ticks;
    private boolean paused;
    private boolean holdFileReported;

    record Answer(int exit, String text) {}

    /**
     * @param yaml the keys {@code clusters}, {@code services} and {@code decision}, after an optional
     *     {@code standalone}
     */
    InMemoryPipeline(Path directory, String yaml) throws IOException {
        this(directory, yaml, null);
    }

    /** @param aws carries out the actions; null to only record them, for {@link #replaced} and {@link #switched} */
    InMemoryPipeline(Path directory, String yaml, @Nullable AwsAdapters aws) throws IOException {
        String distributed = """
                kafka: {bootstrapServers: "unused:1", properties: {security.protocol: SASL_SSL}}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: %s, zone: %s}]
                """.formatted(FakeAgent.VANTAGE.name(), FakeAgent.VANTAGE.zone());
        file = Files.writeString(directory.resolve("evenkeel.yaml"),
                (yaml.startsWith("standalone:") ? "" : distributed) + "actions: {home: " + directory + "}\n" + yaml);
        var config = ConfigFile.read(file);
        vantage = config.vantages().getFirst();
        policies.publish(config.policies());
        holdFile = HoldFile.in(directory);
        streams = new InMemoryStreams(directory.resolve("state"), log, this::brokerTime, policies,
                config.alerts().policy(), config.standalone().isPresent());
        config.services().forEach(service -> traffic.put(service.id(), new InMemoryTrafficSwitch(service.primary())));
        var check = new PreflightCheck(preflight,
                revision -> policies.revision(revision).map(policy -> policy.decision().safety().facts()));
        var handlers = aws == null
                ? new ActionHandlers(_ -> instances, Map.copyOf(traffic), check, ClusterTasks.NONE)
                : new ActionHandlers(_ -> aws.instanceHealth(), route53(config, aws), check, ClusterTasks.NONE);
        actions = new InlineActions(handlers, config.actions().times(), directory, signals);
        signals.overridesComplete(0);
        fleet = openSession(config).fleet();
    }

    private static Map<ServiceId, TrafficSwitch> route53(EvenkeelConfig config, AwsAdapters aws) {
        var switches = new HashMap<ServiceId, TrafficSwitch>();
        for (var service : config.services()) {
            String id = ((EvenkeelConfig.Dns.HealthCheck) service.dns()).healthCheckId();
            switches.put(service.id(), aws
                    .trafficSwitch(new DnsStrategy.HealthCheck(id, service.primary(), service.standby(), null, null)));
        }
        return switches;
    }

    private AdminSession openSession(EvenkeelConfig config) {
        return new AdminSession(AdminSessions.fleet(config), new InMemoryConnection(), this::now);
    }

    Instant now() {
        return now;
    }

    /**
     * Sets by how much the brokers' clocks are ahead of the true time, which commands use.
     *
     * @param health of the broker that leads the inputs of HEALTH
     */
    void setBrokerClocks(Duration health, Duration others) {
        healthAhead = health;
        othersAhead = others;
    }

    private Instant brokerTime() {
        return now.plus(othersAhead);
    }

    private Instant brokerTime(TopicSpec<?> topic) {
        return topic.equals(TOPICS.probeResults()) || topic.equals(TOPICS.targets())
                ? now.plus(healthAhead)
                : brokerTime();
    }

    /** The configuration that it was started with. */
    Path file() {
        return file;
    }

    /** Writes a copy of the configuration with one change. */
    Path fileWith(String setting, String instead) throws IOException {
        assertThat(file).content().contains(setting);
        return Files.writeString(file.resolveSibling("changed.yaml"), Files.readString(file).replace(setting, instead));
    }

    Path holdFile() {
        return holdFile.path();
    }

    FleetView fleet() {
        return fleet;
    }

    /** As a new {@code serve} process has it. */
    History history() {
        return new History(TOPICS, log, this::now);
    }

    LastMonth lastMonth() {
        return new LastMonth(TOPICS, log);
    }

    InMemoryPreflight preflight() {
        return preflight;
    }

    /** The ids of the instances that were marked as unhealthy, once for each call. */
    List<String> replaced() {
        return instances.marked();
    }

    /** The targets of all calls that moved traffic. */
    List<ClusterId> switched() {
        return traffic.values().stream().flatMap(each -> each.switched().stream()).toList();
    }

    /** All events of a topic, the oldest first. */
    <V> List<V> events(TopicSpec<V> topic) {
        var events = new ArrayList<V>();
        log.readNew(topic, new HashMap<>(), Long.MAX_VALUE, record -> record.event().ifPresent(events::add));
        return events;
    }

    /** An agent whose nodes are instances that Auto Scaling knows. */
    FakeAgent agent() {
        return new FakeAgent(TOPICS, vantage, (topic, event) -> {
            if (event instanceof NodeTarget node) {
                instances.with(node.incarnation(), new InstanceHealth.PreState.Healthy(node.autoScalingGroup()));
            }
            publish(topic, event);
        });
    }

    /** Publishes what a rehearsal has found: traffic is at the primary. Until then a service has no state. */
    void checkTraffic(String service, String primary, String... problems) {
        publish(TOPICS.decisionInputs(), new TrafficCheck(new ServiceId(service), Duration.ZERO, primary, null, false,
                List.of(problems), List.of()));
    }

    void publish(TopicSpec<?> topic, Object event) {
        streams.append(topic, Keys.of(event), event);
        catchUp();
    }

    void publishTombstone(String overrideKey) {
        streams.append(TOPICS.overrides(), overrideKey, null);
        catchUp();
    }

    /** Publishes the policy of a file, and lets a tick put it in force. */
    void putInForce(Path other) {
        policies.publish(ConfigFile.read(other).policies());
        pass(TICK);
    }

    /** From now on no ticks are written, and records wait in their topics. */
    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
        catchUp();
    }

    void pass(Duration time) {
        for (var end = now.plus(time); now.isBefore(end);) {
            now = now.plus(TICK);
            if (!paused) {
                tick();
            }
        }
    }

    /** Lets time pass until the assertions hold, at most two minutes. */
    void passUntil(Runnable assertions) {
        for (int i = 0; i < MOST_TICKS; i++) {
            try {
                assertions.run();
                return;
            } catch (AssertionError _) {
                pass(TICK);
            }
        }
        assertions.run();
    }

    private void tick() {
        if (holdFile.isPresent() != holdFileReported) {
            holdFileReported = !holdFileReported;
            publish(TOPICS.problems(), RunProblems.holdFile("host", holdFile.path().toString(), holdFileReported));
        }
        var tick = new Tick("run-1", ++ticks, policies.newest().orElseThrow());
        publish(TOPICS.probeResults(), tick);
        publish(TOPICS.decisionInputs(), tick);
    }

    private void catchUp() {
        if (!paused) {
            streams.catchUp(this::act);
        }
    }

    private void act(TopicSpec<?> topic, LogRecord<Object> record) {
        if (topic.equals(TOPICS.overrides())) {
            record.event()
                    .map(OverrideRecord.class::cast)
                    .ifPresentOrElse(signals::put, () -> signals.release(record.key()));
        } else if (topic.equals(TOPICS.actionRequests())) {
            actions.carryOut((ActionRequest) record.event().orElseThrow(), brokerTime())
                    .forEach(outcome -> streams.append(TOPICS.actionOutcomes(), Keys.of(outcome), outcome));
        }
    }

    /** Runs a command as a person would type it, without {@code evenkeel} and {@code --config}. */
    Answer answer(String command) {
        var words = new ArrayList<>(PrintedCommands.words(command));
        words.addAll(List.of("--config", file.toString()));
        var arguments = words.toArray(String[]::new);
        var printed = new StringWriter();
        var out = new PrintWriter(printed, true);
        int exit = Evenkeel.commandLine(arguments, this::openSession).setOut(out).setErr(out).execute(arguments);
        return new Answer(exit, printed.toString());
    }

    /** The same, for a command that must end with this exit code. Returns its output. */
    String call(int exit, String command) {
        var answer = answer(command);
        assertThat(answer.exit()).as("%s: %s", command, answer.text()).isEqualTo(exit);
        return answer.text();
    }

    /** Pastes the command that ends an override, as its answer prints it. */
    void end(String answer) {
        call(0, PrintedCommands.in(answer).toList().getLast().replace("NAME", "ann").replace("TEXT", "r"));
    }

    @Override
    public void close() {
        streams.close();
    }

    private final class Policies implements PublishedPolicies {
        private final Map<String, PolicySet> revisions = new HashMap<>();
        private Optional<PolicyPointer> newest = Optional.empty();

        void publish(PolicySet policy) {
            PolicyJson.records(policy, Author.typed("test")).forEach(part -> log.publish(TOPICS.policies(), part));
            revisions.put(policy.revision(), policy);
            newest = Optional
                    .of(new PolicyPointer(policy.revision(), newest.map(last -> last.version() + 1).orElse(0L)));
        }

        Optional<PolicySet> revision(String revision) {
            return Optional.ofNullable(revisions.get(revision));
        }

        @Override
        public Optional<PolicyPointer> newest() {
            return newest;
        }

        @Override
        public PolicySet initial() {
            return newest.flatMap(this::find).orElseThrow();
        }

        @Override
        public Optional<PolicySet> find(PolicyPointer pointer) {
            return revision(pointer.revision());
        }
    }

    private final class InMemoryConnection implements Connection, OperatorLog {
        @Override
        public EventLog present() {
            return log;
        }

        @Override
        public EventLog past() {
            return log;
        }

        @Override
        public PublishedPolicies policies() {
            return policies;
        }

        @Override
        public OperatorLog operatorLog() {
            return this;
        }

        @Override
        public EventPublisher openPublisher() {
            throw new UnsupportedOperationException("a publisher needs a broker");
        }

        @Override
        public OperatorOverride set(OperatorOverride override) {
            publish(TOPICS.overrides(), override);
            return override.appendedAt(brokerTime());
        }

        @Override
        public void release(OverrideRelease release) {
            publish(TOPICS.overrides(), release);
        }

        @Override
        public void give(OperatorCommand operatorCommand) {
            publish(TOPICS.operatorCommands(), operatorCommand);
        }

        @Override
        public Instant store(DrillRun run) {
            publish(TOPICS.drills(), run);
            return brokerTime();
        }

        @Override
        public void close() {}
    }
}
