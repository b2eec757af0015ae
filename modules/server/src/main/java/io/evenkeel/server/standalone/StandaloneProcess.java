package io.evenkeel.server.standalone;

import io.evenkeel.actions.GenerationStore;
import io.evenkeel.actions.elasticsearch.AdminAccess;
import io.evenkeel.actions.elasticsearch.GenerationDocuments;
import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.StateRecovery;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.dashboard.api.Permission;
import io.evenkeel.embedded.kafka.EmbeddedBroker;
import io.evenkeel.events.Host;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.CompressionLibraries;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.replication.service.ReplicatedService;
import io.evenkeel.server.agent.AgentProcess;
import io.evenkeel.server.api.ApiProcess;
import io.evenkeel.server.config.Api;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.run.DirectPager;
import io.evenkeel.server.run.Pipeline;
import io.evenkeel.server.run.StartWatch;
import io.evenkeel.server.writer.WriterProcess;
import io.evenkeel.server.writer.WriterSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of {@code evenkeel standalone}. It runs the work of {@code run}, {@code agent}, {@code writer} and
 * {@code serve} as threads of one process. They communicate only through Kafka, whether it is embedded or not, so the
 * rules about order, fencing and recovery need no second implementation.
 */
public final class StandaloneProcess {

    private static final Logger LOG = LoggerFactory.getLogger(StandaloneProcess.class);
    private static final Duration CHECK_DISK_EVERY = Duration.ofSeconds(1);
    private static final Duration CHECK_ARMING_EVERY = Duration.ofSeconds(3);
    private static final Duration CHECK_GENERATION_EVERY = Duration.ofSeconds(1);
    private static final Duration RETRY_DASHBOARD_AFTER = Duration.ofMinutes(1);
    /**
     * How long a shutdown waits for the components to stop. It leaves the broker time to stop before
     * {@link ShutdownSignal} times out.
     */
    private static final Duration PARTS_STOP_WITHIN = Duration.ofSeconds(25);

    /** A component that runs on its own thread, at most until the signal is raised. */
    @FunctionalInterface
    private interface Part {
        void run() throws InterruptedException;
    }

    private final Path file;
    private final DataDirectory directory;
    private final StartWatch start;
    private final ShutdownSignal signal;

    private final TopicSpec<ProblemReported> problems;
    private volatile boolean isDirectionChecked;
    private volatile boolean mayReplicate;

    private StandaloneProcess(Path file, Topics topics, DataDirectory directory, StartWatch start,
            ShutdownSignal signal) {
        problems = topics.problems();
        this.file = file;
        this.directory = directory;
        this.start = start;
        this.signal = signal;
    }

    /**
     * Runs until the signal is raised, or a component fails.
     *
     * @param config a standalone configuration
     * @param file the file that the configuration was read from
     * @return 1 after a failure of the pipeline, otherwise 0
     * @throws UnusableDirectoryException if the data directory is full or damaged, after sending a page about it
     */
    public static int run(EvenkeelConfig config, Path file, ShutdownSignal signal)
            throws InterruptedException, IOException {
        try (var directory = DataDirectory.lock(config.standalone().orElseThrow());
                var start = StartWatch.begin(config, file)) {
            EmbeddedBroker.onFatalError(
                    () -> halt(config, file, directory.explain("the broker has failed, as its log shows", null)));
            return new StandaloneProcess(file, new Topics(config.kafka().topicPrefix()), directory, start, signal)
                    .run(config);
        } catch (UnusableDirectoryException unusable) {
            page(config, file, unusable);
            throw unusable;
        }
    }

    /** Pages and halts the JVM. Synchronized, because several broker threads may fail at the same time. */
    private static synchronized void halt(EvenkeelConfig config, Path file, UnusableDirectoryException failure) {
        try {
            LOG.atError().addKeyValue("error", failure.getMessage()).log("standalone process exits");
            page(config, file, failure);
        } finally {
            Runtime.getRuntime().halt(UnusableDirectoryException.EXIT_CODE);
        }
    }

    private static void page(EvenkeelConfig config, Path file, UnusableDirectoryException failure) {
        DirectPager.sendBeforeExit(config, file,
                RunProblems.unusableDirectory(Host.name(), "Reason: " + failure.getMessage()));
    }

