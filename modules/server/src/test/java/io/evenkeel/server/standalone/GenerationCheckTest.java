package io.evenkeel.server.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.actions.GenerationStore;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.server.config.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GenerationCheckTest {
    private final Cluster primary = new Cluster("primary");
    private final Cluster standby = new Cluster("standby");
    private final List<Installation> installations = new ArrayList<>();
    private Duration elapsed = Duration.ZERO;
    @TempDir
    private Path path;

    @AfterEach
    void close() throws IOException {
        for (var each : installations) {
            each.directory.close();
        }
    }

    @Test
    void aFirstStartAnUpgradeAndARestartDoNotWait() {
        var first = start("a", OwnGeneration.NEW);
        assertThat(first.check.mustWait()).isFalse();
        run(3, first.restart());
        assertWorks(first);

        primary.stored = List.of();
        standby.stored = List.of();
        assertWorks(start("upgraded", null));
    }

    @Test
    void aCrashBetweenTheDiskAndTheClustersOrAMoveToAnotherHostHoldsNothing() {
        var first = start("a", OwnGeneration.NEW);
        standby.acceptsWrites = false;
        run(2, first);
        primary.acceptsWrites = false;
        run(1, first);
        primary.acceptsWrites = true;

        assertWorks(start("b", first.directory.generationFile().read()));
    }

    @Test
    void anUnreachableRestoredOrEmptyClusterHoldsNothing() {
        var only = start("a", OwnGeneration.NEW);
        var snapshot = primary.stored;
        primary.isUp = false;
        run(3, only);
        primary.isUp = true;
        primary.stored = snapshot;
        standby.stored = List.of();
        run(1, only);

        assertWorks(only);
        assertThat(primary.stored).isEqualTo(standby.stored);
    }

    @Test
    void aRestoredDirectoryIsHeldAtItsStartUntilAnOperatorReleasesIt() {
        var original = start("a", OwnGeneration.NEW);
        var backup = original.directory.generationFile().read();
        run(1, original);
        primary.isUp = false;

        var restored = start("b", backup);
        assertThat(restored.hold).contains("standby has seen a newer data directory, on a");
        run(20, restored.restart());
        assertHeld(restored);

        restored.hold = null;
        run(2, restored.restart());
        assertWorks(restored);
    }

    @Test
    void aCopyFromBeforeTheUpgradeOrADamagedFileIsHeld() throws IOException {
        var original = start("a", OwnGeneration.NEW);
        assertHeld(start("b", null));

        Files.write(path.resolve("a/generation"), new byte[]{-1, 0});
        assertHeld(original.restart());
    }

    @Test
    void aRestoredDirectoryDoesNotCatchUpWhileNoClusterResponds() {
        var original = start("a", OwnGeneration.NEW);
        var backup = original.directory.generationFile().read();
        run(2, original);
        primary.isUp = false;
        standby.isUp = false;
        var restored = start("b", backup);
        run(10, restored);

        standby.isUp = true;
        run(1, restored);
        assertHeld(restored);
    }

    @Test
    void aReleaseAlsoOutdatesTheClusterThatIsDown() {
        var original = start("a", OwnGeneration.NEW);
        var backup = original.directory.generationFile().read();
        run(1, original);
        standby.isUp = false;
        run(50, original);
        standby.isUp = true;
        primary.isUp = false;
        var restored = start("b", backup);
        restored.hold = null;
        run(1, restored);

        primary.isUp = true;
        run(1, restored);
        assertWorks(restored);
    }

    @Test
    void aSecondHostIsHeldAndTheFirstContinuesUntilAnOperatorChoosesTheSecond() {
        var first = start("a", OwnGeneration.NEW);
        var second = start("b", OwnGeneration.NEW);
        assertThat(second.check.mustWait()).isTrue();
        run(10, first, second);
        assertWorks(first);
        assertHeld(second);

        second.hold = null;
        run(2, first, second);
        assertWorks(second);
        assertHeld(first);
    }

    @Test
    void ofTwoCopiesThatReachTheSameNumberOneIsHeld() {
        var first = start("a", OwnGeneration.NEW);
        var copy = first.directory.generationFile().read();
        var before = primary.stored;
        run(1, first);
        primary.stored = before;
        standby.stored = before;
        var second = start("b", copy);

        run(3, first, second);
        assertHeld(first);
        assertWorks(second);
    }

    @Test
    void anEmptyDirectoryTakesOverFromADeadHostWhichIsHeldIfItReturns() {
        var dead = start("a", OwnGeneration.NEW);
        var successor = start("b", OwnGeneration.NEW);
        run(5, successor);
        assertThat(successor.check.mustWait()).isTrue();
        run(1, successor);
        assertWorks(successor);

        assertHeld(dead.restart());
    }

    private void assertWorks(Installation installation) {
        assertThat(installation.hold).isNull();
        assertThat(installation.isPaging).isFalse();
        assertThat(installation.check.mustWait()).isFalse();
        assertThat((primary.isUp ? primary : standby).stored).map(GenerationStore.Generation::host)
                .containsExactly(installation.host);
    }

    private static void assertHeld(Installation installation) {
        assertThat(installation.hold).isNotNull();
        assertThat(installation.isPaging).isTrue();
        assertThat(installation.check.mustWait()).isTrue();
    }

    /** @param stored null for a directory of 0.1.0 */
    private Installation start(String host, @Nullable OwnGeneration stored) {
        var installation = new Installation(host);
        installations.add(installation);
        if (stored != null) {
            installation.directory.generationFile().write(stored);
        }
        return installation.restart();
    }

    private void run(int rounds, Installation... running) {
        for (int round = 0; round < rounds; round++) {
            elapsed = elapsed.plus(GenerationCheck.INTERVAL);
            List.of(running).forEach(each -> each.check.runRound());
        }
    }

    private final class Installation implements GenerationCheck.Hold {
        final String host;
        final DataDirectory directory;
        GenerationCheck check;
        @Nullable
        String hold;
        boolean isPaging;

        Installation(String host) {
            this.host = host;
            directory = DataDirectory.lock(new Standalone(path.resolve(host), Vantage.THIS_HOST, true, null));
        }

        Installation restart() {
            check = new GenerationCheck(directory.generationFile(), List.of(primary, standby), this, host,
                    () -> Instant.parse("2027-01-01T00:00:00Z").plus(elapsed), () -> elapsed.toNanos());
            check.runRound();
            return this;
        }

        @Override
        public void set(String reason) {
            hold = reason;
        }

        @Override
        public boolean pageIfSet() {
            isPaging |= hold != null;
            return hold != null;
        }

        @Override
        public void resolvePage() {
            isPaging = false;
        }
    }

    private static final class Cluster implements GenerationStore {
        final String name;
        List<Generation> stored = List.of();
        boolean isUp = true;
        boolean acceptsWrites = true;

        Cluster(String name) {
            this.name = name;
        }

        @Override
        public ClusterId cluster() {
            return new ClusterId(name);
        }

        @Override
        public List<Generation> read() throws IOException {
            if (!isUp) {
                throw new IOException("timed out");
            }
            return stored;
        }

        @Override
        public void write(Generation generation) throws IOException {
            if (!isUp || !acceptsWrites) {
                throw new IOException("timed out");
            }
            stored = List.of(generation);
        }
    }
}
