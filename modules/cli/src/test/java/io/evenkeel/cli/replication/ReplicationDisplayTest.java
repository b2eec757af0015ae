package io.evenkeel.cli.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.seed.SeedProgress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ReplicationDisplayTest {

    @Test
    void aConditionIsPrintedOnceAlthoughANumberInItsMessageChanges() throws JsonProcessingException {
        var err = new StringWriter();
        var command = new CommandLine(CommandLine.Model.CommandSpec.create()).setErr(new PrintWriter(err));
        var display = new ReplicationDisplay(command, new OutputOption(), List.of("shop*"), true);

        for (int queued = 1; queued <= 3; queued++) {
            var busy = FailureCode.TRANSIENT.because("429, with " + queued + " queued tasks");
            display.update(new ReplicationStatus(null, List.of(), List.of(), List.of(), List.of(), busy, false), 0,
                    Instant.EPOCH);
        }

        assertThat(err.toString()).containsOnlyOnce("Waiting: ");
    }

    @Test
    void anInitialSyncShowsItsRateAndItsRemainingTimeWithoutFloodingALog() throws JsonProcessingException {
        var err = new StringWriter();
        var command = new CommandLine(CommandLine.Model.CommandSpec.create()).setErr(new PrintWriter(err));
        var display = new ReplicationDisplay(command, new OutputOption(), List.of("shop*"), true);

        for (long second = 0; second < 10; second++) {
            var progress = new IndexStatus.Progress(0, second * 1_000, 1_000_000, List.of(), 0, List.of(), false);
            var index = new IndexStatus("shop", IndexStatus.State.SYNCING, progress, null, List.of());
            display.update(new ReplicationStatus(null, List.of(index), List.of(), List.of(), List.of(), null, false),
                    second * (1_000 + second), Instant.EPOCH.plusSeconds(second));
        }

        assertThat(err.toString().lines()).hasSize(2)
                .last()
                .asString()
                .endsWith("0%  copying shop: 1,004 documents/s, about 16 min left");
    }

    @Test
    void aSeedShowsItsBytesAndItsAdviceWhileItRuns() throws JsonProcessingException {
        var err = new StringWriter();
        var command = new CommandLine(CommandLine.Model.CommandSpec.create()).setErr(new PrintWriter(err));
        var display = new ReplicationDisplay(command, new OutputOption(), List.of("shop*"), true);
        var seed = new SeedProgress("seeds", "evenkeel-seed-1", true, 512L << 20, 1L << 30, 1_000);
        var progress = new IndexStatus.Progress(0, seed.copiedWrites(), seed.writes(), List.of(), 0, List.of(), false);
        var index = new IndexStatus("shop", IndexStatus.State.SYNCING, progress, null, List.of(), seed, "a limit");

        for (int poll = 0; poll < 2; poll++) {
            display.update(new ReplicationStatus(null, List.of(index), List.of(), List.of(), List.of(), null, false), 0,
                    Instant.EPOCH);
        }

        assertThat(err.toString().lines()).hasSize(2).first().isEqualTo("shop: a limit");
        assertThat(err.toString()).contains("70%  copying shop: restoring a snapshot, 512 MiB of 1.0 GiB");
    }

    @Test
    void aLagIsNotClaimedForAnIndexThatHasStopped() throws JsonProcessingException {
        var err = new StringWriter();
        var command = new CommandLine(CommandLine.Model.CommandSpec.create()).setErr(new PrintWriter(err));
        var output = new OutputOption();
        var progress = new IndexStatus.Progress(5, 5, 5, List.of(), 0, List.of(), false);
        var indices = List.of(new IndexStatus("orders", IndexStatus.State.FOLLOWING, progress, null, List.of()),
                new IndexStatus("shop", IndexStatus.State.STOPPED, progress,
                        FailureCode.DEFINITION_CONFLICT.because("the mappings differ"), List.of()));

        new ReplicationDisplay(command, output, List.of("*"), false).update(
                new ReplicationStatus(null, indices, List.of(), List.of(), List.of(), null, false), 0, Instant.EPOCH);

        assertThat(err.toString().lines()).last().asString().startsWith("1 stopped. Without these: write lag ");
    }
}
