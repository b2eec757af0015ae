package io.evenkeel.integration.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.server.access.IndexCoverage;
import io.evenkeel.server.access.IndexListing;
import io.evenkeel.server.config.ConfigFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("replication")
@Tag("on-whole-opensearch")
final class UnlistedIndicesFaultIT extends ShopFixture {

    @Test
    void onlyUnlistedIndicesWithDocumentsAreFound() throws Exception {
        Stream.of("@-listed", "@-excluded", "@-filled", "@-emptied", "@-closed")
                .forEach(index -> shop.write(index, IntStream.range(0, 1), 1));
        shop.call(PRIMARY, "DELETE", "/@-emptied/_doc/0", "");
        shop.call(PRIMARY, "POST", "/@*/_refresh", "");
        shop.call(PRIMARY, "POST", "/@-closed/_close", "");
        shop.call(PRIMARY, "PUT", "/@-empty", "");
        shop.call(PRIMARY, "PUT", "/@-unrefreshed", "{'settings': {'refresh_interval': -1}}");
        shop.call(PRIMARY, "PUT", "/@-unrefreshed/_doc/0", "{}");
        var expected = new ArrayList<>(List.of(shop.expand("@-filled"), shop.expand("@-unrefreshed")));
        // The Elasticsearch of the tests has no data streams.
        if (clusters.engine(PRIMARY).isOpenSearch()) {
            shop.call(PRIMARY, "PUT", "/_index_template/@", "{'index_patterns': ['@-stream'], 'data_stream': {}}");
            shop.call(PRIMARY, "POST", "/@-stream/_doc", "{'\\u0040timestamp': '2027-01-05'}");
            expected.add(shop.expand("@-stream"));
        }
        var config = ConfigFile.parse("test.yaml", shop.expand("""
                kafka: {bootstrapServers: 'unused:1'}
                schemaRegistry: {url: 'http://unused:1'}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ['%s']}, {id: standby, seeds: ['%s']}]
                services:
                  - {name: shop, primary: primary, standby: standby,
                     indices: [{name: '@-list*,-@-excluded', syncedBy: replication}],
                     dns: {strategy: health-check, healthCheckId: none, checkRecords: false}}
                """).formatted(shop.source, shop.target), Optional::of);

        assertThat(IndexCoverage.read(config, PRIMARY).readUnlistedWithDocuments()).map(IndexListing.Searchable::name)
                .filteredOn(name -> name.startsWith(shop.expand("@-")))
                .containsExactlyInAnyOrderElementsOf(expected);
    }
}
