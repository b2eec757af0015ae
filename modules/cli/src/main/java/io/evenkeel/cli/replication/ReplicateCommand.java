package io.evenkeel.cli.replication;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.AuthOptions;
import io.evenkeel.cli.BatchSizeOption;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.IndexNames;
import io.evenkeel.cli.KeepVersionsOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.OwnSettingsOptions;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode.Effect;
import io.evenkeel.replication.rules.RetentionRules;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.writer.ReplicationMeters;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "replicate", header = "Continuously copy indices to another cluster",
        description = """
                Performs an initial sync of the target, and then copies each write and delete until you press Ctrl-C. It \
                also copies new indices, mappings, settings, aliases, templates, pipelines, stored scripts and synonym sets. It \
                needs neither Kafka nor a configuration file, and changes no index of the source. Positions are stored in the \
                target, so a restart continues where the last run stopped. The --standby-* options apply to the target.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:the target has caught up, or the plan has no problem",
                " 1:an index, a document or a definition was not copied",
                " 2:wrong command line or configuration, or an unsupported cluster",
                " 4:the credentials are rejected, or --once or --dry-run gets no response"},
        footer = """
                evenkeel replicate http://a:9200 http://b:9200 --index 'shop-*'
                evenkeel replicate http://a:9200 http://b:9200 --index '*,-tmp*' --dry-run
                evenkeel replicate http://a:9200 http://b:9200 --index products --once
                evenkeel replicate http://a:9200 http://b:9200 --index 'd-*' --keep-deleted 7d""")
public final class ReplicateCommand implements Callable<Integer> {

    private static final Duration SHOWN_EVERY = Duration.ofMillis(200);