    private int run(EvenkeelConfig configured) throws InterruptedException, IOException {
        CompressionLibraries.load();
        try (StandaloneKafka kafka = configured.embedded().isPresent()
                ? EmbeddedKafka.start(configured, directory)
                : ExternalKafka.await(configured, directory, start)) {
            var config = kafka.config();
            try (var serdes = new EventSerdes(config.registry().settings());
                    var publisher = new EventPublisher(new KafkaSettings(config.kafka().clientSettings()),
                            "evenkeel-standalone", serdes.serializer());
                    var session = AdminSessions.open(config)) {
                if (kafka.isNew(session) || hasLostOverrides(config, session.recovery(publisher))) {
                    initialize(kafka, session, publisher);
                }
                // The first round precedes the pipeline, which would otherwise continue the actions of an old
                // directory.
                var generations = new GenerationCheck(kafka.generationFile(), generationStores(config),
                        new OutdatedHold(session, publisher), Host.name(), InstantSource.system(), System::nanoTime);
                generations.runRound();
                var agent = new ProcessReadiness();
                start.await(() -> agent.findStartWait().map(_ -> "The probes have not started yet"));
                start.await(() -> Optional.of("The direction of replication has not been checked yet")
                        .filter(_ -> !isDirectionChecked));
                start.reportTo(progress -> {
                    var _ = publisher.send(problems, progress);
                });
                kafka.publishAccess();
                runAll(List.of(() -> Pipeline.run(config, file, signal, start, generations::mustWait),
                        () -> AgentProcess.run(config, config.vantages().getFirst(), AgentSetup.healthEndpoint(config),
                                signal, agent),
                        () -> allowReplication(config, session, publisher, generations), () -> write(config),
                        () -> keepChecking(generations), () -> keepServing(config),
                        () -> awaitArming(session, publisher)));
            }
        }
        return signal.exitCode();
    }

    /**
     * Returns whether the broker has lost the overrides. With replication, the first start publishes a hold, so an
     * empty topic of overrides means that data was lost.
     */
    private static boolean hasLostOverrides(EvenkeelConfig config, StateRecovery recovery) {
        return !WriterSetup.replicated(config).isEmpty() && recovery.isOverridesTopicEmpty();
    }

    /**
     * Initializes an empty directory or new topics. Without overrides, nothing is armed. If the file says
     * {@code armed: true}, the pipeline disarms itself.
     */
    private void initialize(StandaloneKafka kafka, AdminSession session, EventPublisher publisher) throws IOException {
        LOG.atWarn()
                .addKeyValue("storage", kafka.storage())
                .log("no state was found, so Evenkeel starts in dry run. Any earlier holds are lost");
        if (hasArming(session)) {
            session.recovery(publisher)
                    .disarm("Evenkeel has overrides, but has lost other parts of its " + kafka.storage());
        }
        if (!WriterSetup.replicated(kafka.config()).isEmpty()) {
            session.recovery(publisher).holdUntilDirectionIsKnown();
        }
        publisher.send(problems, RunProblems.emptyStart(Host.name(), kafka.storage())).toCompletableFuture().join();
        kafka.generationFile().write(OwnGeneration.NEW);
        kafka.markInitialized();
    }

    /** Returns a store for each cluster of a service, unless its canary index is one of the user's own indices. */
    private static List<GenerationStore> generationStores(EvenkeelConfig config) {
        var stores = new ArrayList<GenerationStore>();
        for (var cluster : config.clusters()) {
            var services = config.services()
                    .stream()
                    .filter(service -> service.uses(cluster.id()))
                    .map(EvenkeelConfig.Service::id)
                    .toList();
            if (!services.isEmpty() && FallbackAlias.isOwnCanary(cluster.canaryIndex())) {
                var access = new AdminAccess(cluster.id(), cluster.urls(), cluster.admin(),
                        TlsTrust.context(cluster.credentials(cluster.admin())));
                stores.add(new GenerationDocuments(access, cluster.canaryIndex(), services, GenerationCheck.TIMEOUT));
            }
        }
        return stores;
    }

