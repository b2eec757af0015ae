package io.evenkeel.replication.testing;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.compare.DirectComparison;
import io.evenkeel.elasticsearch.compare.DirectComparisons;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.Plan;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.ReplicationStatus.Outcome;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rewind.WriteFilter;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.ChildProcess;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates a {@link Shop} from its current source URL to its current target URL, as {@code evenkeel replicate} does.
 * Each call uses a new {@link Replicator}, so only the stored state survives from one call to the next.
 */
public final class ShopReplication {

    private final Shop shop;
    private final List<String> patterns;
    private Map<ClusterId, PerClusterSettings> ownSettings = Map.of();
    private Map<String, Duration> retention = Map.of();
    private Map<String, Boolean> keepVersions = Map.of();
    private boolean allowsClose;
    private boolean seeds;
    private boolean appends;

    /** How long one run in this JVM may take. */
    public Duration limit = Shop.LIMIT;
    /** What the replications in this JVM have reported. */
    public final List<String> events = new CopyOnWriteArrayList<>();

    /** Selects all indices of the shop. */
    public ShopReplication(Shop shop) {
        this(shop, List.of(shop.name + "*"));
    }

    private ShopReplication(Shop shop, List<String> patterns) {
        this.shop = shop;
        this.patterns = patterns;
    }

    /** As {@code mode: append} does, from now on. */
    public void append() {
        appends = true;
    }

    /** As {@code --allow-close} does, from now on. */
    public void allowClose() {
        allowsClose = true;
    }

    /** As {@code --keep-deleted} does, from now on. It does not apply to a process that {@link #start} starts. */
    public void keepDeleted(Duration time) {
        retention = Map.of(selection().patterns().getFirst(), time);
    }

    /** As {@code --keep-versions} does, from now on, except in a process that {@link #start} starts. */
    public void keepVersions(@Nullable Boolean keeps) {
        keepVersions = keeps == null ? Map.of() : Map.of(selection().patterns().getFirst(), keeps);
    }

    /** The settings that each cluster has for itself from now on, except in a process that {@link #start} starts. */
    public void useOwnSettings(Map<String, String> ofPrimary, Map<String, String> ofStandby) {
        ownSettings = Map.of(PRIMARY, forAllIndices(ofPrimary), STANDBY, forAllIndices(ofStandby));
    }

    private static PerClusterSettings forAllIndices(Map<String, String> settings) {
        return new PerClusterSettings(settings.entrySet()
                .stream()
                .map(setting -> new PerClusterSettings.Entry("*", setting.getKey(), setting.getValue()))
                .toList());
    }

    public PerClusterSettings ownSettings(ClusterId cluster) {
        var own = ownSettings.getOrDefault(cluster, PerClusterSettings.NONE);
        return seeds ? own.withSnapshotRepository(shop.repository(cluster)) : own;
    }

    /** As {@code --snapshot-repository} does, from now on, with the repository of whichever cluster is the source. */
    public void useRepository(boolean next) {
        seeds = next;
    }

    /** As {@code --ignore-definition} does, from now on. */
    public void ignore(String pattern) {
        ownSettings = Map.of(STANDBY, new PerClusterSettings(List.of(), List.of(shop.expand(pattern))));
    }

    /** As {@code --adopt} does. */
    public DefinitionCopy.Result adopt(String pattern) throws ClusterException {
        try (var source = connectToSource();
                var target = connectToTarget();
                var replicator = new Replicator(new ReplicatedCluster(source), new ReplicatedCluster(target),
                        ReplicatorMain.settings(patterns, List.of()), InstantSource.system(), this::note)) {
            return replicator.adopt(List.of(shop.expand(pattern)), false);
        }
    }

    /** The same with other patterns. */
    public ShopReplication of(String... selected) {
        return new ShopReplication(shop, Stream.of(selected).map(shop::expand).toList());
    }

    /** Creates the index {@code @} with two shards and so many documents of price 1, and replicates it. */
    public void createAndCatchUp(int documents) {
        shop.create("@", 2, "");
        shop.write("@", IntStream.range(0, documents), 1);
        catchUp();
    }

    public ReplicationStatus catchUp() {
        return once(Outcome.CAUGHT_UP);
    }

    /** Runs until the status is settled, and checks its outcome. */
    public ReplicationStatus once(Outcome expected) {
        return requireOutcome(settle(List.of(), Duration.ZERO), expected);
    }

