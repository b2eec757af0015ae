package io.evenkeel.replication.rules;

import static io.evenkeel.replication.rules.Authorship.Author.OTHER_SOURCE;
import static io.evenkeel.replication.rules.Authorship.Author.SOMEBODY_ELSE;
import static io.evenkeel.replication.rules.Authorship.Author.THIS_SOURCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Replication runs from the cluster a to the cluster b. */
final class AuthorshipTest {

    private static final String SCRIPT = "scripts.rank";

    private static Registry copiedFrom(String cluster, Long... digests) {
        return Registry.EMPTY.withDefinition(SCRIPT, List.of(digests), cluster);
    }

    private static Registry following(Registry registry, String cluster) {
        return registry.replaceLink("shop", null, new FollowedIndex("shop", cluster, 1, "s", Instant.EPOCH, "t",
                Instant.EPOCH, Set.of(), Set.of(), Set.of(), false));
    }

    private static Authorship of(Registry inTarget, Registry inSource) {
        return new Authorship(inTarget, inSource, "a", "b");
    }

    @Test
    void anotherSourceKeepsItsDefinitionForAsLongAsItHasACopy() {
        var contested = of(following(copiedFrom("c", 1L), "c"), Registry.EMPTY);
        assertThat(contested.find(SCRIPT, 1)).isEqualTo(OTHER_SOURCE);
        assertThat(contested.follows(SCRIPT, 1)).isFalse();

        var abandoned = of(copiedFrom("c", 1L), Registry.EMPTY);
        assertThat(abandoned.find(SCRIPT, 1)).isEqualTo(THIS_SOURCE);
        assertThat(abandoned.mayDelete(SCRIPT, 1)).isFalse();
    }

    @Test
    void whatAnOlderVersionHasWrittenIsReplacedButNotDeleted() {
        var authorship = of(copiedFrom(null, 1L, 2L), Registry.EMPTY);

        assertThat(authorship.find(SCRIPT, 2)).isEqualTo(THIS_SOURCE);
        assertThat(authorship.find(SCRIPT, 3)).isEqualTo(SOMEBODY_ELSE);
        assertThat(authorship.mayDelete(SCRIPT, 2)).isFalse();
    }

    @Test
    void afterAReversalOnlyAVersionThatHadArrivedMayBeReplaced() {
        assertThat(of(Registry.EMPTY, copiedFrom("b", 1L)).find(SCRIPT, 1)).isEqualTo(THIS_SOURCE);

        for (var inSource : List.of(copiedFrom("b", 2L), copiedFrom("b", 2L, 1L), copiedFrom(null, 1L),
                copiedFrom("c", 1L))) {
            assertThat(of(Registry.EMPTY, inSource).find(SCRIPT, 1)).isEqualTo(SOMEBODY_ELSE);
            assertThat(of(Registry.EMPTY, inSource).mayDelete(SCRIPT, 1)).isFalse();
        }
    }

    @Test
    void whileBothDirectionsRunNoVersionTravelsBack() {
        var authorship = of(Registry.EMPTY, following(copiedFrom("b", 1L), "b"));

        assertThat(authorship.find(SCRIPT, 1)).isEqualTo(SOMEBODY_ELSE);
        assertThat(authorship.isEcho(SCRIPT, 1)).isTrue();
        assertThat(authorship.isEcho(SCRIPT, 2)).isFalse();
    }
}