    private void keepChecking(GenerationCheck generations) throws InterruptedException {
        while (!signal.await(GenerationCheck.INTERVAL)) {
            try {
                generations.runRound();
            } catch (ReadFailedException | CompletionException failed) {
                LOG.atWarn()
                        .addKeyValue("error", failed.getMessage())
                        .log("failed to read or set the hold of an outdated data directory, will try again");
            }
        }
    }

    private static boolean hasArming(AdminSession session) {
        return !session.fleet().overrides().of(OperatorOverride.Kind.ARM).isEmpty();
    }

    /**
     * Resolves the alert about a start without state once an operator arms Evenkeel, which shows that they have seen
     * it.
     */
    private void awaitArming(AdminSession session, EventPublisher publisher) throws InterruptedException {
        while (!signal.await(CHECK_ARMING_EVERY)) {
            try {
                if (hasArming(session)) {
                    var _ = publisher.send(problems, RunProblems.armedAfterEmptyStart());
                    return;
                }
            } catch (ReadFailedException _) {
                // Ignored, because the pipeline already reports a broker that does not respond.
            }
        }
    }

    private void allowReplication(EvenkeelConfig config, AdminSession session, EventPublisher publisher,
            GenerationCheck generations) throws InterruptedException {
        var services =
                WriterSetup.replicated(config).stream().map(each -> WriterSetup.forReading(config, each)).toList();
        boolean isConfirmed;
        try (var check = new DirectionCheck(config, session, publisher, services)) {
            isConfirmed = check.awaitConfirmed(signal, () -> isDirectionChecked = true);
        } finally {
            services.forEach(ReplicatedService::close);
        }
        while (isConfirmed && generations.mustWait()) {
            isConfirmed = !signal.await(CHECK_GENERATION_EVERY);
        }
        mayReplicate = isConfirmed;
    }

    private void write(EvenkeelConfig config) throws InterruptedException {
        if (!WriterSetup.replicated(config).isEmpty() || !config.writes().indices().isEmpty()) {
            WriterProcess.run(config, WriterSetup.forWriter(config), signal, () -> mayReplicate);
        }
    }

    /**
     * Serves the dashboard, and retries after a failure. Pages and commands work without the dashboard, so its failure
     * stops nothing else.
     */
    private void keepServing(EvenkeelConfig config) throws InterruptedException {
        do {
            try {
                serve(config);
            } catch (IOException | RuntimeException failed) {
                LOG.atError()
                        .addKeyValue("error", failed.getMessage())
                        .log("failed to start the dashboard, will try again. Check the section api of the configuration");
            }
        } while (!signal.await(RETRY_DASHBOARD_AFTER));
    }

    /**
     * Serves the dashboard and the HTTP API. If the configuration defines neither tokens nor a proxy, it uses one
     * generated token, which may also approve actions.
     */
    private void serve(EvenkeelConfig config) throws InterruptedException, IOException {
        var api = config.api();
        if (api.tokens().isEmpty() && api.settings().proxy().isEmpty()) {
            var token = directory.dashboardToken();
            LOG.atInfo().addKeyValue("file", token).log("sign in to the dashboard with the token in this file");
            api = new Api(api.settings(), List.of(new Api.Token("operator", Secrets.ofFile(token), Permission.ACT)));
        }
        ApiProcess.run(config, api, file, signal);
    }

    /**
     * Runs all components. If one fails, all stop, so that systemd restarts the process instead of leaving it half
     * alive.
     */
    private void runAll(List<Part> parts) throws InterruptedException {
        var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("part-", 0).factory());
        var running = parts.stream().map(part -> threads.submit(() -> {
            part.run();
            return null;
        })).toList();
        try {
            while (!signal.await(CHECK_DISK_EVERY)) {
                directory.requireSpace();
                for (var part : running) {
                    if (part.state() == Future.State.FAILED) {
                        throw part.exceptionNow() instanceof RuntimeException failure
                                ? failure
                                : new IllegalStateException(part.exceptionNow().toString(), part.exceptionNow());
                    }
                }
            }
        } finally {
            signal.raise();
            threads.shutdown();
            var _ = threads.awaitTermination(PARTS_STOP_WITHIN.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
