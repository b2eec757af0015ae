package io.evenkeel.replication.rewind;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.replication.testing.FaultyProxy;
import io.evenkeel.replication.testing.ShopFixture;
import io.evenkeel.testkit.elasticsearch.NodeLogin;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a failover, a rewind makes the old primary a copy again, and loses none of its acknowledged writes. */
@Tag("slow")
@Tag("on-whole-opensearch")
final class RewindFaultIT extends ShopFixture {

    private static final int DOCUMENTS = 100;
    private static final String WRITTEN_TO_PRIMARY = "1=2 2=2 3=2 4= 5= 6= a=2 b=2 c=2";
    private static final String WRITTEN_TO_STANDBY = "2=3 3= 5=3 6= 7=3 8= b=3 c=2 d=3";

    private final ServiceId service = new ServiceId(shop.name);

    @AutoClose
    private final ClusterClient primary = replication.connectAsSuperuser(PRIMARY);
    @AutoClose
    private final ClusterClient standby = replication.connectAsSuperuser(STANDBY);

    @BeforeEach
    void failOverWithUnreplicatedWrites() {
        assumeTrue(shop.apiKey(PRIMARY).isEmpty(), "the API keys allow only one direction");
        replication.createAndCatchUp(DOCUMENTS);
        shop.change(PRIMARY, WRITTEN_TO_PRIMARY);
        shop.change(STANDBY, WRITTEN_TO_STANDBY);
    }

    @Test
    void eachUndoneWriteIsSavedAndOnlyThoseWithoutAConflictAreAppliedAgain() throws Exception {
        rewind(primary);
        replication.assertFails(FailureCode.SOURCE_IS_COPY);
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).as("a rewind only saves").isEqualTo(WRITTEN_TO_PRIMARY);

        assertUndoneAndSaved();

        recover(Recovery.Mode.CREATE);
        replication.catchUp();
        assertThat(recover(Recovery.Mode.LIST)).isEqualTo("2:CONFLICT b:CONFLICT");
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo("1=2 2=3 3=2 4= 5=3 6= 7=3 8= a=2 b=3 c=2 d=3");
        shop.assertEqual("@");
    }

    @Test
    void aRewindThatCannotSaveTheWritesUndoesNothingAndCanBeRepeated() throws Exception {
        try (var proxy = new FaultyProxy(shop.url(PRIMARY));
                var failing = new ClusterClient(new ClusterAccess(List.of(proxy.url()), Login.NONE, NodeLogin::tls))) {
            proxy.fault = (path, _) -> path.startsWith("/evenkeel-unreplicated/_bulk") ? 503 : 0;
            assertThatThrownBy(() -> rewind(failing)).isInstanceOf(ClusterException.class);
        }
        replication.assertFails(FailureCode.REVERSED);
        reverse();
        replication.assertFails(FailureCode.SOURCE_IS_COPY);
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).isEqualTo(WRITTEN_TO_PRIMARY);

        rewind(primary);

        assertUndoneAndSaved();
    }

    private void rewind(ClusterClient oldPrimary) throws ClusterException, InterruptedException {
        var clusters = new Clusters(new Cluster(standby), new Cluster(oldPrimary), 1, InstantSource.system());
        var rewind = new Rewind(clusters, service, new Selection(List.of(shop.name + "*"), Set.of()), _ -> {});
        assertThat(rewind.plan(List.of(), Progress.NONE).findDoubt()).isEmpty();
        rewind.run(() -> {});
    }

    private void reverse() {
        shop.source = shop.url(STANDBY);
        shop.target = shop.url(PRIMARY);
    }

    private void assertUndoneAndSaved() throws ClusterException, InterruptedException {
        reverse();
        replication.catchUp();
        assertThat(shop.changes(PRIMARY, DOCUMENTS)).isEqualTo(WRITTEN_TO_STANDBY);
        assertThat(shop.changes(STANDBY, DOCUMENTS)).isEqualTo(WRITTEN_TO_STANDBY);
        assertThat(recover(Recovery.Mode.LIST))
                .isEqualTo("1:PENDING 2:CONFLICT 3:MISSING 4:PENDING a:MISSING b:CONFLICT");
    }

    /** Returns the saved writes, such as {@code 1:PENDING a:MISSING}. */
    private String recover(Recovery.Mode mode) throws ClusterException, InterruptedException {
        var writes = new TreeSet<String>();
        new Recovery(service, new Cluster(standby), new Cluster(primary), Progress.NONE).run(mode,
                judged -> writes.add(judged.write().id() + ":" + judged.state()));
        return String.join(" ", writes);
    }
}
