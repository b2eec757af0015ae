package io.evenkeel.replication.testing;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.LabException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Checks every report of replication against a {@link Ledger}, while it disturbs replication between its own requests.
 *
 * <p>
 * A proxy stands in front of each cluster. Before it forwards a request, the trial may write, update or delete
 * documents of the index {@code @}, and may decide to drop the response or to restart the replicator. Each poll begins
 * with a request, so the trial sees each report before the next one, and before any further write to the target.
 *
 * <p>
 * The seed decides the sequence of disturbances. The order of concurrent requests still varies between runs.
 */
public final class LagTrial {

    /** Few ids, so that documents are often updated, deleted and created again. */
    private static final int IDS = 60;
    private static final int HOT_IDS = 3;
    private static final int CHANGE_ONE_IN = 6;
    private static final int DROP_ONE_IN = 100;
    private static final int RESTART_ONE_IN = 250;
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final Shop shop;
    private final long seed;
    private final Random random;
    private final Ledger ledger = new Ledger();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Set<Instant> completeTimes = ConcurrentHashMap.newKeySet();
    private final AtomicInteger drops = new AtomicInteger();
    private final AtomicInteger restarts = new AtomicInteger();
    private int price;
    private int reports;

    public LagTrial(Shop shop, long seed) {
        this.shop = shop;
        this.seed = seed;
        random = new Random(seed);
    }

    /** How many different times replication has reported as complete so far. Thread-safe. */
    public int countCompleteTimes() {
        return completeTimes.size();
    }

    /** Runs until the condition holds and each kind of disturbance has happened. It fails at the first false report. */
    public void runUntil(BooleanSupplier condition) throws IOException {
        IntStream.range(0, IDS).forEach(id -> change(id, false));
        var deadline = Deadline.after(LIMIT);
        BooleanSupplier isDone = () -> !violations.isEmpty() || deadline.hasPassed()
                || (drops.get() > 0 && restarts.get() > 0 && condition.getAsBoolean());
        while (!isDone.getAsBoolean()) {
            runReplicator(isDone);
        }
        System.out.printf("Seed %d: %d reports, %d complete times, %d changes, %s dropped responses, %s restarts%n",
                seed, reports, completeTimes.size(), price, drops, restarts);
        assertThat(violations).as("repeat with -Dseed=%d", seed).isEmpty();
        assertThat(deadline.hasPassed()).as("replication makes no progress with -Dseed=%d", seed).isFalse();
    }

    private void runReplicator(BooleanSupplier isDone) throws IOException {
        try (var source = new FaultyProxy(shop.source);
                var target = new FaultyProxy(shop.target);
                var sourceClient = ReplicatorMain.connect(source.url(), NodeCredentials.HEADER, "the source");
                var targetClient = ReplicatorMain.connect(target.url(), NodeCredentials.HEADER, "the target");
                var replicator = new Replicator(new ReplicatedCluster(sourceClient),
                        new ReplicatedCluster(targetClient), ReplicatorMain.settings(List.of(shop.name), List.of()),
                        InstantSource.system(), _ -> {})) {
            var disturbance = new Disturbance(replicator);
            source.fault = disturbance;
            target.fault = disturbance;
            replicator.start();
            await().forever().until(() -> disturbance.isKilled || isDone.getAsBoolean());
            disturbance.isKilled = true;
        } catch (ClusterException _) {
            // A disturbance has hit the first poll. A supervisor would start the process again.
        }
    }

    /** What happens to the requests of one replicator. */
    private final class Disturbance implements FaultyProxy.Fault {

        private final Replicator replicator;
        private @Nullable ReplicationStatus checked;
        /** No further request reaches a cluster, as after the death of a process. */
        private volatile boolean isKilled;

        Disturbance(Replicator replicator) {
            this.replicator = replicator;
        }

        @Override
        public int apply(String path, Runnable forward) {
            synchronized (ledger) {
                var status = replicator.status();
                if (!status.equals(checked)) {
                    check(status);
                    checked = status;
                }
                return isKilled ? FaultyProxy.DROP : disturb(path, forward);
            }
        }

        private int disturb(String path, Runnable forward) {
            // An update right before the refresh hides the version that the checkpoint has covered.
            if (path.contains("/_refresh")) {
                change(random.nextInt(HOT_IDS), false);
            }
            if (random.nextInt(CHANGE_ONE_IN) == 0) {
                change(HOT_IDS + random.nextInt(IDS - HOT_IDS), random.nextInt(3) == 0);
            }
            if (random.nextInt(RESTART_ONE_IN) == 0 && replicator.status().polledAt() != null) {
                isKilled = true;
                restarts.incrementAndGet();
            } else if (random.nextInt(DROP_ONE_IN) == 0) {
                drops.incrementAndGet();
            } else {
                return 0;
            }
            forward.run();
            return FaultyProxy.DROP;
        }
    }

    /** Repeats the request until the source acknowledges it, because a promotion may interrupt it. */
    private void change(int id, boolean isDelete) {
        price++;
        retry(() -> shop.change(PRIMARY, id + "=" + (isDelete ? "" : price)));
        ledger.add(String.valueOf(id), price, isDelete);
    }

    private void check(ReplicationStatus status) {
        for (var index : status.indices()) {
            reports++;
            if (index.state() == IndexStatus.State.STOPPED || index.progress().rejected() > 0) {
                violations.add(index.toString());
            }
            var progress = index.progress();
            if (progress.writesAsOf() != null) {
                violations.addAll(ledger.findOutdated(readCopy(), progress.writesAsOf(), false));
            }
            if (progress.deletesAsOf() != null) {
                violations.addAll(ledger.findOutdated(readCopy(), progress.deletesAsOf(), true));
            }
            Optional.ofNullable(progress.completeAsOf()).ifPresent(completeTimes::add);
        }
    }

    /** Reads in real time, so that no refresh of ours helps replication. */
    private Map<String, Integer> readCopy() {
        var prices = new HashMap<String, Integer>();
        retry(() -> {
            var documents = shop.call(STANDBY, "POST", "/@/_mget", "{'ids': " + ledger.ids() + "}").path("docs");
            assertThat(documents).allMatch(document -> document.has("found"));
            documents.valueStream()
                    .filter(document -> document.path("found").asBoolean())
                    .forEach(found -> prices.put(found.path("_id").asText(), found.at("/_source/price").asInt()));
        });
        return prices;
    }

    private static void retry(ThrowingRunnable request) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(LIMIT)
                .ignoreException(LabException.class)
                .untilAsserted(request);
    }
}
