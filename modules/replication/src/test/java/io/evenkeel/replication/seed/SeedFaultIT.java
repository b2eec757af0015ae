package io.evenkeel.replication.seed;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.SeedRules.Action;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A copy starts from a snapshot, and then follows by documents without a gap. */
@Tag("slow")
@Tag("on-elasticsearch-8")
@Tag("on-opensearch-3")
final class SeedFaultIT extends SeedFixture {

    @Test
    void theWritesAndDeletesDuringEachStepArrive() throws Exception {
        try (var steps = begin()) {
            for (var action : List.of(Action.UPLOAD, Action.RESTORE, Action.STORE_POSITIONS, Action.HAND_OVER)) {
                steps.advanceTo(action);
                ledger.change(PRIMARY);
            }
        }
        assertEndsEqual();
        assertThat(isRestored()).isTrue();
    }

    @Test
    void aWriteWhileTheBlockWasRemovedIsKeptAndStopsTheIndex() throws Exception {
        try (var steps = begin()) {
            steps.advanceTo(Action.UPLOAD);
            steps.takeSnapshot();
            // These writes make the confirmed end so high that it cannot reveal the foreign write.
            ledger.write(PRIMARY, 0, 100);
            steps.advanceTo(Action.STORE_POSITIONS);
        }
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': null}");
        shop.call(STANDBY, "PUT", "/@/_doc/foreign?refresh=true", "{'price': 1}");
        shop.call(STANDBY, "PUT", "/@/_settings", "{'index.blocks.write': true}");

        replication.assertFails(FailureCode.TARGET_OCCUPIED);
        assertThat(shop.documents(STANDBY, "@")).containsKey("foreign");
        assertNothingIsLeft();
    }
}