    /** The same, with permission to resync this index if it is stopped. */
    public ReplicationStatus resync(String index, Outcome expected) {
        return requireOutcome(settle(List.of(shop.expand(index)), Duration.ZERO), expected);
    }

    /** Runs with a clock that is so far ahead, whatever the outcome is. */
    public ReplicationStatus onceAfter(Duration time) {
        return settle(List.of(), time);
    }

    /** Runs until the status is settled, and checks that the index {@code @} has failed with this code. */
    public Failure assertFails(FailureCode code) {
        var status = once(code.effect() == FailureCode.Effect.WAIT ? Outcome.WAITING : Outcome.INCOMPLETE);
        var failure = status.indices()
                .stream()
                .filter(index -> index.index().equals(shop.name))
                .findFirst()
                .map(IndexStatus::failure);
        assertThat(failure.map(Failure::code)).as("%s", status).contains(code);
        return failure.orElseThrow();
    }

    private static ReplicationStatus requireOutcome(ReplicationStatus status, Outcome expected) {
        assertThat(status.outcome()).as("%s", status).isEqualTo(expected);
        return status;
    }

    /** As {@code --dry-run} does. */
    public Plan plan() {
        try (var source = connectToSource();
                var target = connectToTarget();
                var replicator = replicator(source, target, List.of(), Duration.ZERO)) {
            return replicator.plan();
        } catch (ClusterException failed) {
            throw new AssertionError(failed);
        }
    }

    private Replicator replicator(ClusterClient source, ClusterClient target, List<String> resync, Duration ahead) {
        return new Replicator(new ReplicatedCluster(source, ownSettings(shop.sourceId())),
                new ReplicatedCluster(target, ownSettings(shop.targetId())),
                new Replicator.Settings(selection(), resync, ReplicatorMain.PACE, retention, keepVersions,
                        new Permit.ByHand(allowsClose)),
                InstantSource.offset(InstantSource.system(), ahead), this::note);
    }

    private ReplicationStatus settle(List<String> resync, Duration ahead) {
        try (var source = connectToSource();
                var target = connectToTarget();
                var replicator = replicator(source, target, resync, ahead)) {
            replicator.start();
            var status = await().atMost(limit)
                    .pollInterval(Duration.ofMillis(20))
                    .until(replicator::status, ReplicationStatus::isSettled);
            replicator.refreshCopies();
            return status;
        } catch (ClusterException failed) {
            throw new AssertionError(Failure.of(failed).code().name(), failed);
        }
    }

    /** Starts a process that replicates until the test ends. */
    public ChildProcess start() {
        var arguments = Stream.concat(Stream.of(shop.source, shop.target).map(URI::toString), patterns.stream());
        return shop.launch(ReplicatorMain.class, arguments.toList(),
                Map.of(ReplicatorMain.SOURCE_AUTHORIZATION, authorization(shop.sourceId()),
                        ReplicatorMain.TARGET_AUTHORIZATION, authorization(shop.targetId()), ReplicatorMain.ALLOW_CLOSE,
                        String.valueOf(allowsClose), ReplicatorMain.SNAPSHOT_REPOSITORY,
                        seeds ? shop.repository(shop.sourceId()) : ""));
    }

    /** Waits until any started process has reported such a status. */
    public void awaitStatus(Predicate<ReplicationStatus> condition) {
        await().atMost(Shop.LIMIT).untilAsserted(() -> assertThat(readStatuses()).as(shop.log()).anyMatch(condition));
    }

    /** The same for any of its indices. */
    public void awaitIndex(Predicate<IndexStatus> condition) {
        awaitStatus(status -> status.indices().stream().anyMatch(condition));
    }

    public void awaitFollowing() {
        awaitIndex(index -> index.state() == IndexStatus.State.FOLLOWING);
    }

    /** Checks that no started process has ever stopped or refused an index, or logged an error. */
    public void assertNeverStopped() throws IOException {
        assertThat(readStatuses()).isNotEmpty()
                .flatMap(ReplicationStatus::indices)
                .noneMatch(index -> index.state() == IndexStatus.State.STOPPED
                        || index.state() == IndexStatus.State.REFUSED);
        assertThat(shop.log()).doesNotContain("ERROR");
    }

    /** Everything that the started processes have reported. In the names of the indices, the prefix is {@code @}. */
    public List<ReplicationStatus> readStatuses() throws IOException {
        return shop.log()
                .lines()
                .map(Json::tree)
                .filter(line -> line.has("indices"))
                .map(line -> ReplicatorMain.JSON.convertValue(line, ReplicationStatus.class))
                .toList();
    }

