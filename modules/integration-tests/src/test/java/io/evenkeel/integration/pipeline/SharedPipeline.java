package io.evenkeel.integration.pipeline;

import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.cli.pipeline.FakeAgent;
import io.evenkeel.events.Topics;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.testkit.aws.InstancesWithoutProcess;
import io.evenkeel.testkit.kafka.SharedKafka;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * The one {@code evenkeel run} that the integration tests share, because its start takes longer than most of them. It
 * is in dry run. Tests run one after the other, and each has clusters of its own. A test that kills the process, or
 * starts another, needs a {@link PipelineBench} of its own.
 */
final class SharedPipeline implements AutoCloseable {

    static final Topics TOPICS = new Topics(SharedKafka.topicPrefix());

    private static final List<String> CLUSTERS = List.of("flips", "poisoned", "shop", "loud", "quiet", "theirs",
            "astray", "held", "assumed", "explained", "alerted", "primary", "standby");

    private final Path directory = Files.createTempDirectory("evenkeel-test-pipeline");
    private final Hook hook = new Hook();
    private final PipelineBench bench = new PipelineBench(directory, TOPICS, CLUSTERS, new InstancesWithoutProcess());
    private final AdminSession session;

    private SharedPipeline() throws IOException {
        try (var route53 = bench.route53()) {
            var run = bench.run("run", "{name: vantage-a, zone: zone-a}",
                    CLUSTERS.stream().map(id -> FakeAgent.clusterItem(id, 1)).collect(Collectors.joining()),
                    """
                            services: [{name: search, primary: primary, standby: standby, checkData: false, dns: {strategy: health-check, healthCheckId: %s, checkRecords: false}}]
                            decision: {armed: false, standbyHealthyFor: 0s, failOverAfter: 0s, circuitBreaker: {incidents: 1000}, facts: {use: off}}
                            """
                            .formatted(PipelineBench.healthCheck(route53, "search"))
                            + hook.configuration(directory, "1s"));
            PipelineBench.awaitRunning(run);
        }
        session = AdminSessions.open(ConfigFile.read(file()));
        // The state of DECISION can be read only after its first commit.
        await().atMost(Duration.ofMinutes(2))
                .ignoreException(ReadFailedException.class)
                .untilAsserted(() -> session.fleet().decision());
    }

    PipelineBench bench() {
        return bench;
    }

    /** Receives all notifications. */
    Hook hook() {
        return hook;
    }

    /** The configuration of the process. Its directory is {@code actions.home}. */
    Path file() {
        return directory.resolve("run.yaml");
    }

    FleetView fleet() {
        return session.fleet();
    }

    private void deleteOverrides() {
        for (var override : fleet().overrides().all()) {
            bench.publisher().sendTombstone(TOPICS.overrides(), override.key(), 0).toCompletableFuture().join();
        }
    }

    @Override
    public void close() {
        session.close();
        bench.close();
        hook.close();
    }

    /**
     * Starts the pipeline for the first test that needs it, and ends it after the last. No override outlasts a test.
     */
    static final class Resolver implements ParameterResolver, AfterEachCallback {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == SharedPipeline.class;
        }

        @Override
        public SharedPipeline resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return shared(context);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            shared(context).deleteOverrides();
        }

        private static SharedPipeline shared(ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(SharedPipeline.class, _ -> {
                        try {
                            return new SharedPipeline();
                        } catch (IOException failed) {
                            throw new UncheckedIOException(failed);
                        }
                    }, SharedPipeline.class);
        }
    }
}
