package io.evenkeel.cli.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.OutputOption;
import picocli.CommandLine;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.rules.FailureCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReplicationDisplayTest {

    @Test
    void aConditionIsPrintedOnceAlthoughANumberInItsMessageChanges() throws JsonProcessingException {
        var err = new StringWriter();
        var command = new CommandLine(CommandLine.Model.CommandSpec.create()).setErr(new PrintWriter(err));
        var display = new ReplicationDisplay(command, new OutputOption(), List.of("shop*"), true);

        for (int queued = 1; queued <= 3; queued++) {
            var busy = FailureCode.TRANSIENT.because("429, with " + queued + " queued tasks");
            display.update(new ReplicationStatus(null, List.of(), List.of(), List.of(), List.of(), busy, false),
                    Instant.EPOCH);
        }

        assertThat(err.toString()).containsOnlyOnce("Waiting: ");
    }
}
