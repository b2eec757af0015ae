package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.integration.Browser;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An operator of {@code evenkeel standalone} is paged, and has only a phone. As in the guide, the clusters have only
 * endpoints. {@code dashboard.py} plays the operator, and leaves its screenshots in {@code target/dashboard}.
 */
@Tag("long")
@Tag("interfaces")
final class PhoneClientIT {

    @TempDir
    Path directory;

    @Test
    void anOperatorApprovesAFailoverFromTheLinkOfAPage() throws Exception {
        try (var site = new StandaloneSite("shop*")) {
            createIndices(site);
            site.start();
            site.awaitAlert(AlertName.RECORDS_LOST, _ -> true);
            site.succeed("arm shop failover --reason test");
            site.awaitProtected("primary");
            Files.copy(site.directory.resolve("dashboard.token"), directory.resolve("ann.token"));

            Browser.play("phone", "http://127.0.0.1:" + site.apiPort, directory,
                    Map.of("the primary dies", () -> killPrimary(site)));

            assertThat(site.routed()).isEqualTo(site.standby);
            assertThat(site.aws.journal().calls("UpdateHealthCheck")).hasSize(1);
            assertThat(site.process().log()).content().doesNotContain("request failed", "failed to read the status");
        }
    }

    /** Creates more indices than the dashboard lists. */
    private static void createIndices(StandaloneSite site) {
        String settings = "{\"settings\": {\"auto_expand_replicas\": \"0-1\"}}";
        for (int day = 1; day <= 21; day++) {
            Indices.call(site.primary.url(), "PUT", "/shop-orders-2026.11.%02d".formatted(day), settings);
        }
        Indices.call(site.primary.url(), "PUT", "/shop-products", settings);
        Indices.call(site.primary.url(), "POST", "/shop-products/_bulk", "{\"index\": {}}\n{}\n".repeat(1_200));
    }

    private void killPrimary(StandaloneSite site) {
        site.primary.kill9();
        try {
            Files.writeString(directory.resolve("link"), site.awaitLink("evenkeel approve"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
