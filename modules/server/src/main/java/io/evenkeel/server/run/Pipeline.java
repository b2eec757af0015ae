package io.evenkeel.server.run;

import io.evenkeel.actions.ActionConsumer;
import io.evenkeel.actions.ActionHandlers;
import io.evenkeel.actions.MetricPublishers;
import io.evenkeel.actions.RoutingCheckLoop;
import io.evenkeel.actions.ServiceStates;
import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.admin.status.Protection;
import io.evenkeel.channels.delivery.Deliverer;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.events.Host;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.CompressionLibraries;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.RestartingWorker;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.events.signing.Refusals;
import io.evenkeel.probe.ClusterSettings;
import io.evenkeel.probe.Discovery;
import io.evenkeel.probe.ElasticsearchPreflight;
import io.evenkeel.probe.discovery.TargetCache;
import io.evenkeel.probe.discovery.TargetTopic;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AccessWatch;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.AwsScalingGroups;
import io.evenkeel.server.process.MetricsEndpoint;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.Schemas;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.topology.alert.AlertTopology;
import io.evenkeel.topology.decision.DecisionTopology;
import io.evenkeel.topology.decode.AdmissionProcessor;
import io.evenkeel.topology.health.HealthTopology;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.policy.PolicyTable;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.run.StreamsRunner;
import io.evenkeel.topology.run.StreamsSettings;
import io.evenkeel.topology.run.TickWriter;
import io.evenkeel.writer.lag.QueueWatch;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pipeline of {@code evenkeel run}, which {@code standalone} and {@code watch} also use: the Kafka Streams
 * applications, node discovery, actions and channels.
 *
 * <p>
 * It starts the components in dependency order, and stops them in reverse order. During startup it waits for Kafka and
 * the schema registry without a time limit, and reports the reason through {@link ProcessReadiness}. An instance is
 * started only once: if topics or schemas are replaced, {@link #run} closes it and creates a new one.
 */
public final class Pipeline implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);
    private static final Duration KAFKA_WITHIN = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String TOPICS = "topics";

    private final EvenkeelConfig config;
    private final Path file;
    private final ShutdownSignal signal;
    private final @Nullable StartWatch startWatch;
    private final BooleanSupplier isOutdated;
    private final Topics topics;
    private final KafkaSettings kafka;
    private final EventSerdes serdes;
    private final AdmissionProcessor.Checks checks;
    private final List<ClusterSettings> clusters;
    private final TargetCache targets = new TargetCache();
    private final ProcessReadiness readiness = new ProcessReadiness();
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final TopologyMeters meters = new TopologyMeters(registry);
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private volatile @Nullable PeriodicChecks periodicChecks;
    private final String instance = ProcessHandle.current().pid() + "-" + UUID.randomUUID();

    /**
     * Creates a pipeline that is not started yet.
     *
     * @param file the file that the configuration was read from
     */
    public Pipeline(EvenkeelConfig config, Path file, ShutdownSignal signal) {
        this(config, file, signal, null, () -> false);
    }

    private Pipeline(EvenkeelConfig config, Path file, ShutdownSignal signal, @Nullable StartWatch startWatch,
            BooleanSupplier isOutdated) {
        this.isOutdated = isOutdated;
        this.startWatch = startWatch;
        this.config = config;
        this.file = file;
        this.signal = signal;
        topics = new Topics(config.kafka().topicPrefix());
        kafka = new KafkaSettings(config.kafka().clientSettings());
        clusters = AgentSetup.clusters(config);
        checks = new AdmissionProcessor.Checks(config.admission(), new Refusals(InstantSource.system()));
        serdes = started(new EventSerdes(config.registry().settings(), config.signingKeys().ofRun()));
    }

    /**
     * Runs a pipeline until the signal is raised, and starts a new one whenever its topics or schemas have been
     * replaced.
     *
     * @return the exit code: 1 after a failure, otherwise 0
     */
    public static int run(EvenkeelConfig config, Path file, ShutdownSignal signal) throws InterruptedException {
        try (var start = StartWatch.begin(config, file)) {
            return run(config, file, signal, start, () -> false);
        }
    }

    /**
     * Like {@link #run(EvenkeelConfig, Path, ShutdownSignal)}, for a process that has begun its start earlier.
     *
     * @param isOutdated see {@link MetricPublishers}
     */
    public static int run(EvenkeelConfig config, Path file, ShutdownSignal signal, StartWatch start,
            BooleanSupplier isOutdated) throws InterruptedException {
        while (true) {
            try (var pipeline = new Pipeline(config, file, signal, start, isOutdated)) {
                // The reasons name settings of Kafka, which a file for an embedded broker does not have.
                start.awaitOwnParts(() -> pipeline.readiness.findStartWait()
                        .map(reason -> config.embedded().isPresent() ? "The pipeline is starting" : reason));
                pipeline.start();
                while (!pipeline.mustRestart()) {
                    if (signal.await(Duration.ofSeconds(1))) {
                        return pipeline.exitCode();
                    }
                }
                if (config.standalone().isPresent()) {
                    // Only a new process checks the direction of replication before it continues.
                    LOG.error("topics or schemas were replaced, so the standalone process must start again");
                    signal.raiseAfterFailure();
                    return signal.exitCode();
                }
            }
        }
    }

    private <T extends AutoCloseable> T started(T part) {
        started.push(part);
        return part;
    }

    private void start() throws InterruptedException {
        var timeout = config.actions().times().callTimeout();
        var aws = ActionSetup.openAws(timeout);
        serveMetrics();
        var groups = started(AwsScalingGroups.over(aws, timeout));
        var probe = started(new ElasticsearchPreflight(clusters, groups, targets));
        var rehearsals =
                config.services().stream().map(service -> Rehearsals.of(service, aws, probe, timeout)).toList();
        var setup = new ActionSetup(config, aws, probe);
        var states = started(new ServiceStates());
        var signals = new StopSignals(System::nanoTime, config.policies().decision().armed());
        started(new MetricPublishers(rehearsals, states, config.policies().decision().armed(), isOutdated));
        var replication = started(new ReplicationWatch(config));
        var reconcilers = started(setup.fallbackAliasReconcilers(states, signals, targets, replication));
        var blocks = started(setup.writeBlockReconcilers(states, signals, targets, rehearsals));
        var rules = startRules();
        states.follow(kafka, topics, serdes, "evenkeel-services-" + instance);
        discoverTargets(groups, rules.periodicChecks());
        started(replication.publishTo(reading -> {
            var _ = rules.publisher().send(topics.decisionInputs(), reading);
        }));
        startActions(setup.handlers(rules.policies(), watchQueues(rules.publisher()), replication, rehearsals),
                signals);
        started(new DefinitionWatch(config, rules.session().fleet()::definitionDifferences, reading -> {
            var _ = rules.publisher().send(topics.decisionInputs(), reading);
        }));
        if (!rehearsals.isEmpty()) {
            started(reconcilers.reporter(reading -> {
                var _ = rules.publisher().send(topics.decisionInputs(), reading);
            }, rules.periodicChecks()::report)).start();
            started(blocks.reporter(rules.periodicChecks()::report)).start();
            started(new RestartingWorker("traffic-checks",
                    () -> new RoutingCheckLoop(kafka, topics, rules.publisher(), serdes.deserializer(), rehearsals)))
                    .start();
        }
        finishStart(rules);
    }

    /** Starts discovery, evaluation, decisions and alerting, but no component that could execute an action. */
    public void startWithoutActions() throws InterruptedException {
        var rules = startRules();
        discoverTargets(started(AwsScalingGroups.of(config)), rules.periodicChecks());
        finishStart(rules);
    }

    /** The objects created along with HEALTH, DECISION and ALERT that the other components need. */
    private record Rules(AccessWatch access, EventPublisher publisher, PolicyTable policies, FilePolicy own,
            PeriodicChecks periodicChecks, AdminSession session) {}

    private Rules startRules() throws InterruptedException {
        CompressionLibraries.load();
        var access = watchAccess();
        createTopics();
        Schemas.await(config, serdes, topics, topics.all(), readiness);
        var publisher = started(new EventPublisher(kafka, "evenkeel-run-" + instance, serdes.serializer()));
        // Open the ApplicationStarter before reading any topic. An open transaction would block the read, and it alerts
        // on open transactions.
        var session = started(AdminSessions.open(config));
        var starter =
                started(new ApplicationStarter(config, file, publisher, session, readiness, startWatch, this::exit));
        if (startWatch != null) {
            var lastInput = new AtomicReference<Optional<Instant>>(Optional.empty());
            startWatch.awaitPipeline(() -> findLag(session.fleet(), lastInput));
            startWatch.reportTo(progress -> {
                var _ = publisher.send(topics.problems(), progress);
            });
        }
        var policies =
                started(PolicyTable.start(kafka, "evenkeel-policies-" + instance, topics, serdes, config.policies()));
        var own = policies(publisher, session, policies);
        var periodicChecks = started(
                new PeriodicChecks(config, publisher, session, serdes.registry(), Host.name(), checks.refusals()));
        this.periodicChecks = periodicChecks;
        awaitRead(Changelogs.decision(topics), () -> periodicChecks.restore(policies.initial()));
        starter.pageIfLeftBehind();
        starter.run(started(new TickWriter(publisher, topics.ticks(), "run-" + instance, policies::newest)));
        started(() -> Utils.delete(streamsDirectory().toFile()));
        applications(policies, own).forEach(
                application -> started(starter.run(application, () -> runner(application, starter, periodicChecks))));
        if (config.metrics().enabled()) {
            started(new ProtectionMeters(registry, () -> Protection.read(session.fleet()))).start();
        }
        return new Rules(access, publisher, policies, own, periodicChecks, session);
    }

    /**
     * Returns why the pipeline does not work yet, in this process or any other. While ticks arrive, it uses their time,
     * because the clock of this host may be wrong.
     *
     * @param lastInput the time of the newest input at the previous call
     */
    private static Optional<String> findLag(FleetView fleet, AtomicReference<Optional<Instant>> lastInput) {
        try {
            var input = fleet.newestInputAt();
            var before = lastInput.getAndSet(input);
            var now = input.filter(_ -> before.isPresent() && !before.equals(input)).orElseGet(fleet::now);
            return fleet.findLaggingApplication(now)
                    .map(name -> "Component " + name.toUpperCase(Locale.ROOT) + " has not caught up yet");
        } catch (ReadFailedException _) {
            return Optional.of("The pipeline has not reported any progress yet");
        }
    }

    private void finishStart(Rules rules) {
        startChannels();
        rules.own().watch();
        readiness.check("policy", rules.own()::problem);
        rules.periodicChecks().start();
        rules.access().report(grants -> {
            var _ = rules.publisher().send(topics.problems(), RunProblems.acls(Host.name(), grants));
        });
        readiness.started();
        LOG.atInfo()
                .addKeyValue("revision", rules.policies().newest().map(Tick.PolicyPointer::revision).orElse(null))
                .addKeyValue("armed", config.policies().decision().armed())
                .addKeyValue("clusters", config.clusters().size())
                .addKeyValue("kafka", config.kafka().bootstrapServers())
                .log("pipeline runs");
    }

    private List<Application> applications(PolicyTable policies, FilePolicy own) {
        return List.of(
                new Application("health",
                        new HealthTopology(topics, serdes, policies, meters, Partitioning.SPREAD, checks).get()),
                new Application(DecisionTopology.NAME,
                        new DecisionTopology(topics, serdes, own.source(), checks).get()),
                new Application(RunProblems.ALERT,
                        new AlertTopology(topics, serdes, config.alerts().policy(), config.alertPolicy()).get()));
    }

    /**
     * Starts the {@code /metrics} and {@code /ready} endpoint. It starts before the other components, so that a process
     * that is waiting for Kafka can be monitored.
     */
    private void serveMetrics() {
        if (config.metrics().enabled()) {
            MetricsEndpoint.open(config.metrics(), registry, readiness).ifPresent(this::started);
        }
    }

    private void createTopics() throws InterruptedException {
        try (var admin = Admin.create(kafka.admin("evenkeel-bootstrap-" + instance))) {
            var needed = new ArrayList<>(Changelogs.withTopics(topics));
            if (!config.writes().indices().isEmpty()) {
                needed.add(topics.writeCheckpoints());
            }
            TopicBootstrap.ensure(admin, needed, (short) config.kafka().replicationFactor(), TopicBootstrap.NO_LIMIT,
                    line -> readiness.set(TOPICS, line));
        }
        readiness.clear(TOPICS);
    }

    private FilePolicy policies(EventPublisher publisher, AdminSession session, PolicyTable table)
            throws InterruptedException {
        awaitRead(topics.policies(), () -> table.awaitCaughtUp(KAFKA_WITHIN));
        var own = started(new FilePolicy(config, file, Host.name(), table, publisher, topics));
        publish(() -> {
            // The policies topic is empty, so Kafka is new or has lost its records. Disarm before publishing the
            // policy, so that no process ever sees the armed policy without the disarming override.
            if (table.newest().isEmpty() && config.policies().decision().armed()) {
                session.recovery(publisher).disarm("Evenkeel's Kafka topics are new, or have lost their records");
            }
            own.start();
        });
        awaitRead(topics.policies(), () -> table.awaitCaughtUp(KAFKA_WITHIN));
        return own;
    }

    /** Retries until Kafka accepts the records. */
    private void publish(Runnable publishing) throws InterruptedException {
        while (true) {
            try {
                publishing.run();
                readiness.clear(TOPICS);
                return;
            } catch (CompletionException failed) {
                if (!KafkaFailures.isOutage(failed)) {
                    throw failed;
                }
                readiness.set(TOPICS, KafkaFailures.text(failed));
                Thread.sleep(PAUSE);
            }
        }
    }

    private interface Reading {

        boolean isComplete() throws InterruptedException;
    }

    /** Waits until the topic is read completely, without a time limit. */
    private void awaitRead(TopicSpec<?> topic, Reading reading) throws InterruptedException {
        while (!reading.isComplete()) {
            readiness.set(TOPICS, "topic " + topic.name() + " can't be read yet");
            Thread.sleep(PAUSE);
        }
        readiness.clear(TOPICS);
    }

    private AccessWatch watchAccess() {
        var groups = new ArrayList<>(List.of("health", DecisionTopology.NAME, "alert", "actions"));
        config.alerts().channels().keySet().forEach(name -> groups.add("channel-" + name));
        return started(new AccessWatch(kafka, RequiredAcls.of(Role.RUN, topics),
                Changelogs.withTopics(topics).stream().map(TopicSpec::name).toList(),
                groups.stream().map(name -> topics.prefix() + name).toList(), readiness)).start();
    }

    private StreamsRunner runner(Application application, ApplicationStarter starter, PeriodicChecks topicCheck) {
        var settings = new StreamsSettings(topics.prefix() + application.name(), streamsDirectory().toString(),
                config.kafka().replicationFactor(), config.kafka().clientSettings(), topics.deadLetters(), meters);
        if (config.embedded().isPresent()) {
            settings = settings.withFewRequests(application.standaloneCommitInterval());
        }
        var runner = new StreamsRunner(application.topology(), settings, error -> {
            if (!topicCheck.findsOutdated()) {
                starter.end(application.name(), error.toString());
            }
        });
        return config.metrics().enabled() ? runner.measuredBy(registry) : runner;
    }

    private Path streamsDirectory() {
        return config.kafka().stateDirectory().resolve(instance);
    }

    private void startActions(ActionHandlers handlers, StopSignals signals) {
        var consumer = started(new ActionConsumer(kafka, topics, serdes, handlers, config.actions().times(),
                config.actions().home(), signals));
        consumer.start();
        readiness.check("actions",
                () -> signals.nowForClaims().isPresent()
                        ? Optional.empty()
                        : Optional.of("no action starts, because the latest overrides can't be read"));
    }

    private QueueProbe watchQueues(EventPublisher publisher) {
        return config.writes().indices().isEmpty()
                ? QueueProbe.NONE
                : started(new QueueWatch(WriterSetup.forReading(config), publisher)).probe();
    }

    private void startChannels() {
        if (!config.alerts().channels().isEmpty()) {
            started(new Deliverer(kafka, topics, serdes, ChannelAdapters.all(config.alerts(), ThisHost.of(file)),
                    ChannelAdapters.CALL_TIMEOUT)).start();
        }
    }

    /**
     * Starts node discovery after reading the known nodes from the {@code targets} topic, because pre-flight checks
     * need their addresses.
     */
    private void discoverTargets(AwsScalingGroups groups, PeriodicChecks periodicChecks) throws InterruptedException {
        var topic = started(new TargetTopic(kafka, serdes, topics, "evenkeel-targets-" + instance, targets));
        awaitRead(topics.targets(), () -> topic.awaitCaughtUp(KAFKA_WITHIN));
        started(new Discovery(clusters, config.discoveryInterval(), groups, targets, topic, periodicChecks::report,
                InstantSource.system())).start();
    }

    /**
     * Returns whether a topic was deleted or recreated, or the schema registry was rebuilt, while this pipeline was
     * running. A new pipeline then restores what was lost.
     */
    private boolean mustRestart() {
        var watching = periodicChecks;
        return serdes.registry().wasRebuilt() || (watching != null && watching.isOutdated());
    }

    private void exit() {
        LOG.error("pipeline failed");
        signal.raiseAfterFailure();
    }

    /** Returns 1 after a failure, otherwise 0. */
    public int exitCode() {
        return signal.exitCode();
    }

    @Override
    public void close() {
        LOG.info("pipeline stops");
        while (!started.isEmpty()) {
            var part = started.pop();
            try {
                part.close();
            } catch (Exception failed) {
                LOG.atWarn()
                        .addKeyValue("part", part.getClass().getSimpleName())
                        .addKeyValue("error", failed.toString())
                        .log("failed to stop a part cleanly");
            }
        }
    }
}
