package io.evenkeel.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import io.evenkeel.core.decision.policy.FactUse;
import io.evenkeel.core.decision.policy.FailoverPolicy;
import io.evenkeel.core.decision.policy.MetricPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.policy.ClusterPolicy;
import io.evenkeel.core.health.policy.Flapping;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.core.health.policy.SearchPolicy;
import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Permission;
import io.evenkeel.dashboard.api.ProxySettings;
import io.evenkeel.server.config.EvenkeelConfig.Dns;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ConfigFileTest {

    private static final String SMALLEST = """
            kafka: {bootstrapServers: "kafka:9092"}
            schemaRegistry: {url: "http://registry:8081"}
            vantages: [{name: va, zone: z1}]
            clusters:
              - id: primary
                seeds: ["http://es-1:9200"]
            """;

    private static final String EVERYTHING = """
            kafka:
              bootstrapServers: kafka:9092
              topicPrefix: test.
              replicationFactor: 1
              properties: {security.protocol: SSL}
              stateDirectory: /var/lib/evenkeel
            schemaRegistry:
              url: https://registry:8081
              autoRegister: true
              serializer: com.example.Serializer
              deserializer: com.example.Deserializer
              properties: {basic.auth.user.info: "${REGISTRY_CREDENTIALS}"}
            vantages: [{name: va, zone: z1}, {name: vb, zone: z2}]
            clusters:
              - id: primary
                clusterName: es
                seeds: ["https://es-1:9200"]
                nodes: [{name: m1, url: "https://es-1:9200", zone: z1, roles: [master]}]
                autoScalingGroups: [data]
                canaryIndex: canary
                probe: {interval: 10s, timeout: 2s}
                health:
                  failureThreshold: 4
                  successThreshold: 5
                  minimumHealthy: 6s
                  staleAfter: 70s
                  slowAfter: 250ms
                  maxBadPercent: 20
                  startupGrace: 8m
                  confirmations: 2
                  contradictionAfter: 500ms
                  overrideFlappingAfter: 11s
                  flapping: {high: 5, low: 2.5, halfLife: 3m}
                apiKey: ${API_KEY}
                caCertificate: /etc/ca.pem
              - id: standby
                seeds: ["https://es-2:9200"]
            services:
              - name: search
                primary: primary
                standby: standby
                checkData: false
                failOverAfter: 33s
                failOverAtPercent: 50
                dns: {strategy: cloudwatch-alarm, recordName: es.example.com, region: us-west-2, period: 20s,
                      role: "arn:aws:iam::1:role/dns", healthCheckIds: {primary: p},
                      primaryValues: [a.example.com], standbyValues: [b.example.com]}
            decision: {armed: true, replaceAfter: 1s, standbyHealthyFor: 2s, failOverCoolDown: 3s, replaceWithin: 5s,
                       maxAttempts: 7, failOverAfter: 77s,
                       failOverOnQuorumLost: true, failOverOnOverload: true, replaceCoolDown: 8s, rebuildWithin: 22s,
                       limits: {atOnce: 9, perHour: 10, perZone: 11},
                       storm: {nodes: 13, percent: 14, window: 15s, coolDown: 16s},
                       circuitBreaker: {incidents: 20, window: 21s}, facts: {use: required},
                       approval: [replace, failover]}
            actions: {home: /var/lib/evenkeel, lease: 23s, callTimeout: 7s}
            discoveryInterval: 11s
            agent:
              health: {host: 0.0.0.0, port: 8081, localNode: "http://localhost:9200"}
              metrics: {enabled: false, host: 127.0.0.2, port: 9466}
              references: ["https://example.com/", "tcp://10.0.0.2:53"]
            metrics: {enabled: false, host: 0.0.0.0, port: 9465}
            api: {host: 0.0.0.0, port: 9468, tls: {certificateChain: /etc/api.crt, privateKey: /etc/api.key},
                  tokens: [{name: ann, token: {file: /etc/ann.token}}, {name: eye, token: "${API_KEY}", access: read}]}
            """;

    private static EvenkeelConfig parse(String text) {
        var environment = Map.of("API_KEY", "key", "REGISTRY_CREDENTIALS", "me:secret");
        return ConfigFile.parse("evenkeel.yaml", text, name -> Optional.ofNullable(environment.get(name)));
    }

    @Test
    void theSmallestFileGivesTheDefaults() {
        var config = parse(SMALLEST);
        assertThat(config.kafka().topicPrefix()).isEqualTo("evenkeel.");
        assertThat(config.kafka().replicationFactor()).isEqualTo(3);
        assertThat(config.registry().settings()).containsEntry("auto.register.schemas", "false");
        assertThat(config.policies().decision().armed()).as("dry-run until armed").isFalse();
        assertThat(config.policies().decision().replaceAfter()).isEqualTo(Duration.ofMinutes(5));
        assertThat(config.policies().decision().standbyHealthyFor()).isEqualTo(Duration.ofSeconds(60));
        assertThat(config.policies().decision().failover()).isEqualTo(FailoverPolicy.DEFAULT);
        assertThat(config.policies().decision().safety()).isEqualTo(SafetyPolicy.defaults());
        assertThat(config.clusters()).singleElement().satisfies(cluster -> {
            assertThat(cluster.pace().interval()).isEqualTo(Duration.ofSeconds(30));
            assertThat(cluster.pace().timeout()).isEqualTo(Duration.ofSeconds(3));
            assertThat(cluster.canaryIndex()).isEqualTo("evenkeel-canary");
            assertThat(config.policies().of(cluster.id()).cluster().failureThreshold()).isEqualTo(3);
            assertThat(config.policies().of(cluster.id()).staleAfter()).isEqualTo(Duration.ofSeconds(94));
            assertThat(config.policies().of(cluster.id()).revision()).isEqualTo(config.policies().revision());
        });
        assertThat(config.agent().healthHost()).isEqualTo("127.0.0.1");
        assertThat(config.agent().healthPort()).isEqualTo(8080);
        assertThat(config.agent().localNode()).isEmpty();
        assertThat(config.agent().servesHealth()).isTrue();
        assertThat(config.agent().references()).isEmpty();
        assertThat(config.actions().times()).isEqualTo(ActionTimes.DEFAULT);
        assertThat(config.metrics()).isEqualTo(new EvenkeelConfig.Metrics(true, "127.0.0.1", 9464));
        assertThat(config.agent().metrics()).isEqualTo(new EvenkeelConfig.Metrics(true, "127.0.0.1", 9465));
        assertThat(config.api()).isEqualTo(new Api(new ApiSettings("127.0.0.1", 9467, Optional.empty()), List.of()));
    }

    @Test
    void everyKeyIsRead() {
        var config = parse(EVERYTHING);
        assertThat(config.kafka()).isEqualTo(new EvenkeelConfig.Kafka("kafka:9092", "test.", 1,
                Map.of("security.protocol", "SSL"), Path.of("/var/lib/evenkeel")));
        assertThat(config.kafka().clientSettings()).containsEntry("bootstrap.servers", "kafka:9092");
        assertThat(config.registry().settings()).isEqualTo(Map.of("schema.registry.url", "https://registry:8081",
                "auto.register.schemas", "true", "evenkeel.avro.serializer", "com.example.Serializer",
                "evenkeel.avro.deserializer", "com.example.Deserializer", "basic.auth.user.info", "me:secret",
                "evenkeel.registry.directory", "/var/lib/evenkeel"));
        assertThat(config.vantages()).containsExactly(new Vantage("va", "z1"), new Vantage("vb", "z2"));
        var cluster = config.clusters().getFirst();
        assertThat(cluster.clusterName()).isEqualTo("es");
        assertThat(cluster.seeds()).containsExactly(URI.create("https://es-1:9200"));
        assertThat(cluster.nodes()).containsExactly(
                new EvenkeelConfig.StaticNode("m1", URI.create("https://es-1:9200"), "z1", List.of("master")));
        assertThat(cluster.autoScalingGroups()).containsExactly("data");
        assertThat(cluster.canaryIndex()).isEqualTo("canary");
        assertThat(cluster.pace().interval()).isEqualTo(Duration.ofSeconds(10));
        assertThat(cluster.pace().timeout()).isEqualTo(Duration.ofSeconds(2));
        var node = new NodePolicy(4, 5, Duration.ofSeconds(6), Duration.ofMinutes(8), 2, Duration.ofMillis(500),
                Duration.ofSeconds(11), new Flapping(5, 2.5, Duration.ofMinutes(3)), Duration.ofSeconds(70));
        assertThat(config.policies().of(cluster.id()))
                .isEqualTo(new HealthPolicy(config.policies().revision(), node, new ClusterPolicy(4, 5,
                        Duration.ofSeconds(6), new SearchPolicy(Duration.ofMillis(250), 20, Duration.ofSeconds(33)))));
        assertThat(((ClusterCredentials) cluster.auth()).authorization()).isEqualTo("ApiKey key");
        assertThat(cluster.caCertificate()).contains(Path.of("/etc/ca.pem"));
        assertThat(config.services().getFirst().dns())
                .isEqualTo(new Dns.CloudWatchAlarm(new MetricPolicy("us-west-2", Duration.ofSeconds(20), true),
                        "es.example.com", Map.of(new ClusterId("primary"), List.of("a.example.com"),
                                new ClusterId("standby"), List.of("b.example.com")),
                        Map.of(new ClusterId("primary"), "p")));
        assertThat(config.services().getFirst().role()).isEqualTo("arn:aws:iam::1:role/dns");
        var decision = config.policies().decision();
        assertThat(decision.armed()).isTrue();
        assertThat(decision.safety()).isEqualTo(new SafetyPolicy(new SafetyPolicy.Limits(9, 10, 11),
                new SafetyPolicy.Storm(13, 14, Duration.ofSeconds(15), Duration.ofSeconds(16)),
                new SafetyPolicy.CircuitBreaker(20, Duration.ofSeconds(21)), FactUse.REQUIRED, Duration.ofSeconds(8),
                Duration.ofSeconds(22), new TreeSet<>(Set.of(Action.values())), Quorum.CONFIGURED));
        assertThat(List.of(decision.replaceAfter(), decision.standbyHealthyFor(), decision.failOverCoolDown(),
                decision.replaceWithin())).extracting(Duration::toSeconds).containsExactly(1L, 2L, 3L, 5L);
        assertThat(decision.maxAttempts()).isEqualTo(7);
        assertThat(decision.failover()).isEqualTo(new FailoverPolicy(Duration.ofSeconds(77), true, true, null));
        assertThat(decision.failover(decision.services().getFirst()))
                .isEqualTo(new FailoverPolicy(Duration.ofSeconds(33), true, true, 50));
        assertThat(config.actions()).isEqualTo(new EvenkeelConfig.Actions(Path.of("/var/lib/evenkeel"),
                new ActionTimes(Duration.ofSeconds(23), Duration.ofSeconds(7), Duration.ofSeconds(15))));
        assertThat(config.discoveryInterval()).hasSeconds(11);
        assertThat(config.agent()).isEqualTo(
                new EvenkeelConfig.Agent(true, "0.0.0.0", 8081, Optional.of(URI.create("http://localhost:9200")),
                        List.of(URI.create("https://example.com/"), URI.create("tcp://10.0.0.2:53")),
                        new EvenkeelConfig.Metrics(false, "127.0.0.2", 9466)));
        assertThat(config.metrics()).isEqualTo(new EvenkeelConfig.Metrics(false, "0.0.0.0", 9465));
        assertThat(config.api().settings()).isEqualTo(new ApiSettings("0.0.0.0", 9468,
                Optional.of(new ApiSettings.Tls(Path.of("/etc/api.crt"), Path.of("/etc/api.key")))));
        assertThat(config.api().tokens())
                .extracting(token -> token.name() + " " + token.access() + " " + token.secret().source())
                .containsExactly("ann OPERATE file /etc/ann.token", "eye READ the environment, by token");
    }

    @Test
    void aProxyNeedsGroupsAndEitherASecretOrKeysOverTls() {
        String jwt = "api: {proxy: {groups: {read: [sre, dev], act: [sre]}, jwt: {issuer: i, audience: a, %s}}}\n";
        String arn = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:loadbalancer/app/ops/1";

        assertThat(parse(SMALLEST + jwt.formatted("loadBalancer: '" + arn + "'")).api().settings().proxy())
                .contains(new ProxySettings(new ProxySettings.Jwt("x-amzn-oidc-data",
                        URI.create("https://public-keys.auth.elb.eu-west-1.amazonaws.com"), arn, "i", "a", "email",
                        "groups"), Map.of("sre", Permission.ACT, "dev", Permission.READ)));
        assertThatThrownBy(() -> parse(SMALLEST + jwt.formatted("keys: 'http://login.example.com/keys'")))
                .hasMessageContaining("api.proxy.jwt.keys: must be an https:// address");
        assertThatThrownBy(() -> parse(SMALLEST + "api: {proxy: {groups: {act: [sre]}}}\n"))
                .hasMessageContaining("api.proxy.secret: or jwt must be set");
        assertThatThrownBy(() -> parse(SMALLEST + "api: {proxy: {secret: {file: /etc/secret}}}\n"))
                .hasMessageContaining("api.proxy.groups: must name a group");
    }

    @Test
    void resultsMustNotGetStaleBetweenProbes() {
        assertThatThrownBy(() -> parse(SMALLEST.replace("seeds:", """
                probe: {interval: 2m}
                    health: {staleAfter: 60s}
                    seeds:""".strip()))).isInstanceOf(ConfigException.class)
                .hasMessageContaining("clusters[0].health.staleAfter: must be longer than probe.interval (2m), was 1m");
    }

    @Test
    void theHealthEndpointCanBeDisabled() {
        assertThat(parse(SMALLEST + "agent: {health: {enabled: false}}\n").agent().servesHealth()).isFalse();
    }

    @Test
    void aWrongReferenceIsAnError() {
        assertThatThrownBy(() -> parse(SMALLEST + "agent: {references: [\"http://ok\", \"tcp://host\"]}\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("evenkeel.yaml:7:21: agent.references: ",
                        "must list http://host, https://host or tcp://host:port addresses, was 'tcp://host'");
    }

    @Test
    void everyErrorNamesFileLineKeyAndRule() {
        assertThatThrownBy(() -> parse(
                SMALLEST + """
                            probe: {interval: soon}
                            canary: x
                        services:
                          - {name: search, primary: primary, standby: nowhere, checkData: false, dns: {strategy: health-check, healthCheckId: h, checkRecords: false}}
                        decision: {maxAttempts: 0}
                        actions: {lease: 20s}
                        """))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(
                        "evenkeel.yaml:7:23: clusters[0].probe.interval: must be a duration from 100ms to 1h",
                        "was 'soon'", "evenkeel.yaml:8:13: clusters[0].canary: is not a key here. Allowed: id, ",
                        "evenkeel.yaml:10:",
                        "services[0].standby: must be the id of a cluster in this file (primary), was 'nowhere'",
                        "evenkeel.yaml:11:25: decision.maxAttempts: must be a whole number from 1 to 100, was '0'",
                        "evenkeel.yaml:12:", "actions.callTimeout: must be at most a third of lease (20s)");
    }

    @Test
    void aMissingEnvironmentVariableIsAnErrorAndASecretIsNeverShown() {
        assertThatThrownBy(() -> parse(SMALLEST + "    apiKey: ${NOT_SET}\n"))
                .hasMessageContaining("clusters[0].apiKey: environment variable NOT_SET is not set");
        assertThatThrownBy(() -> parse(SMALLEST + "    probe: {interval: \"${API_KEY}\"}\n"))
                .hasMessageContaining("clusters[0].probe.interval")
                .hasMessageNotContaining("'key'");
    }

    @Test
    void invalidYamlIsReportedWithItsPosition() {
        assertThatThrownBy(() -> parse("kafka: [")).hasMessageContaining("evenkeel.yaml:1:9: is not valid YAML");
        assertThatThrownBy(() -> parse("")).hasMessageContaining("is empty");
        assertThatThrownBy(() -> parse("just text")).hasMessageContaining("must be a mapping");
    }

    @Test
    void aDuplicateKeyIsAnError() {
        assertThatThrownBy(() -> parse(SMALLEST + "vantages: [{name: vb, zone: z1}]\n"))
                .hasMessageContaining("vantages: is set twice");
    }

    @Test
    void aMissingFileSaysWhatToDo() {
        assertThatThrownBy(() -> ConfigFile.read(Path.of("no-such-file.yaml"))).isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("no-such-file.yaml: there is no such file", "--config");
    }

    @Test
    void theRevisionDependsOnThePolicyAlone() {
        String revision = parse(SMALLEST).policies().revision();
        assertThat(revision).matches("[0-9a-f]{12}");
        assertThat(parse(SMALLEST + "# changed\ndiscoveryInterval: 3s\n").policies().revision()).isEqualTo(revision);
        assertThat(parse(SMALLEST + "decision: {armed: true}\n").policies().revision()).isNotEqualTo(revision);
    }

    @Test
    void aPolicyThatWouldReplaceALivingNodeIsAnError() {
        assertThatThrownBy(() -> parse(SMALLEST + """
                    health:
                      contradictionAfter: 301s
                """)).hasMessageContainingAll(
                "evenkeel.yaml:8:27: clusters[0].health.contradictionAfter: must not be longer than decision.replaceAfter");
    }

    @Test
    void aShortReplaceAfterShortensTheTimesThatMustBeShorter() {
        var policy = parse(SMALLEST + "decision: {replaceAfter: 8s}\n").policies();
        var node = policy.of(new ClusterId("primary")).node();
        assertThat(node.contradictionAfter()).isEqualTo(Duration.ofSeconds(6));
        assertThat(node.overrideFlappingAfter()).isEqualTo(Duration.ofSeconds(8));
    }

    @Test
    void aClusterTakesUserAndPassword() {
        var auth = parse(SMALLEST + "    user: elastic\n    password: ${API_KEY}\n").clusters().getFirst().auth();
        assertThat(((ClusterCredentials) auth).authorization()).isEqualTo("Basic ZWxhc3RpYzprZXk=");
        assertThatThrownBy(() -> parse(SMALLEST + "    user: elastic\n"))
                .hasMessageContaining("both user and password");
    }

    /** Probes refuse a scheme in upper case. */
    @Test
    void theSchemeOfAUrlMayBeInUpperCase() {
        var cluster = parse(SMALLEST.replace("http://es-1", "HTTP://es-1")).clusters().getFirst();
        assertThat(cluster.seeds().getFirst().toString()).startsWith("http://es-1");
    }

    /** A URL with credentials would show up in logs, topics and alerts. */
    @Test
    void aUrlWithCredentialsIsRefusedAndNotPrinted() {
        for (String auth : List.of("elastic:s3cret", "elastic:s3/cr?et", "s3cret")) {
            assertThatThrownBy(() -> parse(SMALLEST.replace("http://es-1", "https://" + auth + "@es-1")))
                    .isInstanceOf(ConfigException.class)
                    .hasMessageContaining("without user and password")
                    .hasMessageNotContainingAny("s3", "et@");
        }
    }

    @Test
    void aSettingThatTheRegistryClientDoesNotKnowIsRefused() {
        String registry = "schemaRegistry: {url: 'http://registry:8081', properties: {%s: x}}\n";
        var url = "schemaRegistry:";
        assertThat(SMALLEST).contains(url);
        assertThatThrownBy(() -> parse(SMALLEST.replaceFirst("schemaRegistry:[^\n]*\n(  [^\n]*\n)*",
                registry.formatted("schema.registry.ssl.trust"))))
                .hasMessageContaining("schema.registry.ssl.trust: is not a setting of the registry");
        parse(SMALLEST.replaceFirst("schemaRegistry:[^\n]*\n(  [^\n]*\n)*",
                registry.formatted("schema.registry.ssl.truststore.location")));
    }

    @Test
    void eachExternalIndexHasItsOwnTimeFieldAndLag() {
        String file = SMALLEST + """
                  - {id: standby, seeds: ["http://es-2:9200"]}
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: h, hostedZoneId: Z1, recordName: es.example.com}
                    indices:
                      - {name: orders, syncedBy: external, timeField: at, maxLag: 30s}
                      - {name: logs-*, syncedBy: external, timeField: "@timestamp"}
                """;
        assertThat(parse(file).policies().decision().services().getFirst().direct())
                .isEqualTo(DirectIndices.of(new DirectIndex("orders", "at", Duration.ofSeconds(30)),
                        new DirectIndex("logs-*", "@timestamp", Duration.ofMinutes(2))));
        assertThatThrownBy(() -> parse(file.replace("orders", "_all")))
                .hasMessageContaining("services[0].indices[0].name: must be a name or a pattern");
    }

    @Test
    void aShareThatMovesTrafficMustAlsoPage() {
        assertThatThrownBy(() -> parse(EVERYTHING.replace("failOverAtPercent: 50", "failOverAtPercent: 20")))
                .hasMessageContaining("maxBadPercent: must be less than failOverAtPercent (20)");
    }
}
