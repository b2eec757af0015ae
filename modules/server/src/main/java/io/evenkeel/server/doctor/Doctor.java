package io.evenkeel.server.doctor;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.SecretCheck;
import io.evenkeel.server.writer.WriterSetup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@code evenkeel doctor}: checks a whole installation without changing anything.
 *
 * <p>
 * The checks are organized in groups. Each group runs on its own thread, and all groups share one deadline, so a
 * component that hangs does not hide the findings about the others.
 *
 * @param isBeforeStart whether to skip the checks that need running processes
 * @param timeout the time limit for all checks together
 * @param application the application to check; null if the operator has given no credentials of one
 */
public record Doctor(EvenkeelConfig config, boolean isBeforeStart, Duration timeout,
        @Nullable Application application) {

    private static final String KAFKA = "kafka";

    /** An application, with the service that it uses and its credentials for each cluster. */
    public record Application(EvenkeelConfig.Service service, Map<ClusterId, Credentials> credentials) {}

    public Doctor(EvenkeelConfig config, boolean isBeforeStart, Duration timeout) {
        this(config, isBeforeStart, timeout, null);
    }

    /** Runs all checks in parallel, and returns their findings by group, in report order. */
    public Map<String, List<Finding>> check() throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        var running = new LinkedHashMap<String, CompletableFuture<List<Finding>>>();
        groups().forEach((name, check) -> running.put(name, started(check)));
        var results = new LinkedHashMap<String, List<Finding>>();
        for (var group : running.entrySet()) {
            results.put(group.getKey(), result(group.getKey(), group.getValue(), end - System.nanoTime()));
        }
        return results;
    }

    private Map<String, Callable<List<Finding>>> groups() {
        var topics = new Topics(config.kafka().topicPrefix());
        var kafka = new KafkaAccess(config, timeout);
        var platform = new KafkaChecks(config, topics, kafka);
        var pipeline = new PipelineChecks(config, topics, kafka);
        // Give each request to a cluster or to AWS less than half of the total time limit (4 s by default), so that its
        // timeout can still be reported.
        var requestTimeout = timeout.multipliedBy(4).dividedBy(9);
        var outside = new ClusterChecks(config, requestTimeout);
        var groups = new LinkedHashMap<String, Callable<List<Finding>>>();
        groups.put("configuration", () -> Finding.of(SecretCheck.ofApi(config.api())));
        boolean hasKafka =
                config.standalone().map(own -> new StandaloneChecks(config, own).canCheckPipeline()).orElse(true);
        config.standalone()
                .ifPresent(
                        own -> groups.put("standalone", () -> new StandaloneChecks(config, own).check(isBeforeStart)));
        if (config.embedded().isEmpty()) {
            groups.put("authentication", () -> List.of(
                    KafkaAuthentication.check(config, () -> !isBeforeStart && KafkaAuthentication.readIsArmed(kafka))));
            groups.put("signatures", platform::signatures);
            groups.put(KAFKA, platform::brokers);
            groups.put("schema registry", platform::registry);
        }
        boolean checksProcesses = !isBeforeStart && hasKafka;
        if (checksProcesses) {
            groups.put("pipeline", () -> pipeline.pipeline(InstantSource.system()));
            groups.put("changes", new ChangeChecks(config, kafka)::check);
            groups.put("vantages", pipeline::vantages);
            groups.put("facts", pipeline::facts);
            groups.put("failovers", pipeline::failovers);
            groups.put("replacements", pipeline::replacements);
            groups.put("overrides", () -> pipeline.overrides(Instant.now()));
            groups.put("deliveries", () -> pipeline.deliveries(Instant.now()));
            groups.putAll(new WriterChecks(config, kafka).groups());
        }
        groups.put("clusters", outside::clusters);
        if (!config.services().isEmpty()) {
            var coverage = new CoverageChecks(config);
            groups.put("protection", coverage::gaps);
            groups.put("indices", checksProcesses ? () -> coverage.whileRunning(kafka) : coverage::beforeStart);
            groups.put("definitions", new ReplicationChecks(config)::definitions);
            groups.put("application", () -> new ApplicationChecks(config, requestTimeout).check(application));
        }
        if (!WriterSetup.replicated(config).isEmpty()) {
            groups.put("replication", new ReplicationChecks(config)::apis);
            groups.put("refusals", new ReplicationChecks(config)::refusals);
        }
        groups.put("auto scaling", outside::groups);
        groups.put("route 53", outside::traffic);
        groups.put("sharing", new SharingChecks(config)::check);
        groups.put("regions", new RegionChecks(config)::services);
        groups.put("alerts", outside::alerts);
        return groups;
    }

    private static CompletableFuture<List<Finding>> started(Callable<List<Finding>> check) {
        var result = new CompletableFuture<List<Finding>>();
        // A daemon thread, because a check that hangs is abandoned.
        Thread.ofPlatform().daemon().start(() -> {
            try {
                result.complete(check.call());
            } catch (Exception | Error failed) {
                result.completeExceptionally(failed);
            }
        });
        return result;
    }

    /** Waits for the findings of a group. A check that could not run never counts as passed. */
    private List<Finding> result(String group, CompletableFuture<List<Finding>> running, long nanos)
            throws InterruptedException {
        try {
            return running.get(Math.max(1, nanos), TimeUnit.NANOSECONDS);
        } catch (TimeoutException late) {
            String text = "no response within " + timeout.toSeconds() + " s";
            // The other checks depend on Kafka, so a Kafka timeout is reported as the root cause.
            return List.of(group.equals(KAFKA)
                    ? Finding.failed("Kafka at " + config.kafka().bootstrapServers() + ": " + text,
                            "correct kafka.bootstrapServers, or start Kafka. On a busy host, add: --timeout 1m")
                    : Finding.unknown(text));
        } catch (ExecutionException failed) {
            var cause = Objects.requireNonNullElse(failed.getCause(), failed);
            String text = config.explain(cause).orElseGet(() -> KafkaFailures.text(cause));
            return List.of(KafkaFailures.isRefusal(cause) ? Finding.skipped(text) : Finding.unknown(text));
        }
    }
}
