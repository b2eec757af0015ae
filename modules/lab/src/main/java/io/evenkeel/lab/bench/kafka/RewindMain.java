package io.evenkeel.lab.bench.kafka;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rules.Selection;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;

/**
 * Plans and runs a rewind as a writer does, but without Kafka and without waiting for the old cluster to be quiet. It
 * has its own process, so that its heap is limited.
 */
final class RewindMain {

    private RewindMain() {}

    /** @param arguments the URL of the active cluster, that of the old one, and the index */
    public static void main(String[] arguments) throws Exception {
        try (var active = connect(arguments[0]); var old = connect(arguments[1])) {
            var clusters = new Clusters(new ReplicatedCluster(active), new ReplicatedCluster(old),
                    Pace.DEFAULT.parallel(), InstantSource.system());
            var rewind = new Rewind(clusters, new ServiceId("bench"), new Selection(List.of(arguments[2]), Set.of()),
                    _ -> {});
            var _ = rewind.plan(List.of(), Progress.NONE, () -> {});
            rewind.run(Rewind.saving(Instant.now()), () -> {});
        }
    }

    private static ClusterClient connect(String url) throws NoSuchAlgorithmException {
        var tls = SSLContext.getDefault();
        return new ClusterClient(new ClusterAccess(List.of(URI.create(url)), RequestCredentials.NONE, () -> tls), url);
    }
}
