package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The one test of replication between real nodes that {@code mvn verify} runs. The others have the tag slow or long.
 */
@Tag("on-elasticsearch-8")
@Tag("on-whole-opensearch")
final class ReplicateIT extends ShopFixture {

    @Test
    void eachKindOfWriteArrivesAndTheSourceIsNotChanged() {
        shop.create("@", 3, """
                'mappings': {'properties': {'parts': {'type': 'nested'}, 'big': {'type': 'keyword'}}}""");
        shop.write("@", IntStream.range(0, 6_000), 1);
        assertThat(replication.catchUp().indices().getFirst().progress().documents()).isEqualTo(6_000);

        shop.bulk(PRIMARY, "@",
                Stream.of("{'update': {'_id': '1'}}\n{'doc': {'colour': 'red'}}",
                        "{'update': {'_id': 'new'}}\n{'doc': {'price': 3}, 'doc_as_upsert': true}",
                        "{'index': {}}\n{'price': 4}",
                        "{'index': {'_id': 'a/b \\'ü\\'', 'routing': 'r \\'1\\''}}\n{'parts': [{'n': 1}, {'n': 2}]}",
                        "{'index': {'_id': 'gone', 'routing': 'r2'}}\n{'parts': [{'n': 1}]}",
                        "{'delete': {'_id': '2'}}", "{'delete': {'_id': '3'}}", "{'index': {'_id': '3'}}\n{'price': 5}",
                        "{'index': {'_id': '4'}}\n{'big': 12345678901234567890.10}"));
        replication.catchUp();
        shop.bulk(PRIMARY, "@", Stream.of("{'delete': {'_id': 'gone', 'routing': 'r2'}}"));
        shop.delete("@", IntStream.of(17, 3_000, 5_999));
        var before = shop.get(PRIMARY, "/@");
        replication.catchUp();

        shop.assertEqual("@");
        assertThat(Indices.call(shop.url(STANDBY), "GET", "/" + shop.name + "/_source/4", ""))
                .contains("12345678901234567890.10");
        replication.assertComparesEqual();
        assertThat(shop.get(PRIMARY, "/@")).isEqualTo(before);
        assertThat(shop.get(PRIMARY, "/@/_stats/search").at("/_all/total/search/open_contexts").asInt()).isZero();
    }
}