    /** Without {@code --once}, the outcome is CAUGHT_UP only if the lag exceeds that of the polls by at most this. */
    private static final Duration CAUGHT_UP_WITHIN = Duration.ofSeconds(10);
    private static final Duration RETRY_START_AFTER = Duration.ofSeconds(1);
    /** How long in-flight batches may take to finish after Ctrl-C. */
    private static final Duration STOP_WITHIN = Duration.ofSeconds(6);

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "SOURCE_URL", description = "the cluster that applications write to")
    private String source = "";

    @Parameters(index = "1", paramLabel = "TARGET_URL", description = "the cluster that receives the copies")
    private String target = "";

    @Option(names = "--index", paramLabel = "NAME", split = ",", required = true,
            description = "an index, an alias, a data stream or a pattern; '*' for all. Exclude indices with -, as in 'shop-*,-shop-tmp-*'")
    private List<String> indices = new ArrayList<>();

    @Option(names = "--once",
            description = "exit when the target has all writes and deletes made before the command started")
    private boolean once;

    @Option(names = "--dry-run", description = "print the plan, and change nothing")
    private boolean dryRun;

    @Option(names = "--resync", paramLabel = "NAME", split = ",",
            description = "resync this index if its replication has stopped or its definition differs. The target "
                    + "keeps the old copy as a hidden index")
    private List<String> resync = new ArrayList<>();

    @Option(names = "--parallel", paramLabel = "N", description = "how many shards to copy at a time, 1 to "
            + Pace.MAX_PARALLEL + "; default: ${DEFAULT-VALUE}")
    private int parallel = Pace.DEFAULT.parallel();

    @Option(names = "--poll-interval", paramLabel = "TIME",
            description = "how often to copy new writes, 100ms to 10s; default: 1s. A longer interval adds lag, but "
                    + "reduces the load on the source")
    private Duration pollInterval = Pace.DEFAULT.pollInterval();

    @Option(names = "--compress", negatable = true,
            description = "compress the documents that are sent to the target; default: yes, except to a nearby target, and with SigV4")
    private @Nullable Boolean compresses;

    @Option(names = "--snapshot-repository", paramLabel = "NAME",
            description = "start a large index from a snapshot in this repository, which is much faster. The source "
                    + "writes to it, and the target has it under the same name with readonly: true")
    private @Nullable String snapshotRepository;

    @Option(names = "--allow-close",
            description = "allow closing a copy: while its source index is closed, and briefly to change a static "
                    + "setting such as synonyms")
    private boolean allowsClose;

    @Option(names = "--keep-deleted", paramLabel = "TIME",
            description = "delete the copy of a deleted index after this time, such as 7d, and at least 1h; default: keep it, unless a rebuild has replaced it")
    private @Nullable Duration keepDeleted;

    @Mixin
    private KeepVersionsOption keepVersions = new KeepVersionsOption();

    @Mixin
    private AdoptOption adopt = new AdoptOption();

    @Mixin
    private OwnSettingsOptions ownSettings = new OwnSettingsOptions();

    @Mixin
    private BatchSizeOption batchSize = new BatchSizeOption();

    @Mixin
    private AuthOptions authOptions = new AuthOptions();

    @Mixin
    private MetricsOptions metrics = new MetricsOptions();

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Mixin
    private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws JsonProcessingException, InterruptedException {
        var settings = settings();
        var sourceSettings = sourceSettings();
        var from = authOptions.primary(source, null, true);
        var to = authOptions.standby(from, target, null, true);
        var display = new ReplicationDisplay(spec.commandLine(), output, indices, once);
        try (var signal = new ShutdownSignal(STOP_WITHIN);
                var sourceClient =
                        new ClusterClient(batchSize.applyTo(authOptions.connect(from, waitsAtStart())), "the source");
                var targetClient =
                        new ClusterClient(batchSize.applyTo(authOptions.connect(to, waitsAtStart())), "the target");
                var replicator = new Replicator(new ReplicatedCluster(sourceClient, sourceSettings),
                        new ReplicatedCluster(targetClient,
                                new ReplicatedCluster.Bulks(targetClient.auth(), compresses), ownSettings.standby()),
                        settings, InstantSource.system(), display::event)) {
            return adoptAndRun(replicator, display, signal);
        } catch (ClusterException | IllegalStateException failed) {
            if (failed instanceof ClusterException wrong && Failure.of(wrong).effect() == Effect.REFUSE) {
                throw new ParameterException(spec.commandLine(), wrong.getMessage(), wrong);
            }
            spec.commandLine().getErr().println("Could not replicate: " + failed.getMessage());
            return ReplicationDisplay.UNREACHABLE;
        }
    }

    private Replicator.Settings settings() {
        var selected = IndexNames.parse(spec.commandLine(), "--index", indices);
        var resynced = IndexNames.parse(spec.commandLine(), "--resync", resync);

        var queued = config.readIfPresent()
                .stream()
                .flatMap(read -> read.writes().indices().stream())
                .map(index -> index.name());
        var selection = new Selection(selected, queued.collect(Collectors.toSet()));
        return new Replicator.Settings(selection, resynced, pace(), retention(selection),
                keepVersions.forAll(selection.patterns()), new Permit.ByHand(allowsClose));
    }

    private PerClusterSettings sourceSettings() {
        var own = ownSettings.primary();
        try {
            return snapshotRepository == null ? own : own.withSnapshotRepository(snapshotRepository);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), "--snapshot-repository " + wrong.getMessage(), wrong);
        }
    }

    private Pace pace() {
        if (parallel < 1 || parallel > Pace.MAX_PARALLEL) {
            throw new ParameterException(spec.commandLine(),
                    "--parallel must be 1 to " + Pace.MAX_PARALLEL + ", was " + parallel);
        }
        requireBetween("--poll-interval", pollInterval, Pace.SHORTEST_POLL, Pace.LONGEST_POLL);
        return new Pace(parallel, pollInterval);
    }

    private void requireBetween(String option, Duration value, Duration shortest, Duration longest) {
        if (value.compareTo(shortest) < 0 || value.compareTo(longest) > 0) {
            throw new ParameterException(spec.commandLine(), option + " must be " + Durations.text(shortest) + " to "
                    + Durations.text(longest) + ", was " + Durations.text(value));
        }
    }

    private Map<String, Duration> retention(Selection selection) {
        var time = keepDeleted;
        if (time == null) {
            return Map.of();
        }
        requireBetween("--keep-deleted", time, RetentionRules.SHORTEST_RETENTION, RetentionRules.LONGEST_RETENTION);
        return selection.patterns().stream().distinct().collect(Collectors.toMap(pattern -> pattern, _ -> time));
    }

    private int adoptAndRun(Replicator replicator, ReplicationDisplay display, ShutdownSignal signal)
            throws ClusterException, InterruptedException, JsonProcessingException {
        List<String> adopted = List.of();
        boolean hasProblems = false;
        if (adopt.isGiven()) {
            var result = replicator.adopt(adopt.patterns(), dryRun);
            AdoptOption.describe(result, dryRun).forEach(display::event);
            adopted = result.copied();
            hasProblems = !result.problems().isEmpty();
        }
        int code = dryRun ? display.printPlan(replicator.plan(adopted)) : run(replicator, display, signal);
        return code == 0 && hasProblems && (once || dryRun) ? ReplicationDisplay.INCOMPLETE : code;
    }

    private int run(Replicator replicator, ReplicationDisplay display, ShutdownSignal signal)
            throws ClusterException, InterruptedException, JsonProcessingException {
        try (var _ = metrics.serve(new ReplicationMeters("replicate", "target", replicator.counters(),
                () -> Optional.of(replicator.status()), InstantSource.system()))) {
            start(replicator, display, signal);
            return follow(replicator, display, signal);
        }
    }

    /** Returns whether the command waits, until Ctrl-C, for a cluster that is down at startup. */
    private boolean waitsAtStart() {
        return !once && !dryRun;
    }

    private void start(Replicator replicator, ReplicationDisplay display, ShutdownSignal signal)
            throws ClusterException, InterruptedException {
        boolean isWaiting = false;
        do {
            try {
                if (isWaiting) {
                    replicator.retryStart();
                } else {
                    replicator.start();
                }
                return;
            } catch (ClusterException failed) {
                var failure = Failure.of(failed);
                if (!waitsAtStart() || failure.effect() != Effect.RETRY) {
                    throw failed;
                }
                replicator.counters().countError(failure);
                if (!isWaiting) {
                    display.event("Waiting: " + failure.message()
                            + ". Replication starts when both clusters respond. If they are running, press Ctrl-C, and check"
                            + " their addresses and whether they use http or https.");
                }
                isWaiting = true;
            }
        } while (!signal.await(RETRY_START_AFTER));
    }

    private int follow(Replicator replicator, ReplicationDisplay display, ShutdownSignal signal)
            throws ClusterException, InterruptedException, JsonProcessingException {
        boolean hasSettled = false;
        while (!signal.await(SHOWN_EVERY)) {
            var status = replicator.status();
            hasSettled |= status.isSettled() && status.failure() == null;
            var now = Instant.now();
            // A delete needs up to three polls.
            var recently = now.minus(CAUGHT_UP_WITHIN).minus(pollInterval.multipliedBy(3));
            display.update(status.settledIfCompleteAsOf(recently, hasSettled), replicator.counters().documents(), now);
            if (once && status.isSettled()) {
                if (status.failure() == null) {
                    replicator.refreshCopies();
                }
                return display.printResult(status, Instant.now());
            }
        }
        display.event("Stopped. The same command continues from here.");
        return 0;
    }
}
