package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IndexRulesTest {

    private static final Instant CREATED = Instant.parse("2026-12-01T00:00:00Z");
    private static final Selection SELECTION = new Selection(List.of("shop*"), Set.of("shop-queued"));
    private static final IndexMetadata ORIGINAL = index("shop-1", "original", 0, "shop");
    private static final IndexMetadata COPY = index("shop-1", "copy", 1, "shop");
    private static final IndexMetadata SUCCESSOR = index("shop-2", "successor", 2, "shop");
    private static final FollowedIndex LINK =
            FollowedIndex.to("shop*", cluster("source"), ORIGINAL).withCopy(COPY).plusSoleAliases(Set.of("shop"));
    private static final Registry LINKED = Registry.EMPTY.replaceLink("shop-1", null, LINK);

    private static IndexMetadata index(String name, String uuid, int days, String... aliases) {
        return new IndexMetadata(name, uuid, CREATED.plus(Duration.ofDays(days)), 1, 1, true, false, false, false,
                List.of(1L), 1, Set.of(aliases), Set.of());
    }

    private static Catalog cluster(String uuid, IndexMetadata... indices) {
        return new Catalog(uuid, "state", 1,
                Stream.of(indices).collect(Collectors.toMap(IndexMetadata::name, index -> index)));
    }

    private static Step next(Catalog source, boolean isReady) {
        return new IndexRules(SELECTION, source, cluster("target", COPY), LINKED).next("shop-1", _ -> isReady);
    }

    @Test
    void onlyTheSameClusterCanDeleteAnIndex() {
        assertThat(next(cluster("source", ORIGINAL), false)).isEqualTo(new Step.Follow(ORIGINAL, COPY));
        assertThat(next(cluster("source"), false)).isEqualTo(new Step.Retire(LINK, COPY));
        assertThat(next(cluster("another"), false)).isInstanceOf(Step.Stop.class);
    }

    @Test
    void aNewUuidIsARebuildOnlyIfTheIndexIsYounger() {
        assertThat(next(cluster("source", index("shop-1", "new", 1)), false)).isInstanceOf(Step.Retire.class);
        assertThat(next(cluster("source", index("shop-1", "new", 0)), false)).isInstanceOf(Step.Stop.class);
    }

    @Test
    void aDeletedIndexKeepsItsAliasUntilItsSuccessorIsReady() {
        var source = cluster("source", SUCCESSOR);
        var target = cluster("target", COPY, index("shop-2", "new copy", 3));
        var steps = Map.<String, Step>of("shop-1", new Step.AwaitSuccessor(), "shop-2",
                new Step.Follow(SUCCESSOR, SUCCESSOR));

        assertThat(next(source, false)).isInstanceOf(Step.AwaitSuccessor.class);
        assertThat(new AliasRules(source, target, steps, _ -> false, Set.of()).decide())
                .containsExactly(new AliasRules.Wait("shop", Set.of("shop-2")));
        assertThat(next(source, true)).isInstanceOf(Step.AwaitSuccessor.class);
        assertThat(new IndexRules(SELECTION, source, cluster("target", index("shop-1", "copy", 1)), LINKED)
                .next("shop-1", _ -> true)).isInstanceOf(Step.Retire.class);
        assertThat(new AliasRules(source, target, steps, _ -> true, Set.of()).decide())
                .containsExactly(new AliasRules.Point("shop", Set.of("shop-2"), Set.of("shop-1")));
    }

    @Test
    void aStoppedCopyKeepsItsAliases() {
        assertThat(new AliasRules(cluster("another"), cluster("target", COPY),
                Map.of("shop-1", new Step.Stop(Position.SOURCE_LOSS)), _ -> true, Set.of()).decide())
                .containsExactly(new AliasRules.Wait("shop", Set.of("shop-1")));
    }

    @Test
    void aPatternLeavesOutWhatBelongsToTheClusterOrToEvenkeel() {
        var all = new Selection(List.of("*"), Set.of());
        var indices = Stream.of(".tasks", "evenkeel-canary", "evenkeel-replication", "evenkeel-retired-a-1",
                ".ds-.logs-2026.12.01-000001", "shop");

        assertThat(indices.filter(name -> all.findPattern(index(name, "", 0)).isPresent())).containsExactly("shop");
        assertThat(all.findRefusal(index(".ds-logs-2026.12.01-000001", "", 0))).get()
                .asString()
                .contains("data stream");
        assertThat(SELECTION.findRefusal(index("a", "", 0, "shop-queued"))).isPresent();
    }

    @Test
    void onlyAnIndexThatHasTakenOverANameAloneIsASuccessor() {
        var retired = new RetiredCopy("shop-1", "copy", CREATED, LINK, true, false);
        var registry = Registry.EMPTY.replaceLink("shop-2", null,
                FollowedIndex.to("shop*", cluster("source"), SUCCESSOR).withCopy(SUCCESSOR));

        assertThat(RetentionRules.findSuccessors(retired, cluster("target", SUCCESSOR), registry))
                .containsExactly("shop-2");
        assertThat(RetentionRules.findSuccessors(retired, cluster("target", SUCCESSOR, index("shop-3", "", 3, "shop")),
                registry)).isEmpty();
        assertThat(RetentionRules.findSuccessors(retired, cluster("target", SUCCESSOR), Registry.EMPTY)).isEmpty();
        assertThat(RetentionRules.findSuccessors(new RetiredCopy("shop-1", "copy", CREATED, LINK, false, false),
                cluster("target", SUCCESSOR), registry)).isEmpty();
    }

    @Test
    void aCopyIsDueAfterADayOrWhenTheDiskRunsShort() {
        var retired = new RetiredCopy("shop-1", "copy", CREATED, LINK, true, false);

        assertThat(RetentionRules.isDue(retired, CREATED.plus(Duration.ofHours(23)), 0.8)).isFalse();
        assertThat(RetentionRules.isDue(retired, CREATED.plus(Duration.ofHours(24)), 0.8)).isTrue();
        assertThat(RetentionRules.isDue(retired, CREATED, 0.9)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"disable_sequence_numbers, true, sequence numbers", "mode, time_series, routes documents",
            "logsdb.route_on_sort_fields, true, routes documents", "final_pipeline, p, final pipeline"})
    void aSettingThatPreventsAnExactCopyIsRefused(String setting, String value, String reason) {
        var described = JsonNodeFactory.instance.objectNode();
        described.putObject("settings").putObject("index").put("final_pipeline", "_none");
        assertThat(Definition.of(described).findRefusal()).isEmpty();

        described.withObject("/settings/index").put(setting, value);

        assertThat(Definition.of(described).findRefusal()).get().asString().contains(reason);
    }

    @Test
    void aStoredLinkCountsOnlyIfSomethingElseSelectsItsIndex() {
        var byAlias = new Selection(List.of("shop"), Set.of());
        var registry = Registry.EMPTY.replaceLink("shop-1", null,
                FollowedIndex.to("shop", cluster("source"), ORIGINAL).withCopy(COPY));
        var withoutAlias = cluster("target", index("shop-1", "copy", 1));

        assertThat(new IndexRules(byAlias, cluster("source"), cluster("target", COPY), registry).names()).hasSize(1);
        assertThat(new IndexRules(byAlias, cluster("source"), withoutAlias, registry, Set.of("shop-1")).names())
                .hasSize(1);
        var afterRestart = new IndexRules(byAlias, cluster("source"), withoutAlias, registry);
        assertThat(afterRestart.names()).isEmpty();
        assertThat(afterRestart.findIgnored()).containsExactly("shop-1");
    }
}
