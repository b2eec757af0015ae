package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import io.evenkeel.testkit.elasticsearch.ListedCluster;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class UnlistedIndexWatchTest {

    @AutoClose
    private final ListedCluster primary = new ListedCluster().add("shop", 5).add("empty", 0);
    @AutoClose
    private final ListedCluster standby = new ListedCluster().add("shop", 5);
    private final UnlistedIndexWatch watch = new UnlistedIndexWatch(ConfigFile.parse("test.yaml", """
            kafka: {bootstrapServers: "unused:1"}
            schemaRegistry: {url: "http://unused:1"}
            vantages: [{name: a, zone: a}]
            clusters: [{id: a, seeds: ["%s"]}, {id: b, seeds: ["%s"]}]
            services:
              - {name: shop, primary: a, standby: b, indices: [{name: shop, syncedBy: replication}],
                 dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
            """.formatted(primary.url(), standby.url()), Optional::of));

    @Test
    void anIndexThatAppearsWarnsWhileItsClusterIsActive() {
        assertThat(watch.check(Service::primary).map(ProblemReported::status)).contains(Alert.Status.RESOLVED);

        primary.add("logs", 1);
        var warning = watch.check(Service::primary).orElseThrow();
        assertThat(warning.severity()).isEqualTo(Alert.Severity.WARN);
        assertThat(warning.title()).endsWith("a/logs");

        primary.dropRequests("/");
        assertThat(watch.check(Service::primary)).contains(warning);
        assertThat(watch.check(Service::standby).map(ProblemReported::status)).contains(Alert.Status.RESOLVED);
    }

    /** Another process may have raised the warning. */
    @Test
    void aClusterThatWasNeverReadResolvesNothing() {
        primary.dropRequests("/");

        assertThat(watch.check(Service::primary)).isEmpty();
    }
}
