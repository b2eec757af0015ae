package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.ids;
import static io.evenkeel.lab.StandaloneSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standalone process loses its data directory while the passive cluster has Evenkeel's write block. */
@Tag("long")
@Tag("standalone")
final class StandaloneLostStateFaultIT {

    @AutoClose
    private StandaloneSite site;

    @Test
    void theOldClusterRejectsWritesUntilAnOperatorRemovesTheBlock() throws IOException {
        site = new StandaloneSite();
        site.start();
        site.succeed("arm shop failover --reason new");
        site.awaitProtected("primary");
        site.succeed("switch shop --to standby --reason maintenance");

        site.loseDirectory();
        site.start();

        site.awaitAlert(AlertName.INDEX_READ_ONLY, _ -> true);
        assertThat(Indices.send(site.primary.url(), "PUT", "/shop/_doc/stale", "{}").statusCode()).isEqualTo(403);

        site.succeed("switch shop --unblock --reason moved");
        site.succeed("release * --id direction-unknown --by ann --reason checked");
        site.succeed("rewind shop --yes");
        Indices.call(site.standby.url(), "PUT", "/shop/_doc/current", "{}");
        patiently().until(() -> ids(site.primary).contains("current"));
    }
}
