package io.evenkeel.replication.shard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.bulk.Write;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Hit;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.shard.TargetShard.Result;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two processes copy one shard in memory. Before and after each of their requests, one may crash or stall, the source
 * may change, a replica may be promoted, and an old request may arrive. {@code -Dseeds=1000} plays more histories, and
 * {@code -Dseed=N} begins there.
 */
final class ShardProtocolTest {

    private static final int IDS = 5;
    private static final int STEPS = 300;
    private static final long FOREIGN_VERSION = 1_000_000;
    /** After the reads of the position, of the statistics and of the documents, and on both sides of the claim. */
    private static final int PAUSES_UP_TO_CLAIM = 5;
    /**
     * Also after the statistics and the bulk request of the conditional write, on both sides of the update of the
     * position, after the second lookup, on both sides of the second claim, and after the change of the setting.
     */
    private static final int PAUSES_UP_TO_LOWERING = PAUSES_UP_TO_CLAIM + 8;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCopyBecomesEqualAndNeverStops(boolean keepsVersions) throws Exception {
        for (var world : createWorlds(keepsVersions)) {
            world.play(-1);

            assertThat(world.position().stopped()).as("%s", world).isNull();
            world.assertEqual();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForeignWriteSurvivesAndStopsTheCopy(boolean keepsVersions) throws Exception {
        for (var world : createWorlds(keepsVersions)) {
            world.play(world.random.nextInt(STEPS));

            assertThat(world.position().isStoppedBy(FailureCode.FOREIGN_WRITE)).as("%s", world).isTrue();
            assertThat(world.describe(world.target)).as("%s", world).contains("0=foreign");
        }
    }

    @Test
    void aCrashDoesNotKeepTheVersionOfALateWrite() throws Exception {
        boolean hasCrashed = true;
        for (int pause = 0; hasCrashed; pause++) {
            var world = new World(0, true);
            world.change(world.source, "0", "late", 20L);
            world.delaysBulk = true;
            world.poll();
            world.change(world.source, "0", null, 21L);
            world.source.expireTombstones();
            world.change(world.source, "0", "new", 5L);
            world.catchUp();
            world.lateRequests.removeFirst().run();
            assertThat(world.describe(world.target)).contains("late@20");

            hasCrashed = world.catchUpWithCrash(pause);

            world.assertEqual();
        }
    }

    @Test
    void aForeignWriteThatAHigherVersionReplacesStillStopsTheCopy() throws Exception {
        var world = new World(0, true);
        world.change(world.source, "0", "old", 10L);
        world.catchUp();
        world.change(world.source, "0", "new", 20L);

        world.beforeBulk = () -> world.change(world.target, "0", "foreign", null);
        world.catchUp();

        assertThat(world.position().isStoppedBy(FailureCode.FOREIGN_WRITE)).isTrue();
    }

    @Test
    void aForeignDeleteIsNotUndoneToLowerAVersion() throws Exception {
        var world = new World(0, true);
        world.change(world.source, "0", "late", 10L);

        world.beforeBulk = () -> world.change(world.target, "0", null, 11L);
        world.poll();

        assertThat(world.target.documents).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aProcessThatStallsUpToItsClaimDoesNotUndoAForeignDelete(boolean keepsVersions) throws Exception {
        for (int pause = 0; pause < PAUSES_UP_TO_CLAIM; pause++) {
            var world = new World(0, keepsVersions);
            world.change(world.source, "0", "old", keepsVersions ? 10L : null);
            world.catchUp();
            world.change(world.source, "0", "unreplicated", keepsVersions ? 20L : null);

            world.inPause(pause, () -> world.change(world.target, "0", null, keepsVersions ? 11L : null));
            world.catchUp();

            assertThat(world.target.documents).as("pause %d of %s", pause, world).isEmpty();
            assertThat(world.position().isStoppedBy(FailureCode.FOREIGN_WRITE)).as("%s", world).isTrue();
        }
    }

    @Test
    void aProcessThatStallsUpToItsClaimDoesNotUndoAForeignDeleteToLowerAVersion() throws Exception {
        for (int pause = 0; pause < PAUSES_UP_TO_LOWERING; pause++) {
            var world = new World(0, true);
            world.change(world.source, "0", "old", 10L);
            world.catchUp();
            world.change(world.source, "0", null, 11L);
            world.source.expireTombstones();
            world.change(world.source, "0", "unreplicated", 5L);

            world.inPause(pause, () -> world.change(world.target, "0", null, 12L));
            world.catchUp();

            assertThat(world.target.documents).as("pause %d of %s", pause, world).isEmpty();
            assertThat(world.position().isStoppedBy(FailureCode.FOREIGN_WRITE)).as("%s", world).isTrue();
        }
    }

    private static List<World> createWorlds(boolean keepsVersions) {
        var worlds = new ArrayList<World>();
        for (long i = 0; i < Long.getLong("seeds", 30); i++) {
            worlds.add(new World(Long.getLong("seed", 0) + i, keepsVersions));
        }
        return worlds;
    }

    private static final class Crash extends RuntimeException {}

    private static final class World {

        private final long seed;
        private final Random random;
        private final boolean keepsVersions;
        private final MemoryShard source = new MemoryShard();
        private final MemoryShard target = new MemoryShard();
        private final List<Runnable> lateRequests = new ArrayList<>();
        private final List<String> history = new ArrayList<>();
        /** Exactly one thread runs at a time, so a seed always plays the same history. */
        private final Semaphore hasPaused = new Semaphore(0);
        /** What happens in the next pauses of the reliable network. */
        private final List<Runnable> inPauses = new ArrayList<>();
        private @Nullable Runnable beforeBulk;
        private boolean delaysBulk;
        private boolean isOver;

        private final ModelProcess.Network reliable = new ModelProcess.Network() {

            @Override
            public void pause() {
                if (!inPauses.isEmpty()) {
                    inPauses.removeFirst().run();
                }
            }

            @Override
            public List<Result> send(List<Write> writes, Function<List<Write>, List<Result>> shard)
                    throws ClusterException {
                if (delaysBulk) {
                    delaysBulk = false;
                    throw delay(writes, shard);
                }
                if (beforeBulk != null) {
                    beforeBulk.run();
                    beforeBulk = null;
                }
                return shard.apply(writes);
            }
        };

        World(long seed, boolean keepsVersions) {
            this.seed = seed;
            this.keepsVersions = keepsVersions;
            random = new Random(new Random(seed).nextLong());
        }

        /** @param foreignAt the step at which an application writes to the target; negative if none does */
        void play(int foreignAt) throws Exception {
            var hosts = List.of(new Host(), new Host());
            hasPaused.acquire(hosts.size());
            int running = 0;
            for (int step = 0; step < STEPS; step++) {
                if (step == foreignAt) {
                    change(target, "0", "foreign", keepsVersions ? FOREIGN_VERSION : null);
                }
                disturb(step);
                running = random.nextInt(15) == 0 ? 1 - running : running;
                hosts.get(running).turn.release();
                hasPaused.acquire();
            }
            isOver = true;
            for (var host : hosts) {
                host.turn.release();
                host.task.get();
            }
            catchUp();
            lateRequests.forEach(Runnable::run);
            catchUp();
        }

        private void disturb(int step) {
            int dice = random.nextInt(100);
            if (dice < 12) {
                changeSource("v" + step);
            } else if (dice < 14) {
                source.expireTombstones();
            } else if (dice < 15) {
                target.expireTombstones();
            } else if (dice < 17 && !lateRequests.isEmpty()) {
                lateRequests.remove(random.nextInt(lateRequests.size())).run();
            }
        }

        /** An external version stays, rises by one, or jumps. After a delete, it may begin anew. */
        private void changeSource(String content) {
            String id = String.valueOf(random.nextInt(IDS));
            var existing = source.documents.get(id);
            long version = (existing == null ? 0 : existing.version()) + random.nextInt(4);
            change(source, id, existing != null && random.nextInt(4) == 0 ? null : content,
                    keepsVersions ? version : null);
        }

        void change(MemoryShard shard, String id, @Nullable String content, @Nullable Long version) {
            var condition = version == null
                    ? Hit.conditionToReplace(shard.documents.get(id), null)
                    : new Write.Version(version);
            var writes = List.of(new Write(id, null, content == null ? null : content.getBytes(UTF_8), condition));
            note(shard == source ? "source" : "foreign", writes, shard.write(writes));
        }

        private List<Result> note(String writer, List<Write> writes, List<Result> results) {
            for (int i = 0; i < results.size(); i++) {
                var write = writes.get(i);
                history.add("%s: %s=%s if %s: %s".formatted(writer, write.id(),
                        write.source() == null ? "" : new String(write.source(), UTF_8), write.condition(),
                        results.get(i)));
            }
            return results;
        }

        private ClusterException delay(List<Write> writes, Function<List<Write>, List<Result>> shard) {
            lateRequests.add(() -> note("late", writes, shard.apply(writes)));
            return ModelProcess.timeout();
        }

        void inPause(int number, Runnable event) {
            inPauses.addAll(Collections.<Runnable>nCopies(number, () -> {}));
            inPauses.add(event);
        }

        void poll() throws InterruptedException {
            new ModelProcess(source, target, keepsVersions, reliable).poll();
        }

        /** Returns false if the first process has caught up before this pause. */
        boolean catchUpWithCrash(int pause) throws InterruptedException {
            inPause(pause, () -> {
                throw new Crash();
            });
            try {
                catchUp();
                return false;
            } catch (Crash _) {
                catchUp();
                return true;
            }
        }

        void catchUp() throws InterruptedException {
            var process = new ModelProcess(source, target, keepsVersions, reliable);
            for (int polls = 0; !process.poll() && position().stopped() == null; polls++) {
                assertThat(polls).as("%s", this).isLessThan(20);
            }
        }

        Position position() {
            return requireNonNull(target.read(null)).value();
        }

        String describe(MemoryShard shard) {
            return shard.documents.values()
                    .stream()
                    .map(hit -> hit.id() + "=" + new String(requireNonNull(hit.source()), UTF_8)
                            + (keepsVersions ? "@" + hit.version() : ""))
                    .toList()
                    .toString();
        }

        void assertEqual() {
            assertThat(describe(target)).as("%s", this).isEqualTo(describe(source));
            assertThat(position().target().documents()).as("%s", this).isEqualTo(source.documents.size());
        }

        @Override
        public String toString() {
            return "seed " + seed + "\n" + String.join("\n", history);
        }

        /** Runs a process whenever it has its turn, and starts another one after a crash. */
        private final class Host implements ModelProcess.Network {

            private final Semaphore turn = new Semaphore(0);
            private final FutureTask<Boolean> task = new FutureTask<>(this::run);

            Host() {
                Thread.startVirtualThread(task);
            }

            private boolean run() throws InterruptedException {
                try {
                    awaitTurn();
                    while (!isOver) {
                        runUntilCrash(new ModelProcess(source, target, keepsVersions, this));
                    }
                    return true;
                } finally {
                    // After a bug, the other threads must not wait for this one.
                    hasPaused.release(STEPS);
                }
            }

            private void runUntilCrash(ModelProcess process) throws InterruptedException {
                try {
                    while (!isOver) {
                        process.poll();
                    }
                } catch (Crash _) {
                    history.add("crash");
                }
            }

            private void awaitTurn() {
                hasPaused.release();
                turn.acquireUninterruptibly();
            }

            @Override
            public void pause() {
                if (!isOver) {
                    awaitTurn();
                    if (random.nextInt(50) == 0) {
                        throw new Crash();
                    }
                }
            }

            @Override
            public List<Result> send(List<Write> writes, Function<List<Write>, List<Result>> shard)
                    throws ClusterException {
                int dice = random.nextInt(10);
                if (dice == 0) {
                    throw delay(writes, shard);
                }
                if (dice == 1) {
                    int received = random.nextInt(writes.size() + 1);
                    note("before a promotion", writes, shard.apply(writes.subList(0, received)));
                    target.promote(random.nextInt(writes.size() - received + 1));
                    if (random.nextBoolean()) {
                        throw ModelProcess.timeout();
                    }
                }
                return note("copy", writes, shard.apply(writes));
            }
        }
    }
}
