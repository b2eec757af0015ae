package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.elasticsearch.index.IndexVersion;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefusalRulesTest {

    private static List<Refusal> list(String setting, String value) {
        var described = JsonNodeFactory.instance.objectNode();
        described.putObject("settings").putObject("index").put(setting, value);
        return RefusalRules.list(Definition.of(described));
    }

    private static IndexVersion version(String number, Integer indexVersion) {
        var node = JsonNodeFactory.instance.objectNode().put("version", number);
        return IndexVersion.ofNode(indexVersion == null ? node : node.put("index_version", indexVersion));
    }

    @ParameterizedTest
    @CsvSource({"mode, standard", "mode, LOOKUP", "mode, vectordb_document", "mapping.source.mode, STORED",
            "store.type, niofs", "store.type, ''", "append_only.enabled, false", "ingestion_source.type, none"})
    void aKnownModeOrStorageIsAccepted(String setting, String value) {
        assertThat(list(setting, value)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mode, columnar", "mode, logsdb_columnar", "mode, time_series", "ingestion_source.type, kafka"})
    void anIndexThatNoCopyCanFollowIsRefusedByName(String setting, String value) {
        var refusal = list(setting, value).getFirst();

        assertThat(refusal.sparesCopy()).isFalse();
        assertThat(refusal.cause()).contains(setting.equals("mode") ? value : "index.ingestion_source");
    }

    @ParameterizedTest
    @CsvSource({"mode, future", "mapping.source.mode, columnar_stored", "store.type, snapshot",
            "store.type, remote_snapshot", "source_only, true", "append_only.enabled, true"})
    void anIndexThatAnEarlierReleaseHasCopiedIsRefusedOnlyANewCopy(String setting, String value) {
        assertThat(list(setting, value)).singleElement().satisfies(refusal -> {
            assertThat(refusal.sparesCopy()).isTrue();
            assertThat(refusal.cause()).contains("index." + setting);
        });
    }

    @ParameterizedTest
    @CsvSource({"8536000, 3, 768, 9.5.4, 9111000, true", "9060001, 2, 1024, 9.4.0, 9094000, true",
            "137267827, 3, 768, 9.5.4, 9111000, true", "8536000, 1, 1024, 9.5.4, 9111000, false",
            "8536000, 3, 3, 9.5.4, 9111000, false", "8536000, 3, 768, 9.3.8, 9060001, false",
            "8536000, 3, 768, 3.5.0, , false", "8536000, 3, 768, 7.17.9, , false",
            "9111000, 3, 768, 9.5.4, 9111000, false", "9111000, 3, 768, 8.19.0, 8536000, false"})
    void routingDependsOnTheVersionThatCreatedTheIndex(int createdBy, int shards, int routingShards, String target,
            Integer indexVersion, boolean isRefused) {
        var index = new IndexMetadata("shop", "uuid", Instant.EPOCH, shards, routingShards, true, false, false, false,
                List.of(), 1, Set.of(), Set.of());

        var refusal = RefusalRules.findForRouting(index, new IndexVersion(createdBy), version(target, indexVersion));

        assertThat(refusal.isPresent()).isEqualTo(isRefused);
    }
}
