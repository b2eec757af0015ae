package io.evenkeel.replication.testing;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.Replicator;
import io.evenkeel.replication.cluster.Pace;
import io.evenkeel.replication.cluster.ReplicatedCluster;
import io.evenkeel.replication.definition.Permit;
import io.evenkeel.replication.rules.Selection;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@link Replicator} in its own process, which a test can kill or freeze. It prints each status as a line of JSON.
 *
 * <p>
 * The arguments are the URLs of the source and the target, and the patterns.
 */
final class ReplicatorMain {

    /** The environment variables with the {@code Authorization} header for each cluster. */
    static final String SOURCE_AUTHORIZATION = "SOURCE_AUTHORIZATION";
    static final String TARGET_AUTHORIZATION = "TARGET_AUTHORIZATION";
    static final String ALLOW_CLOSE = "ALLOW_CLOSE";
    /** Empty for no repository. */
    static final String SNAPSHOT_REPOSITORY = "SNAPSHOT_REPOSITORY";

    /** Faster than the default, so that the tests are short. With a repository, each index is seeded. */
    static final Pace PACE = new Pace(4, Duration.ofMillis(300), -1);

    static final ObjectMapper JSON = JsonMapper.builder().addModule(new JavaTimeModule()).build();

    private ReplicatorMain() {}

    public static void main(String[] arguments) throws Exception {
        var source = connect(URI.create(arguments[0]), System.getenv(SOURCE_AUTHORIZATION), "the source");
        var target = connect(URI.create(arguments[1]), System.getenv(TARGET_AUTHORIZATION), "the target");
        var settings =
                new Replicator.Settings(new Selection(Stream.of(arguments).skip(2).toList(), Set.of()), List.of(), PACE,
                        Map.of(), Map.of(), new Permit.ByHand(Boolean.parseBoolean(System.getenv(ALLOW_CLOSE))));
        String repository = System.getenv(SNAPSHOT_REPOSITORY);
        var own = repository.isEmpty()
                ? PerClusterSettings.NONE
                : PerClusterSettings.NONE.withSnapshotRepository(repository);
        var replicator = new Replicator(new ReplicatedCluster(source, own), new ReplicatedCluster(target), settings,
                InstantSource.system(), System.out::println);
        replicator.start();
        ReplicationStatus printed = null;
        while (true) {
            var status = replicator.status();
            if (!status.equals(printed)) {
                System.out.println(JSON.writeValueAsString(status));
                printed = status;
            }
            Thread.sleep(Duration.ofMillis(100));
        }
    }

    /** As {@code evenkeel replicate} without options, except for its pace. */
    static Replicator.Settings settings(List<String> patterns, List<String> resync) {
        return new Replicator.Settings(new Selection(patterns, Set.of()), resync, PACE, Map.of(), Map.of(),
                new Permit.ByHand(false));
    }

    static ClusterClient connect(URI url, String authorization, String name) {
        return new ClusterClient(
                new ClusterAccess(List.of(url), RequestCredentials.of(authorization), NodeCredentials::tls), name);
    }
}
