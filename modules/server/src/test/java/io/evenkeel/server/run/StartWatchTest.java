package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.channels.Channel;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.NotificationPolicy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartWatchTest {
    private static final String PAGE = "FIRING evenkeel.PipelineStalled/start/host";
    private static final String RESOLVED = "RESOLVED evenkeel.PipelineStalled/start/host";

    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final List<ProblemReported> topic = new ArrayList<>();
    private Instant now = Instant.parse("2026-11-22T10:00:00Z");
    private boolean partsRun;
    private boolean pipelineWorks;
    private volatile boolean pagerResponds = true;

    @TempDir
    private Path directory;

    private StartWatch process(boolean isAlone) {
        Channel pager = notification -> {
            if (!pagerResponds) {
                return new Receipt.RetryLater("503", Optional.empty());
            }
            sent.add(notification.kind() + " " + notification.incident());
            return new Receipt.Accepted(null);
        };
        var watch = new StartWatch(directory.resolve("starting"),
                new DirectPager(Map.of("pager", () -> pager), NotificationPolicy.oneRoute(), "evenkeel."), "host",
                isAlone, () -> now);
        watch.awaitOwnParts(() -> Optional.of("Parts").filter(_ -> !partsRun));
        watch.awaitPipeline(() -> Optional.of("Pipeline").filter(_ -> !pipelineWorks));
        watch.reportTo(topic::add);
        return watch;
    }

    private StartWatch pass(int seconds, StartWatch watch) {
        for (var end = now.plusSeconds(seconds); now.isBefore(end); now = now.plusSeconds(10)) {
            watch.readPipeline();
            watch.check();
        }
        return watch;
    }

    private void letEverythingWork() {
        partsRun = true;
        pipelineWorks = true;
    }

    @Test
    void aSlowStartIsReportedButDoesNotPage() {
        var watch = pass(280, process(true));
        assertThat(topic).hasSizeGreaterThan(8).containsOnly(StartProblems.starting("host", "Parts"));

        letEverythingWork();
        assertThat(pass(30, watch).isStarting()).as("until the probes have had one round").isTrue();
        assertThat(pass(10, watch).isStarting()).isFalse();
        assertThat(topic).last().isEqualTo(StartProblems.started());
        assertThat(sent).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aStartThatDoesNotFinishPagesOnceAndIsResolvedWhenItDoes() {
        var watch = pass(3600, process(true));
        assertThat(sent).containsExactly(PAGE);
        assertThat(topic).last().matches(StartProblems::isOverdue);

        letEverythingWork();
        pass(600, watch);
        assertThat(sent).containsExactly(PAGE, RESOLVED);
    }

    @Test
    void aProcessThatCrashesAtEachStartPagesOnce() {
        for (int crashes = 0; crashes < 100; crashes++) {
            pass(10, process(false)).close();
        }
        assertThat(sent).containsExactly(PAGE);

        now = now.plusSeconds(3600);
        letEverythingWork();
        pass(10, process(false));
        assertThat(sent).containsExactly(PAGE, RESOLVED);
    }

    @Test
    void theNextProcessSendsThePageThatACrashHasLost() {
        pagerResponds = false;
        pass(400, process(true)).close();
        pagerResponds = true;
        pass(400, process(true));

        assertThat(sent).containsExactly(PAGE);
    }

    @Test
    void aStartWhosePageReachesNobodyStopsDeferringAlerts() {
        pagerResponds = false;
        var watch = pass(310, process(true));
        topic.clear();
        pass(600, watch);

        assertThat(topic).isEmpty();
    }

    @Test
    void aStartThatWasStoppedLongAgoDoesNotCount() {
        pass(280, process(true)).close();
        now = now.plusSeconds(3600);
        pass(280, process(true));

        assertThat(sent).isEmpty();
    }

    @Test
    void aProcessThatJoinsAWorkingPipelineDefersNoAlertButStillPages() {
        pipelineWorks = true;
        pass(400, process(false));

        assertThat(topic).isEmpty();
        assertThat(sent).containsExactly(PAGE);
    }

    @Test
    void aStallThatHasPagedIsTheOnlyPageWhileItLasts() {
        var watch = process(false);
        watch.noteStall(RunProblems.openTransactions(List.of("policies-0")));
        pass(600, watch);
        assertThat(sent).isEmpty();

        watch.noteStall(RunProblems.moving(RunProblems.TRANSACTIONS));
        pass(10, watch);
        assertThat(sent).containsExactly(PAGE);
    }
}