    /** Checks that the comparison behind {@code evenkeel compare --full} finds no difference. */
    public void assertComparesEqual() {
        assertThat(compareDefinitions().differences()).isEmpty();
        assertThat(compareDocuments()).isNotEmpty().allMatch(result -> result.foundEqual() && result.isConclusive());
    }

    public DefinitionComparison.Result compareDefinitions() {
        try (var source = connectToSource(); var target = connectToTarget()) {
            return new DefinitionComparison(source, ownSettings(shop.sourceId()), target, ownSettings(shop.targetId()))
                    .compare(patterns);
        } catch (ClusterException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Returns what {@code evenkeel compare} lists with the command that copies it. */
    public List<UncopiedDefinitions.Definition> findUncopied() {
        try (var source = connectToSource(); var target = connectToTarget()) {
            return UncopiedDefinitions.read(source, ownSettings(shop.sourceId()), target, ownSettings(shop.targetId()))
                    .found();
        }
    }

    /** Compares every document, and returns the result of each index. */
    public List<IndexResult> compareDocuments() {
        try (var source = connectToSource(); var target = connectToTarget()) {
            var rows = new DirectComparisons(new DirectComparison.Names(PRIMARY, STANDBY), _ -> Duration.ZERO,
                    keepVersions, Progress.NONE)
                    .compare(new DefinitionComparison(source, target).compare(patterns).indices(), true);
            return rows.stream().map(row -> requireNonNull(row.result(), row.error())).toList();
        } catch (ClusterException | InterruptedException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Rewinds the source of the shop after a failover to its target, and reverses the direction of the shop. */
    public void rewind() throws ClusterException, InterruptedException {
        rewind(false);
    }

    /** @param needsOperator whether the plan is expected to need a confirmation */
    public void rewind(boolean needsOperator) throws ClusterException, InterruptedException {
        try (var active = ReplicatorMain.connect(shop.target, NodeCredentials.HEADER, "standby");
                var old = ReplicatorMain.connect(shop.source, NodeCredentials.HEADER, "primary")) {
            var clusters =
                    new Clusters(new ReplicatedCluster(active), new ReplicatedCluster(old), 4, InstantSource.system());
            var rewind = new Rewind(clusters, new ServiceId(shop.name), selection(), _ -> {});
            assertThat(rewind.plan(List.of(), Progress.NONE, () -> {}).findConfirmationReason().isPresent())
                    .isEqualTo(needsOperator);
            rewind.run(Rewind.saving(Instant.now()), () -> {});
        }
        shop.reverse();
    }

    /** Returns the writes that a rewind of the primary has saved, such as {@code 1:PENDING a:MISSING}. */
    public String recover(WriteRecovery.Mode mode) throws ClusterException, InterruptedException {
        return judge(mode).stream()
                .map(judged -> judged.write().id() + ":" + judged.state())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    public List<WriteRecovery.Judged> judge(WriteRecovery.Mode mode) throws ClusterException, InterruptedException {
        var writes = new ArrayList<WriteRecovery.Judged>();
        try (var standby = connectAsSuperuser(STANDBY); var primary = connectAsSuperuser(PRIMARY)) {
            new WriteRecovery(new ServiceId(shop.name), selection(), new ReplicatedCluster(standby),
                    new ReplicatedCluster(primary), Progress.NONE).run(mode, WriteFilter.ALL, writes::add);
        }
        return writes;
    }

    public Selection selection() {
        var selection = ReplicatorMain.settings(patterns, List.of()).selection();
        return new Selection(selection.expressions(), selection.queued(),
                appends ? Set.copyOf(selection.patterns()) : Set.of());
    }

    public ClusterClient connectToSource() {
        return ReplicatorMain.connect(shop.source, authorization(shop.sourceId()), "the source");
    }

    public ClusterClient connectToTarget() {
        return ReplicatorMain.connect(shop.target, authorization(shop.targetId()), "the target");
    }

    /** A client with all privileges, which no proxy intercepts. The caller closes it. */
    public ClusterClient connectAsSuperuser(ClusterId cluster) {
        return ReplicatorMain.connect(shop.url(cluster), NodeCredentials.HEADER, cluster.value());
    }

    private String authorization(ClusterId cluster) {
        return shop.apiKey(cluster).map("ApiKey "::concat).orElse(NodeCredentials.HEADER);
    }

    private void note(String event) {
        System.out.println(event);
        events.add(event);
    }
}
