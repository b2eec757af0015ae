package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator arms {@code evenkeel standalone}, and then holds and restarts it while the primary is dead. */
@Tag("long")
@Tag("standalone")
final class StandaloneHoldFaultIT {

    @AutoClose
    private StandaloneSite site;

    @Test
    void aHoldInAnOutageEndsNoSearches() throws IOException {
        site = new StandaloneSite();
        site.start();
        armDespiteAnUnlistedIndex();

        site.primary.kill9();
        String incident =
                site.awaitAlert(AlertName.CLUSTER_FAILED, alert -> alert.command().startsWith("evenkeel approve"))
                        .incident();
        site.succeed("hold shop --reason looking");
        site.succeed("approve " + incident + " shop --reason dead");
        await().during(Duration.ofSeconds(6)).until(this::hasFallback);

        site.succeed("hold standby --reason looking");
        patiently().until(() -> !hasFallback());
        site.kill();
        site.start();
        site.awaitStatus(_ -> true);
        site.succeed("release standby");
        patiently().until(this::hasFallback);
        assertThat(site.routed()).isEqualTo(site.primary);

        site.succeed("release shop");
        patiently().until(() -> site.routed().equals(site.standby));
        assertThat(site.decisions(incident)).filteredOn(ActionVerdict.class::isInstance)
                .isNotEmpty()
                .noneMatch(decision -> decision.reason().contains("since the end of a hold"));
    }

    private void armDespiteAnUnlistedIndex() {
        String settings = "{\"settings\": {\"auto_expand_replicas\": \"0-1\", \"refresh_interval\": -1}}";
        Indices.call(site.primary.url(), "PUT", "/empty", settings);
        Indices.call(site.primary.url(), "PUT", "/logs-2027.01.05", settings);
        Indices.call(site.primary.url(), "PUT", "/logs-2027.01.05/_doc/never-refreshed", "{}");
        site.awaitAlert(AlertName.RECORDS_LOST, _ -> true);

        var refused = site.run("arm shop failover --reason test");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.output()).contains("- {name: 'logs-*', syncedBy: replication}").doesNotContain("empty");

        site.succeed("arm shop failover --reason test --force");
        site.awaitAlert(AlertName.SERVICE_UNPROTECTED, alert -> alert.title().contains("logs-2027.01.05"));
        site.awaitProtected("primary");
    }

    private boolean hasFallback() {
        return Indices.send(site.standby.url(), "GET", "/evenkeel-readable-shop/_count", "").statusCode() == 200;
    }
}
