package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.INCOMPLETE;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.replication.testing.SynonymApi;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replication copies the synonym sets that an index names. The sets are in a {@link SynonymApi}. */
@Tag("long")
@Tag("replication")
final class ReplicateSynonymSetsFaultIT extends ShopFixture {

    private final SynonymApi inSource = new SynonymApi();
    private final SynonymApi inTarget = new SynonymApi();
    @AutoClose
    private FaultyProxy source;
    @AutoClose
    private FaultyProxy target;

    /** Our builds have no synonym filter, but any filter keeps the setting. */
    @BeforeEach
    void nameASet() throws IOException {
        source = new FaultyProxy(shop.source);
        target = new FaultyProxy(shop.target);
        source.api = inSource;
        target.api = inTarget;
        shop.source = source.url();
        shop.target = target.url();
        inSource.put("words", "tv, television", "pc, computer", "sofa, couch");
        shop.call(PRIMARY, "PUT", "/@",
                "{'settings': {'analysis.filter.words': {'type': 'stop', 'synonyms_set': 'words'}}}");
    }

    @Test
    void aSetExistsBeforeItsCopyAndFollowsTheSource() {
        inSource.put("unused", "a, b");

        replication.catchUp();

        assertThat(replication.events).containsSubsequence("synonyms.words: copied",
                shop.name + ": created in the target");
        assertThat(inTarget.read("words")).hasSize(3).isEqualTo(inSource.read("words"));
        assertThat(inTarget.read("unused")).isEmpty();
        inSource.put("words", "tv, telly");
        replication.catchUp();
        assertThat(inTarget.read("words")).isEqualTo(inSource.read("words"));
    }

    @Test
    void noCopyIsCreatedWhileTheTargetRefusesItsSet() {
        inTarget.deniesWrites = true;

        assertThat(replication.assertFails(FailureCode.BLOCKED).message()).contains("synonyms.words");

        assertThat(shop.get(STANDBY, "/@*")).isEmpty();
    }

    @Test
    void aSetOfTheTargetBreaksSearchesUntilItIsAdopted() throws Exception {
        inTarget.put("words", "tv, telly");

        assertThat(replication.once(INCOMPLETE).problems()).singleElement().asString().contains("synonyms.words");
        assertThat(inTarget.read("words")).hasSize(1);
        assertThat(replication.compareDefinitions().differences()).singleElement()
                .matches(DefinitionDifference::breaksStandby);
        assertThat(replication.findUncopied()).map(UncopiedDefinitions.Definition::path)
                .containsExactly("synonyms.words");

        replication.adopt("synonyms.words");

        assertThat(replication.catchUp().warnings()).isEmpty();
        assertThat(replication.compareDefinitions().differences()).isEmpty();
    }

    @Test
    void withoutThePrivilegeToReadSetsTheIndexIsCopiedWithAWarning() {
        source.fault = (path, _) -> path.startsWith("/_synonyms") ? 403 : 0;
        target.fault = source.fault;

        assertThat(replication.catchUp().warnings()).singleElement().asString().contains("synonyms.words");

        var compared = replication.compareDefinitions();
        assertThat(compared.differences()).isEmpty();
        assertThat(compared.notCompared()).anyMatch(what -> what.startsWith("synonyms.words"));
    }
}
