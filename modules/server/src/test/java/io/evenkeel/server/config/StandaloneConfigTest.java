package io.evenkeel.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.Placement;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.server.access.ClusterNeeds;
import io.evenkeel.server.access.ClusterRole;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StandaloneConfigTest {

    private static final String SHORT = """
            passwordDirectory: /etc/evenkeel
            clusters: [{id: a, endpoint: "https://a"}, {id: b, endpoint: "https://b"}]
            services:
              - {name: search, primary: a, standby: b, indices: [{name: shop, syncedBy: replication}],
                 dns: {strategy: health-check, healthCheckId: id, checkRecords: false}}
            """;
    private static final String OWN_KAFKA = """
            kafka: {bootstrapServers: "kafka:9092"}
            schemaRegistry: {url: "http://registry:8081"}
            """;
    private static final String DISTRIBUTED = OWN_KAFKA + "vantages: [{name: a, zone: us-east-1a}]\n";

    private static EvenkeelConfig parse(String text) {
        return ConfigFile.parse("file", text);
    }

    private static Set<Action> approval(String text) {
        return parse(text).policies().decision().safety().approval();
    }

    @Test
    void aFileWithoutKafkaHasOneVantagePointAndNoHealthEndpoint() {
        var config = parse(SHORT);

        assertThat(config.standalone().orElseThrow().directory()).hasToString("/var/lib/evenkeel/standalone");
        assertThat(config.vantages()).hasSize(1);
        assertThat(config.agent().servesHealth()).isFalse();
        assertThat(config.policies().decision().armed()).isFalse();
    }

    @Test
    void oneObserverNeedsAnApprovalUnlessTheFileDropsIt() {
        assertThat(approval(SHORT)).containsExactlyInAnyOrder(Action.values());
        assertThat(approval(SHORT + "decision: {approval: []}")).isEmpty();
        assertThat(approval(SHORT + "decision: {approval: [replace]}")).containsExactly(Action.REPLACE_INSTANCE);
        assertThat(approval(SHORT + DISTRIBUTED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHORT, SHORT + DISTRIBUTED})
    void eachRoleGetsItsOwnUserAndEachClusterItsOwnPasswords(String text) {
        var config = parse(text);
        for (var cluster : config.clusters()) {
            var needs = new ClusterNeeds(config, cluster);
            for (var role : EnumSet.complementOf(EnumSet.of(ClusterRole.APPLICATION))) {
                var auth = (ClusterCredentials) needs.auth(role);
                String prefix = role == ClusterRole.DRILL ? "" : cluster.id() + "-";

                assertThat(auth.user()).isEqualTo(role.roleName());
                assertThat(auth.secret().file())
                        .hasToString("/etc/evenkeel/" + role.roleName().replace("evenkeel-", prefix) + ".password");
            }
        }
    }

    @Test
    void credentialsInTheFileWinOverTheDefaults() {
        var config = parse(SHORT.replace("{id: a,", "{id: a, user: own, password: {env: OWN},"));

        assertThat(((ClusterCredentials) config.clusters().getFirst().auth()).user()).isEqualTo("own");
        assertThat(((ClusterCredentials) config.clusters().getFirst().admin()).user()).isEqualTo("evenkeel-admin");
        assertThat(parse(SHORT.replace("passwordDirectory", "#")).clusters().getFirst().auth())
                .isEqualTo(RequestCredentials.NONE);
    }

    @Test
    void theZoneOfTheHostGivesTheRegionOfThePipeline() {
        String regional = SHORT.replace("{id: a,", "{id: a, aws: {region: us-east-1},");

        assertThatThrownBy(() -> parse(regional)).hasMessageContaining("standalone.zone: must name");
        assertThat(parse(regional + "standalone: {zone: us-west-2a}").services().getFirst().placement())
                .isEqualTo(new Placement("us-east-1", "us-west-2", "us-west-2"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            standalone: {directory: data}      | standalone.directory: must be an absolute path
            standalone: {zone: west}           | standalone.zone: must be an Availability Zone
            vantages: [{name: a, zone: a}]     | kafka.bootstrapServers: is missing
            kafka: {bootstrapServers: "k:1"}   | vantages: must list at least one
            """)
    void aMistakeIsNamed(String more, String error) {
        assertThatThrownBy(() -> parse(SHORT + more)).hasMessageContaining(error);
    }

    @Test
    void aQueuedIndexIsRefusedWithTheEmbeddedBroker() {
        assertThatThrownBy(() -> parse(SHORT.replace("replication", "queue"))).hasMessageContaining("the only copy");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standalone: {}", "standalone:"})
    void theSectionBesideAKafkaKeepsTheApprovalAndAllowsQueuedIndices(String section) {
        var config = parse(SHORT.replace("replication", "queue") + OWN_KAFKA + section);

        assertThat(config.standalone()).isPresent();
        assertThat(config.embedded()).isEmpty();
        assertThat(config.kafka().bootstrapServers()).isEqualTo("kafka:9092");
        assertThat(config.vantages()).extracting(Vantage::name).containsExactly(Vantage.THIS_HOST);
        assertThat(config.policies().decision().safety().approval()).containsExactlyInAnyOrder(Action.values());
        assertThatNoException().isThrownBy(config::requireKafka);
    }

    @Test
    void silentVantagePointsAreSkippedOnlyInAStandaloneThatNeedsAnApproval() {
        String outside = SHORT + DISTRIBUTED + "standalone: {zone: us-east-1b}\n";

        assertThat(quorum(outside)).isEqualTo(Quorum.REPORTING);
        assertThat(quorum(outside + "decision: {approval: []}")).isEqualTo(Quorum.CONFIGURED);
        assertThat(quorum(SHORT + DISTRIBUTED + "decision: {approval: [failover]}")).isEqualTo(Quorum.CONFIGURED);
        assertThat(quorum(SHORT)).isEqualTo(Quorum.CONFIGURED);
    }

    private static Quorum quorum(String text) {
        var policies = parse(text).policies();
        var quorum = policies.decision().safety().quorum();
        assertThat(policies.clusters().values()).extracting(HealthPolicy::quorum).containsOnly(quorum);
        return quorum;
    }

    @Test
    void outsideAgentsNeedTheZoneOfTheHostAndNamesAndKeysOfTheirOwn() {
        String outside = SHORT + DISTRIBUTED + "standalone: {zone: us-east-1b}";

        assertThatThrownBy(() -> parse(SHORT + DISTRIBUTED + "standalone: {}")).hasMessageContaining("standalone.zone");
        assertThatThrownBy(() -> parse(outside.replace("{name: a,", "{name: this-host,")))
                .hasMessageContaining("itself");
        assertThatThrownBy(() -> parse(outside.replace("us-east-1a}", "us-east-1a, signingKey: {env: KEY}}")))
                .hasMessageContainingAll("standalone.signingKey", "kafka.signingKey");
    }

    @Test
    void theAccessFileOfAKilledProcessIsIgnored(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("evenkeel.yaml"),
                SHORT + "standalone: {directory: " + directory + "}");
        try (var registry = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            var access =
                    new LocalAccess("127.0.0.1:7", URI.create("http://127.0.0.1:" + registry.getLocalPort()), "secret");
            Files.writeString(directory.resolve("access.properties"), access.toFileContent());

            assertThat(ConfigFile.read(file).kafka().bootstrapServers()).isEqualTo("127.0.0.1:7");
            assertThat(ConfigFile.read(file).standalone().toString()).doesNotContain("secret");
        }
        assertThatThrownBy(ConfigFile.read(file)::requireKafka).hasMessageContaining("is not running");
    }
}
