package io.evenkeel.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.cluster.ClusterId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StoredDirectionTest {

    private static final ClusterId A = new ClusterId("a");
    private static final ClusterId B = new ClusterId("b");
    private static final IndexMetadata ORIGINAL = index("original");
    private static final IndexMetadata COPY = index("copy");
    private static final Catalog SOURCE = cluster("a", ORIGINAL);
    private static final Catalog TARGET = cluster("b", COPY);
    private static final FollowedIndex LINK = FollowedIndex.to("shop*", SOURCE, ORIGINAL).withCopy(COPY);
    private static final Registry LINKED = linked(LINK);

    private static IndexMetadata index(String uuid) {
        return new IndexMetadata("shop", uuid, Instant.EPOCH, 1, 1, true, false, false, false, List.of(1L), 1, Set.of(),
                Set.of());
    }

    private static Catalog cluster(String uuid, IndexMetadata... indices) {
        return new Catalog(uuid, "state", 1,
                Stream.of(indices).collect(Collectors.toMap(IndexMetadata::name, index -> index)));
    }

    private static Registry linked(FollowedIndex link) {
        return Registry.EMPTY.replaceLink("shop", null, link);
    }

    private static StoredDirection stored(Catalog source, Registry inSource, Catalog target, Registry inTarget,
            boolean hadWriter) {
        return new StoredDirection(new IndexRules(new Selection(List.of("shop*"), Set.of()), source, target, inTarget),
                inSource, hadWriter);
    }

    private static Optional<String> conflict(Catalog source, Catalog target, Registry inTarget) {
        return stored(source, Registry.EMPTY, target, inTarget, true).findConflict(A, B);
    }

    @Test
    void clustersWithoutStateAndCopiesOfOtherServicesConfirmAnyDirection() {
        var other = Registry.EMPTY.replaceLink("logs", null, FollowedIndex.to("logs*", TARGET, COPY));
        var stored = stored(SOURCE, other, cluster("b"), Registry.EMPTY, false);

        assertThat(stored.exists()).isFalse();
        assertThat(stored.findConflict(A, B)).isEmpty();
    }

    @Test
    void aCopyThatWasMadeByHandConfirmsItsDirection() {
        var stored = stored(SOURCE, Registry.EMPTY, TARGET, LINKED, false);

        assertThat(stored.exists()).isTrue();
        assertThat(stored.findConflict(A, B)).isEmpty();
        assertThat(conflict(SOURCE, cluster("b"), linked(LINK.withoutCopy()))).as("before its creation").isEmpty();
    }

    @Test
    void aFailoverWithoutARewindIsAConflictEvenIfThePrimaryIsNew() {
        assertThat(stored(TARGET, LINKED, SOURCE, Registry.EMPTY, true).findConflict(B, A)).isPresent();
        assertThat(stored(TARGET, LINKED, cluster("new"), Registry.EMPTY, false).findConflict(B, A)).isPresent();
    }

    @Test
    void eachUuidMustBeTheStoredOne() {
        assertThat(conflict(cluster("new", ORIGINAL), TARGET, LINKED)).get().asString().contains("another UUID");
        assertThat(conflict(cluster("a"), TARGET, LINKED)).get().asString().startsWith("a has deleted");
        assertThat(conflict(cluster("a", index("new")), TARGET, LINKED)).get().asString().startsWith("a has deleted");
        assertThat(conflict(SOURCE, cluster("b", index("new")), LINKED)).get().asString().startsWith("b has deleted");
    }

    @Test
    void anUnfinishedRewindIsAConflict() {
        assertThat(conflict(SOURCE, TARGET, linked(LINK.turned(true)))).isPresent();
    }

    @Test
    void theLossOfTheClusterThatHadTheLinksIsAConflict() {
        assertThat(conflict(cluster("new"), TARGET, Registry.EMPTY)).isPresent();
    }
}
