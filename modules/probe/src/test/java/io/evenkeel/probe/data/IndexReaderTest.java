package io.evenkeel.probe.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.testing.FakeElasticsearch;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The lab's Elasticsearch has no cross-cluster replication. Searches are tested against the real server. */
class IndexReaderTest {

    @Test
    void followersAreFoundByTheirSettings() throws IOException {
        try (var node = new FakeElasticsearch(); var http = new ProbeHttp(Credentials.NONE, 0)) {
            node.indexSettings("""
                    {"elastic": {"settings": {"index.xpack.ccr.following_index": "true"}},
                     "open": {"settings": {"index.plugins.replication.follower.leader_index": "primary:open"}},
                     "plain": {"settings": {"index.xpack.ccr.following_index": "false"}}}""");

            assertThat(new IndexReader(http, node.url()).findFollowers("*")).containsExactly("elastic", "open");
        }
    }

    @Test
    void documentsAreCountedOnThePrimaries() throws IOException {
        try (var node = new FakeElasticsearch(); var http = new ProbeHttp(Credentials.NONE, 0)) {
            var _ = new IndexReader(http, node.url())
                    .readAll(new DirectIndex("orders", "time", DecisionPolicy.MAX_LAG));

            assertThat(node.requests()).singleElement().asString().endsWith("&preference=_primary");
        }
    }
}
