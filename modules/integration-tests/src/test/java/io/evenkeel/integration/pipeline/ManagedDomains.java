package io.evenkeel.integration.pipeline;

import static io.evenkeel.elasticsearch.testing.TwoClusters.BOTH;
import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.testkit.elasticsearch.Engine;
import io.evenkeel.testkit.process.ChildCommand;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Two real OpenSearch nodes with the rules that we believe Amazon's Multi-AZ with Standby has, each behind
 * {@code domain.py}. The access policy of both domains is the table in docs/operate/clusters.md.
 */
final class ManagedDomains implements AutoCloseable {

    private static final String PYTHON = System.getProperty("user.home") + "/.cache/evenkeel/python/bin/python";
    private static final Map<String, String> SECRETS =
            Map.of("aws.secretAccessKey", "test", "aws.sessionToken", "secret-token");
    private static final String ACCESS_KEY = "aws.accessKeyId";
    private static final String RULES = """
            {"persistent": {"cluster.default_number_of_replicas": 2, "cluster.routing.allocation.awareness":
              {"attributes": "zone", "force.zone.values": "a,b,c", "balance": true}}}""";
    private static final Pattern ACTION = Pattern.compile("es:ESHttp\\w+");

    /** An IAM role. Its name is its access key. */
    enum Role {
        AGENT("Agents"),
        QUEUE_WRITER("A writer with only queued"),
        WRITER("A writer that replicates"),
        RUN("`evenkeel run`"),
        PREPARE("`evenkeel prepare`"),
        READER("`evenkeel compare`"),
        TARGET("`evenkeel replicate` in the target");

        private final String row;

        Role(String row) {
            this.row = row;
        }

        private String policy() throws IOException {
            String line = Files.readAllLines(Path.of("../../docs/operate/clusters.md"))
                    .stream()
                    .filter(each -> each.startsWith("| " + row))
                    .findFirst()
                    .orElseThrow();
            return ACTION.matcher(line).results().map(MatchResult::group).collect(Collectors.joining(","));
        }
    }

    record Domain(String url, String region, ChildProcess proxy) {}

    final Path directory = Files.createTempDirectory("evenkeel-domains");
    final TwoClusters clusters = new TwoClusters(directory, Map.of(), Engine.OPENSEARCH_3, Engine.OPENSEARCH_3);
    private final int port = FreePorts.find(List.of("127.0.0.1", "127.0.0.2"));
    /** The role {@code TARGET} has only the actions for a source here. */
    final Domain primary = start(PRIMARY, "127.0.0.1", "us-east-1");
    final Domain standby = start(STANDBY, "127.0.0.2", "us-west-2");

    ManagedDomains() throws IOException {
        SECRETS.forEach(System::setProperty);
        clusters.awaitGreen();
        BOTH.forEach(cluster -> clusters.call(cluster, "PUT", "/_cluster/settings", RULES));
        BOTH.forEach(cluster -> clusters.call(cluster, "PUT", "/_cluster/routing/awareness/zone/weights",
                "{\"weights\": {\"a\": \"1\", \"b\": \"1\", \"c\": \"0\"}, \"_version\": -1}"));
    }

    private Domain start(ClusterId cluster, String host, String region) throws IOException {
        var command = new ArrayList<>(List.of(PYTHON, Path.of("src/test/python/domain.py").toAbsolutePath().toString(),
                host, String.valueOf(port), clusters.url(cluster).toString(), region));
        for (var role : Role.values()) {
            command.add(role + "=" + (role == Role.TARGET && cluster.equals(PRIMARY) ? Role.READER : role).policy());
        }
        return new Domain("http://" + host + ":" + port, region, clusters.processes()
                .start(new ChildCommand(region, command, Map.of(), directory, directory.resolve(region + ".log"))));
    }

    /** This JVM signs with that role from now on. */
    void assume(Role role) {
        System.setProperty(ACCESS_KEY, role.name());
    }

    @Override
    public void close() {
        System.clearProperty(ACCESS_KEY);
        SECRETS.keySet().forEach(System::clearProperty);
        clusters.close();
    }
}
