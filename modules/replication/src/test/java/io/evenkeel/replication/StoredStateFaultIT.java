package io.evenkeel.replication;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static io.evenkeel.replication.ReplicationStatus.Outcome.CAUGHT_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rewind.WriteRecovery;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.Shop;
import io.evenkeel.replication.testing.ShopFixture;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored state that is damaged, outdated or from another version costs no document. */
@Tag("long")
@Tag("replication")
final class StoredStateFaultIT extends ShopFixture {

    private static final int DOCUMENTS = 10;

    private final ServiceId service = new ServiceId(shop.name);

    @BeforeEach
    void replicate() {
        replication.createAndCatchUp(DOCUMENTS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"history", "claims", "copiedUpTo"})
    void anIncompletePositionWaitsUntilItIsRepaired(String field) {
        rename(STANDBY, Registry.INDEX, field, "renamed");
        shop.change(PRIMARY, "1=2 2=");

        replication.assertFails(FailureCode.STATE_UNREADABLE);
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEmpty();

        rename(STANDBY, Registry.INDEX, "renamed", field);
        replication.catchUp();
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"links", "sourceUuid"})
    void anIncompleteRegistryPreventsTheStart(String field) {
        rename(STANDBY, Registry.INDEX, field, "renamed");

        assertThatThrownBy(replication::catchUp).hasMessage(FailureCode.STATE_UNREADABLE.name());
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEmpty();
    }

    @Test
    void lostStateOverwritesNothingAndAResyncKeepsTheOldCopy() {
        shop.call(STANDBY, "DELETE", "/" + Registry.INDEX, "");
        shop.change(PRIMARY, "1=2 2=");

        replication.assertFails(FailureCode.TARGET_OCCUPIED);
        replication.resync("@", CAUGHT_UP);

        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2=");
        assertThat(shop.documents(STANDBY, shop.retired().getFirst())).hasSize(DOCUMENTS);
    }

    @Test
    void stateFromAnEarlierTimeDoesNotHideAForeignWrite() {
        var earlier = shop.documents(STANDBY, Registry.INDEX);
        shop.change(STANDBY, "1=7");
        replication.assertFails(FailureCode.FOREIGN_WRITE);
        earlier.forEach(
                (id, document) -> shop.call(STANDBY, "PUT", "/evenkeel-replication/_doc/" + id, document.toString()));
        shop.change(PRIMARY, "1=2");

        replication.assertFails(FailureCode.FOREIGN_WRITE);

        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=7");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aKillWhileItReplacesNewerStateLosesNothing(int fatalWrite) throws Exception {
        shop.edit(STANDBY, Registry.INDEX, document -> document.put("added", 1));
        shop.change(PRIMARY, "1=2 2= 3=2 4= a=2");
        try (var proxy = new FaultyProxy(shop.target)) {
            var writes = new AtomicInteger();
            shop.target = proxy.url();
            var process = replication.start();
            proxy.fault = (path, forward) -> {
                if (path.contains("if_seq_no") && writes.incrementAndGet() == fatalWrite) {
                    process.kill9();
                    forward.run();
                    return 500;
                }
                return 0;
            };
            assertThat(process.await(Shop.LIMIT)).isTrue();

            replication.catchUp();
        }

        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2= 3=2 4= a=2");
    }

    @Test
    void savedWritesOfANewerVersionAreApplied() throws Exception {
        shop.change(PRIMARY, "1=2 2=");
        assertThat(rewind()).isEmpty();
        shop.edit(PRIMARY, Registry.UNREPLICATED, document -> document.put("added", 1));

        applySavedWrites();

        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2=");
    }

    @Test
    void aSavedWriteThatLacksItsDocumentIsNotAppliedAsADelete() throws Exception {
        shop.change(PRIMARY, "1=2");
        assertThat(rewind()).isEmpty();
        rename(PRIMARY, Registry.UNREPLICATED, "source", "renamed");

        var thrown = catchThrowable(this::applySavedWrites);

        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEmpty();
        assertThat(shop.documents(PRIMARY, Registry.UNREPLICATED)).hasSize(1);
        assertThat(thrown).isInstanceOf(ReplicationException.class);
    }

    @Test
    void aStopWithAnUnknownCodePreventsAnAutomaticRewind() throws Exception {
        shop.edit(STANDBY, Registry.INDEX,
                document -> document.putObject("stopped").put("code", "ADDED").put("message", "a new reason"));

        assertThat(rewind()).isPresent();
    }

    /** Rewinds the primary, or returns why an operator must confirm that. */
    private Optional<String> rewind() throws ClusterException, InterruptedException {
        try (var primary = replication.connectAsSuperuser(PRIMARY);
                var standby = replication.connectAsSuperuser(STANDBY)) {
            var reversed = new Clusters(new ReplicatedCluster(standby), new ReplicatedCluster(primary), 1,
                    InstantSource.system());
            var rewind = new Rewind(reversed, service, new Selection(List.of(shop.name), Set.of()), _ -> {});
            var reason = rewind.plan(List.of(), Progress.NONE, () -> {}).findConfirmationReason();
            if (reason.isEmpty()) {
                rewind.run(Rewind.saving(Instant.now()), () -> {});
            }
            return reason;
        }
    }

    private void applySavedWrites() throws ClusterException, InterruptedException {
        replication.recover(WriteRecovery.Mode.APPLY);
    }

    private void rename(ClusterId cluster, String index, String field, String name) {
        shop.edit(cluster, index, document -> {
            for (var parent : document.findParents(field)) {
                var object = (ObjectNode) parent;
                object.set(name, object.remove(field));
            }
        });
    }

}
