package io.evenkeel.server.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.WriteQueue;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.login.Login;
import io.evenkeel.writer.IndexCopy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WritesConfigTest {

    private static final ClusterId PRIMARY = new ClusterId("a");

    private static Writes parse(String writer) {
        return file(writer).writes();
    }

    private static EvenkeelConfig file(String writer) {
        return ConfigFile.parse("test.yaml",
                """
                        kafka: {bootstrapServers: "k:9092"}
                        schemaRegistry: {url: "http://r"}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: a, seeds: ["http://a"], apiKey: "${PROBE}"}, {id: b, seeds: ["http://b"]}]
                        services: [{name: search, primary: a, standby: b, dns: {strategy: health-check, healthCheckId: h, checkRecords: false},
                                    catchUp: {indices: ["order*"], timeField: at}}]
                        writer:\s"""
                        + writer,
                Optional::of);
    }

    /** Otherwise a page would say that the data is not checked, and no alert would follow its lag. */
    @Test
    void theAlertRulesKnowTheQueuedIndices() {
        var services = file("{indices: [{service: search, name: products}]}").alerts().policy().forAlerts().services();

        assertThat(services.getFirst().queues()).hasSize(1);
    }

    @Test
    void withoutQueuedIndicesNoTopicIsNeeded() {
        assertThat(parse("{}").topics(new Topics())).isEmpty();
    }

    @Test
    void defaults() {
        var writes = parse("{indices: [{service: search, name: products}]}");

        var index = writes.indices().getFirst();
        assertThat(index.topic())
                .isEqualTo(new TopicSpec<>("evenkeel.writes.search.products", byte[].class, 12, Map.of("cleanup.policy",
                        "delete", "retention.ms", "604800000", "message.timestamp.type", "LogAppendTime")));
        assertThat(index.version(5)).isEqualTo((1L << 40) + 5);
        assertThat(writes.targets()).containsEntry(PRIMARY, new Writes.Target(List.of(URI.create("http://a")),
                Login.NONE, Login.NONE, Optional.empty(), Optional.empty()));
        assertThat(writes.metrics().port()).isEqualTo(9466);
    }

    @Test
    void everyKeyIsRead() {
        var writes =
                parse("""
                        {indices: [{service: search, name: products, partitions: 3, retention: 1h, epoch: 0}], metrics: {port: 1},
                         clusters: {a: {urls: ["http://data"], apiKey: "${WRITE}", manage: {apiKey: "${MANAGE}"}}}}""");

        var index = writes.indices().getFirst();
        assertThat(index.topic().partitions()).isEqualTo(3);
        assertThat(index.topic().configs()).containsEntry("retention.ms", "3600000");
        assertThat(index.version(5)).isEqualTo(5);
        var target = requireNonNull(writes.targets().get(PRIMARY));
        assertThat(target.urls()).containsExactly(URI.create("http://data"));
        assertThat(((ClusterLogin) target.login()).authorization()).isEqualTo("ApiKey WRITE");
        assertThat(((ClusterLogin) target.manageLogin()).authorization()).isEqualTo("ApiKey MANAGE");
        assertThat(writes.metrics().port()).isEqualTo(1);
    }

    @Test
    void theTopicOfAnotherProgramIsWatchedButNotManaged() {
        var writes =
                parse("{indices: [{service: search, name: p, maxLag: 5m, topic: shop, groups: {a: one, b: two}}]}");

        var index = writes.indices().getFirst();
        assertThat(index.topic().name()).isEqualTo("shop");
        assertThat(index.copies()).extracting(IndexCopy::group).containsExactly("one", "two");
        assertThat(writes.queuesOf(index.service())).containsExactly(new WriteQueue("p", Duration.ofMinutes(5)));
        assertThat(writes.topics(new Topics())).containsExactly(new Topics().writeCheckpoints());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {indices: [{service: serch, name: p}]}                              | must be the name of a service
            {indices: [{service: search, name: "logs-*"}]}                      | must be one index or alias
            {indices: [{service: search, name: p}, {service: search, name: p}]} | lists a/p twice
            {indices: [{service: search, name: orders}]}                        | must not match catchUp.indices
            {indices: [{service: search, name: p, topic: t, groups: {a: g}}]}   | needs groups for both clusters
            {indices: [{service: search, name: p, groups: {a: g, b: g}}]}       | must not be the group of the other
            {indices: [{service: search, name: p, groups: {c: g}}]}             | Allowed: a, b
            {clusters: {c: {}}}                                                 | Allowed: a, b
            """)
    void mistakesAreNamed(String writer, String complaint) {
        assertThatThrownBy(() -> parse(writer)).hasMessageContaining(complaint);
    }
}
