package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicationReportTest {

    private static ReplicationReading read(String reported, String current, int second) {
        var data = new ReplicatedData(Instant.EPOCH, List.of(), List.of(), null);
        return new ReplicationReport(Instant.EPOCH, List.of(reported.split(" ", -1)), List.of(), true, data,
                ReplicationReport.Memory.NONE).toReading(new ServiceId("search"),
                        new Selection(List.of(current.split(" ", -1)), Set.of()), new ClusterId("standby"), 0,
                        Instant.EPOCH.plusSeconds(second));
    }

    @Test
    void anOldReportNamesTheSilenceOfTheWriters() {
        assertThat(read("a", "a", 61).problem()).contains("replication has not reported");
    }

    /** Case 237. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            u-*          | u-2026-*          | true
            u-*          | u-1* u-2*         | true
            a* b*        | b* a*             | true
            u-*,-u-tmp*  | u-2*,-u-tmp*      | true
            u-*,-u-tmp*  | u-*,-u-t*         | true
            u-*,-u-tmp*  | u-alias           | false
            u-2026-*     | u-*               | false
            u-*,-u-tmp*  | u-*               | false
            u-*,-*-tmp   | u-2026-*          | false
            u-*          | u-* blog-*        | false
            """)
    void aReportStaysValidUnlessAnEditMaySelectMoreIndices(String reported, String current, boolean isValid) {
        assertThat(read(reported, current, 1).data().flaws().isEmpty()).isEqualTo(isValid);
    }
}
