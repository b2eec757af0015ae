package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.ClientJudge;
import io.evenkeel.replication.testing.Operation;
import io.evenkeel.replication.testing.RandomOperations;
import io.evenkeel.replication.testing.Shop;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plays {@link RandomOperations} on real servers. The histories mostly wait, so several run at the same time, each with
 * its own service and writer. {@code -Dseed=N} chooses the first seed, and {@code -Dseeds=N} their number.
 */
@Tag("long")
@Tag("verdict")
final class VerdictOperationsFaultIT extends ShopServiceFixture {

    private static final int ROUNDS = 4;

    private final List<History> histories = new ArrayList<>();

    @Test
    void eachVerdictAgreesWithWhatAClientFinds() throws Exception {
        clusters.processes().keepLogs();
        long first = Long.getLong("seed", System.currentTimeMillis());
        for (long seed = first; seed < first + Long.getLong("seeds", 5); seed++) {
            histories.add(new History(seed));
        }
        try (var threads = Executors.newCachedThreadPool()) {
            for (var played : threads.invokeAll(histories)) {
                played.get();
            }
        }

        assertThat(histories).allSatisfy(history -> assertThat(history.judge.violations()).as("%s", history).isEmpty());
    }

    /** The shops share the state of replication, so none is deleted before all have ended. */
    @AfterEach
    void close() {
        for (var history : histories) {
            System.out.println(history);
            history.close();
        }
    }

    private final class History implements RandomOperations.World, Callable<Void> {

        private final long seed;
        private final Shop own = new Shop(clusters);
        private final ClientJudge judge;
        private final WritingApplication application;
        private final ShopService ownService;
        private VerdictWatch verdicts;

        History(long seed) throws IOException, InterruptedException {
            this.seed = seed;
            boolean aliasesOnly = seed % 2 == 0;
            judge = new ClientJudge(VerdictWatch.MAX_LAG, VerdictWatch.NOTICED_WITHIN, VerdictWatch.REFRESHES_WITHIN,
                    name -> !aliasesOnly || name.equals(RandomOperations.ALIAS), InstantSource.system());
            application = new WritingApplication(own, judge);
            ownService = new ShopService(own, clusters, broker.bootstrapServers(), registry.url());
            ownService
                    .editIndices("{name: '@-*', syncedBy: replication, maxLag: 20s, aliasesOnly: " + aliasesOnly + "}");
        }

        @Override
        public Void call() {
            var operations = new RandomOperations(seed, this, judge);
            operations.createFirstIndex();
            ownService.startWriter();
            ownService.awaitCaughtUp(STANDBY);
            verdicts = new VerdictWatch(own, ownService, application, judge);
            try (var _ = verdicts) {
                operations.play(ROUNDS);
            }
            return null;
        }

        @Override
        public void apply(Operation operation) {
            judge.begin(operation.toString());
            application.apply(operation);
        }

        @Override
        public void watch(Duration time) {
            verdicts.watch(time);
        }

        @Override
        public void watchUntilReady() {
            verdicts.watchUntilReady();
        }

        void close() {
            ownService.close();
            own.close();
            application.close();
        }

        @Override
        public String toString() {
            return "seed " + seed + ", " + own.name + "\n" + judge.history();
        }
    }
}
