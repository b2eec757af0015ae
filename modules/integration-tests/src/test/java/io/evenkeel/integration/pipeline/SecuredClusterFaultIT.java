package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeTransition;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.AclGrant;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.testkit.aws.AutoScalingGroupSpec;
import io.evenkeel.testkit.aws.AutoScalingInstance;
import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.kafka.SecuredListener;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.receiver.LabReceiver;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code run} and an agent on three brokers whose certificates, credentials and ACLs change. Each time a node dies
 * meanwhile: it is replaced, or people learn why not.
 */
@Tag("long")
@Tag("secured")
final class SecuredClusterFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    /** Three heartbeats. */
    private static final Duration SILENCE = Duration.ofSeconds(15);
    private static final Duration REFUSED = Duration.ofMinutes(1);
    private static final Topics TOPICS = new Topics("acme.");
    private static final String GROUP = "data";
    private static final Map<Role, Integer> PORTS = new EnumMap<>(
            Map.of(Role.RUN, FreePorts.find(), Role.AGENT, FreePorts.find(), Role.SERVE, FreePorts.find()));

    @TempDir
    private static Path directory;

    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();

    private static SecuredKafka kafka;
    private static InstanceNodes nodes;
    private static PipelineBench bench;
    private static LabReceiver people;
    private static Path trusted;
    private static List<ChildProcess> evenkeel = List.of();
    private static RecordedEvents<Object> transitions;

    /** The logs are deleted at the end, and a timeout alone does not show which process is stuck. */
    @RegisterExtension
    static final AfterEachCallback LOGS_OF_A_FAILURE = test -> {
        if (test.getExecutionException().isPresent()) {
            for (var process : evenkeel) {
                var lines = Files.readAllLines(process.log());
                lines.stream()
                        .skip(Math.max(0, lines.size() - 500))
                        .forEach(line -> System.out.println(process.name() + " " + line));
            }
        }
    };

    @RegisterExtension
    static final AfterAllCallback LOGS_OF_A_FAILED_START = LOGS_OF_A_FAILURE::afterEach;

    @BeforeAll
    static void start() throws Exception {
        kafka = started(new SecuredKafka(started(LabProcesses.over(directory.resolve("kafka"))), 3));
        nodes = started(new InstanceNodes());
        people = started(new LabReceiver());
        bench = started(PipelineBench.withoutBroker(directory.resolve("bench"), List.of(), nodes));
        bench.aws().defineGroup(new AutoScalingGroupSpec(GROUP, 3, 3, 3, List.of("a"), Duration.ZERO, Map.of())).join();
        trusted = Files.copy(kafka.listener().certificate(), directory.resolve("trusted.pem"));
        evenkeel = List.of(bench.evenkeel("run", List.of("run", "--config", configuration(Role.RUN))),
                bench.evenkeel("agent", List.of("agent", "--vantage", "a", "--config", configuration(Role.AGENT))),
                bench.evenkeel("serve", List.of("serve", "--config", configuration(Role.SERVE))));
        for (var role : PORTS.keySet()) {
            awaitReady(role, "503", "Kafka rejects the credentials");
        }
        for (var role : PORTS.keySet()) {
            kafka.users()
                    .addUser(user(role), "secret",
                            grants(role).stream().flatMap(grant -> grant.acls(user(role)).stream()).toList());
        }
        awaitAllReady();
        PipelineBench.arm(directory.resolve(user(Role.RUN) + ".yaml").toString());
        transitions =
                started(new RecordedEvents<>(new KafkaSettings(Map.of("bootstrap.servers", kafka.bootstrapServers())),
                        TOPICS.nodeTransitions(), bench.serdes().deserializer()));
        awaitAllUp();
    }

    private static <T extends AutoCloseable> T started(T part) {
        STARTED.push(part);
        return part;
    }

    @AfterAll
    static void stop() throws Exception {
        for (var part : STARTED) {
            part.close();
        }
    }

    private static List<AclGrant> grants(Role role) {
        return role == Role.AGENT ? RequiredAcls.ofAgent("a", TOPICS) : RequiredAcls.of(role, TOPICS);
    }

    private static String user(Role role) {
        return role.name().toLowerCase(Locale.ROOT);
    }

    private static String configuration(Role role) throws IOException {
        var chat = Files.writeString(directory.resolve("chat.url"), people.chatUrl().toString());
        var token = Files.writeString(directory.resolve("token"), "a token of 20 letters");
        var deadMan = Files.writeString(directory.resolve("deadman.url"), people.deadManUrl().toString());
        return Files
                .writeString(directory.resolve(user(role) + ".yaml"),
                        """
                                kafka:
                                  bootstrapServers: "%s"
                                  topicPrefix: acme.
                                  stateDirectory: %s
                                  signingKey: {file: %s}
                                  properties: {%s}
                                schemaRegistry: {url: "%s", autoRegister: true}
                                vantages: [{name: a, zone: a, signingKey: {file: %s}}]
                                clusters:
                                  - id: search
                                    seeds: ["%s"]
                                    autoScalingGroups: [%s]
                                    canaryIndex: canary
                                    probe: {interval: 2s, timeout: 1s}
                                    health: {failureThreshold: 1, successThreshold: 1, minimumHealthy: 0s, startupGrace: 5s, flapping: {high: 1000, low: 999}}
                                decision:
                                  armed: true
                                  replaceAfter: 1s
                                  replaceCoolDown: 0s
                                  limits: {perHour: 100}
                                  circuitBreaker: {incidents: 100}
                                  facts: {use: "off"}
                                actions: {home: %s}
                                alerts:
                                  channels:
                                    chat: {type: slack, url: {file: %s}}
                                    deadman: {type: heartbeat, url: {file: %s}}
                                  route: {channels: [chat], groupWait: 1s, groupInterval: 1s}
                                  heartbeat: {channels: [deadman], every: 5s}
                                discoveryInterval: 1s
                                agent: {metrics: {port: %d}}
                                metrics: {port: %d}
                                api: {port: %d, tokens: [{name: ann, token: {file: %s}}]}
                                """
                                .formatted(kafka.listener().bootstrapServers(), directory.resolve("state"), key("run"),
                                        SecuredListener.properties(
                                                kafka.listener().clientSettings(user(role), "secret", trusted)),
                                        bench.registryUrl(), key("a"), nodes.seed(), GROUP, directory, chat, deadMan,
                                        PORTS.get(Role.AGENT), PORTS.get(Role.RUN), PORTS.get(Role.SERVE), token))
                .toString();
    }

    private static Path key(String owner) throws IOException {
        return Files.writeString(directory.resolve(owner + ".key"), owner.repeat(32));
    }

    /** What {@code /ready} answers: status and reasons. */
    private static String ready(Role role) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var answer = http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORTS.get(role) + "/ready")).build(),
                    HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }

    private static void awaitReady(Role role, String... words) {
        await().atMost(LIMIT).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            assertThat(evenkeel).allMatch(ChildProcess::isAlive);
            return Stream.of(words).allMatch(ready(role)::contains);
        });
    }

    private static void awaitAllReady() {
        PORTS.keySet().forEach(role -> awaitReady(role, "200"));
    }

    private static List<String> instances() {
        return bench.aws()
                .instances(GROUP)
                .stream()
                .filter(each -> each.lifecycle() == AutoScalingInstance.Lifecycle.IN_SERVICE)
                .map(AutoScalingInstance::id)
                .toList();
    }

    private static boolean isUp(String node) {
        return transitions.seen()
                .stream()
                .map(seen -> (NodeTransition) seen.event())
                .filter(transition -> transition.node().name().equals(node))
                .reduce((_, last) -> last)
                .filter(last -> last.to() == NodeState.UP)
                .isPresent();
    }

    private static void awaitAllUp() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(instances()).hasSize(3).allMatch(SecuredClusterFaultIT::isUp));
    }

    private static String aNodeDies() {
        var victim = instances().getFirst();
        nodes.terminate(victim);
        return victim;
    }

    private static void awaitReplaced(String victim) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(instances()).doesNotContain(victim));
        awaitAllUp();
    }

    @Test
    void aRollingRestartWithANewCaGoesUnnoticed() throws Exception {
        kafka.listener().renewCertificate();
        Files.writeString(trusted, Files.readString(kafka.listener().certificate()), StandardOpenOption.APPEND);
        String victim = aNodeDies();
        kafka.restart();
        awaitReplaced(victim);
        awaitAllReady();
    }

    @Test
    void aMinuteOfRejectedCredentialsEndsNothing() throws Exception {
        for (var role : PORTS.keySet()) {
            kafka.users().setPassword(user(role), "another");
        }
        awaitReady(Role.RUN, "503", "Kafka rejects the credentials");
        String victim = aNodeDies();
        long heartbeats = people.heartbeats();
        await().during(REFUSED)
                .atMost(REFUSED.plus(LIMIT))
                .untilAsserted(() -> assertThat(ready(Role.AGENT)).contains("Kafka rejects the credentials"));
        assertThat(people.heartbeats()).isLessThanOrEqualTo(heartbeats + 1);
        for (var role : PORTS.keySet()) {
            kafka.users().setPassword(user(role), "secret");
        }
        awaitReplaced(victim);
        awaitAllReady();
    }

    static Stream<Arguments> grants() {
        return PORTS.keySet()
                .stream()
                .flatMap(role -> grants(role).stream()
                        .flatMap(grant -> grant.operations()
                                .stream()
                                // It counts only while a topic is missing.
                                .filter(operation -> operation != AclOperation.CREATE)
                                .filter(operation -> isUsedWhileIdle(role, operation))
                                .map(operation -> Arguments.of(role, new AclGrant(grant.resource(), grant.names(),
                                        grant.prefixed(), Set.of(operation))))));
    }

    /** A running process checks its ACLs only after Kafka has refused it something. */
    private static boolean isUsedWhileIdle(Role role, AclOperation operation) {
        return role == Role.SERVE
                ? operation == AclOperation.READ
                : role != Role.AGENT || operation != AclOperation.DESCRIBE_CONFIGS;
    }

    @ParameterizedTest
    @MethodSource("grants")
    void aMissingAclIsNamedAndEndsNothing(Role role, AclGrant grant) throws Exception {
        int messages = people.chat().messages().size();
        kafka.users().revoke(grant.acls(user(role)));
        String victim = aNodeDies();
        try {
            awaitReady(role, "503");
            // In parts: without Write, the agent can't check its other ACLs on the topic, so /ready lists them too.
            awaitReady(role, grant.command("User:" + user(role)).split(" (?=--)"));
            String outcome = await().atMost(LIMIT).until(() -> outcome(victim, messages), text -> !text.isEmpty());
            System.out.println(role + " without " + grant.operations() + " on " + grant.names() + ": " + outcome);
        } finally {
            kafka.users().grant(grant.acls(user(role)));
        }
        awaitReplaced(victim);
        awaitAllReady();
    }

    /** Whether the node was replaced, and otherwise how people learn why not; empty if neither. */
    private static String outcome(String victim, int messages) throws InterruptedException {
        if (!instances().contains(victim)) {
            return "replaced";
        }
        var news = people.chat().messages();
        var alert = news.subList(messages, news.size()).stream().filter(text -> text.contains("blind")).findFirst();
        if (alert.isPresent()) {
            return alert.get();
        }
        long heartbeats = people.heartbeats();
        Thread.sleep(SILENCE);
        return people.heartbeats() == heartbeats ? "the dead-man's switch raises an alarm" : "";
    }
}
