package io.evenkeel.core.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.CopiedIndices.Index;
import java.time.Instant;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopiedIndicesTest {

    @Test
    void ofManyIndicesTheTwentyWorstAreListedWithDamagedOnesFirst() {
        var now = Instant.EPOCH.plusSeconds(100);
        var all = new ArrayList<>(IntStream.range(0, 500).mapToObj(i -> new Index("a-" + i, 1, 0, now, null)).toList());
        all.add(new Index("busy", 1, 7, now, null));
        all.add(new Index("late", 1, 0, Instant.EPOCH, null));
        all.add(new Index("rejected", 1, 0, now, ReplicatedData.Cause.REJECTED));
        all.add(new Index("syncing", 1, 0, null, ReplicatedData.Cause.INITIAL_SYNC));

        var listed = CopiedIndices.of(all);

        assertThat(listed.total()).isEqualTo(504);
        assertThat(listed.worst()).extracting(Index::name)
                .hasSize(20)
                .startsWith("syncing", "rejected", "late", "busy");
    }
}
