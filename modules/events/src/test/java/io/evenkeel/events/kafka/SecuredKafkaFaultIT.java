package io.evenkeel.events.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.AclCheck;
import io.evenkeel.events.acl.AclGrant;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.process.LabProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of a broker with TLS, credentials and ACLs that somebody changes while they run. */
@Tag("long")
@Tag("modules")
final class SecuredKafkaFaultIT {

    private static final Duration SOON = Duration.ofSeconds(40);
    private static final Serializer<Object> TEXT = (_, value) -> value.toString().getBytes(UTF_8);

    @TempDir
    static Path directory;

    private static LabProcesses processes;
    private static SecuredKafka kafka;

    @BeforeAll
    static void start() {
        processes = LabProcesses.over(directory.resolve("kafka"));
        kafka = new SecuredKafka(processes, 1);
    }

    @AfterAll
    static void stop() {
        kafka.close();
        processes.close();
    }

    private static void createTopics(KafkaSettings settings, Topics topics) throws InterruptedException {
        try (var admin = Admin.create(settings.admin("test"))) {
            TopicBootstrap.ensure(admin, topics.all(), (short) 1);
        }
    }

    private static List<AclGrant> missing(KafkaSettings settings, Role role, Topics topics)
            throws InterruptedException {
        try (var admin = Admin.create(settings.admin("test"))) {
            return new AclCheck(admin, topics.all().stream().map(TopicSpec::name).toList(),
                    List.of(topics.prefix() + "actions", topics.prefix() + "agents.a",
                            topics.prefix() + "writes.search.products.a"))
                    .missing(grants(role, topics));
        }
    }

    private static List<AclGrant> grants(Role role, Topics topics) {
        return role == Role.AGENT ? RequiredAcls.ofAgent("a", topics) : RequiredAcls.of(role, topics);
    }

    @Test
    void theListedAclsSufficeAndEachMissingOneIsNamed() throws Exception {
        var topics = new Topics("acls.");
        for (var role : List.of(Role.RUN, Role.AGENT, Role.SERVE, Role.OPERATOR)) {
            String user = "acls-" + role;
            kafka.users()
                    .addUser(user, "secret",
                            grants(role, topics).stream().flatMap(grant -> grant.acls(user).stream()).toList());
            var settings = new KafkaSettings(kafka.as(user, "secret"));
            if (role == Role.RUN) {
                createTopics(settings, topics);
            }
            assertThat(missing(settings, role, topics)).as("missing for " + role).isEmpty();
            for (var grant : grants(role, topics)) {
                for (var operation : grant.operations()) {
                    var taken = new AclGrant(grant.resource(), grant.names(), grant.prefixed(), Set.of(operation));
                    kafka.users().revoke(taken.acls(user));
                    // Create counts only for a topic that does not exist, and a group that nobody has joined can't be
                    // checked.
                    if (operation != AclOperation.CREATE && !grant.names().contains("acls.decision")) {
                        await().atMost(SOON)
                                .untilAsserted(() -> assertThat(missing(settings, role, topics))
                                        .as(role + " without " + taken)
                                        .anySatisfy(found -> assertThat(found.operations()).contains(operation)));
                    }
                    kafka.users().grant(taken.acls(user));
                }
            }
        }
    }

    /** Without Read it cannot replay the signed records of others, and in no other group can it take their work. */
    @Test
    void anAgentWritesOnlyItsThreeTopicsReadsOnlyTargetsAndJoinsOnlyItsOwnGroup() throws Exception {
        var topics = new Topics("least.");
        createTopics(new KafkaSettings(Map.of("bootstrap.servers", kafka.bootstrapServers())), topics);
        kafka.users()
                .addUser("least", "secret",
                        RequiredAcls.ofAgent("a", topics)
                                .stream()
                                .flatMap(grant -> grant.acls("least").stream())
                                .toList());
        var settings = new KafkaSettings(kafka.as("least", "secret"));
        await().atMost(SOON).untilAsserted(() -> assertThat(missing(settings, Role.AGENT, topics)).isEmpty());

        assertThat(writable(settings, topics.all())).containsExactlyInAnyOrderElementsOf(topics.writtenByAgents());
        try (var admin = Admin.create(settings.admin("test"))) {
            var check = new AclCheck(admin, topics.all().stream().map(TopicSpec::name).toList(),
                    List.of(topics.agentGroup("b"), topics.agentGroup("ab"), "least.health"));
            for (var topic : topics.all()) {
                var read = new AclGrant(ResourceType.TOPIC, List.of(topic.name()), false, Set.of(AclOperation.READ));
                assertThat(check.missing(List.of(read)).isEmpty()).as("reads %s", topic)
                        .isEqualTo(topic.equals(topics.targets()));
            }
            for (String group : check.groups()) {
                assertThat(check.missing(
                        List.of(new AclGrant(ResourceType.GROUP, List.of(group), false, Set.of(AclOperation.READ)))))
                        .as(group)
                        .isNotEmpty();
            }
            assertThat(check.missing(List.of(RequiredAcls.of(Role.RUN, topics).getLast()))).as("transactions")
                    .isNotEmpty();
        }
    }

    private static List<TopicSpec<?>> writable(KafkaSettings settings, List<TopicSpec<?>> topics) {
        return topics.stream().filter(topic -> mayWrite(settings, topic)).toList();
    }

    private static boolean mayWrite(KafkaSettings settings, TopicSpec<?> topic) {
        try (var publisher = new EventPublisher(settings, "test", TEXT)) {
            return publisher.send(topic.carrying(String.class), "k", 0, "text").handle((_, failure) -> {
                // A user who may write nothing gets no producer id. If that answer comes first, Kafka wraps it.
                assertThat(failure).as(topic.name())
                        .matches(it -> it == null || it instanceof AuthorizationException
                                || it.getCause() instanceof AuthorizationException);
                return failure == null;
            }).toCompletableFuture().join();
        }
    }

    @Test
    void eachRoleWritesOnlyItsOwnTopics() throws Exception {
        var topics = new Topics("chosen.");
        var queue = topics.writes(new ServiceId("search"), "products", 1, Duration.ofDays(1));
        var all = Stream.concat(topics.all().stream(), Stream.of(topics.writeCheckpoints(), queue)).toList();
        try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
            TopicBootstrap.ensure(admin, all, (short) 1);
        }
        for (var role : Role.values()) {
            String user = "chosen-" + role;
            kafka.users().addUser(user, "secret", RequiredAcls.acls(user, role, topics));
            var settings = new KafkaSettings(kafka.as(user, "secret"));
            List<TopicSpec<?>> own = switch (role) {
                case RUN -> all;
                case AGENT -> List.of(topics.probeResults(), topics.clusterFacts(), topics.dataComparisons());
                case SERVE -> List.of(topics.overrides(), topics.operatorCommands());
                case WRITER -> List.of(topics.writeCheckpoints(), topics.deadLetters(), topics.problems());
                case PRODUCER -> List.of(queue);
                case OPERATOR -> List.of(topics.overrides(), topics.operatorCommands(), topics.policies(),
                        topics.targets(), topics.writeCheckpoints(), topics.drills());
                case READER -> List.of();
            };
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(writable(settings, all)).as(user)
                            .containsExactlyInAnyOrderElementsOf(own));
        }
    }

    @Test
    void aNewPasswordAndANewCertificateNeedNoRestart() throws Exception {
        var topics = new Topics("renewed.");
        kafka.users().addUser("renewed", "old", RequiredAcls.acls("renewed", Role.RUN, topics));
        var password = Files.writeString(directory.resolve("password"), "old");
        var trusted = Files.copy(kafka.listener().certificate(), directory.resolve("trusted.pem"));
        var own = new HashMap<>(kafka.as("renewed", "${file:" + password + "}"));
        own.put("ssl.truststore.location", trusted.toString());
        var settings = new KafkaSettings(own);
        createTopics(settings, topics);
        var read = ConcurrentHashMap.<Object>newKeySet();
        try (var publisher = new EventPublisher(settings, "test", TEXT);
                var _ = TopicReader
                        .fromBeginning(settings, "test",
                                (topic, data) -> new StringDeserializer().deserialize(topic, data))
                        .follow(topics.alerts().carrying(String.class),
                                entry -> read.add(String.valueOf(entry.value())))
                        .start()) {
            awaitDelivery(publisher, topics.alerts(), read, "first");

            kafka.users().setPassword("renewed", "new");
            kafka.restart();
            assertThat(publisher.send(topics.alerts().carrying(String.class), "k", 0, "refused").toCompletableFuture())
                    .failsWithin(SOON);
            Files.writeString(password, "new");
            awaitDelivery(publisher, topics.alerts(), read, "after the password");

            kafka.listener().renewCertificate();
            kafka.restart();
            assertThat(
                    publisher.send(topics.alerts().carrying(String.class), "k", 0, "not trusted").toCompletableFuture())
                    .failsWithin(SOON);
            Files.copy(kafka.listener().certificate(), trusted, StandardCopyOption.REPLACE_EXISTING);
            awaitDelivery(publisher, topics.alerts(), read, "after the certificate");
        }
    }

    /** The consumer must validate its offset with the new leader, which holds a fetch of other partitions. */
    @Test
    void aReaderFollowsAPartitionToAnotherBrokerAlthoughSessionsExpireSoon() throws Exception {
        var topics = new Topics("moved.");
        var topic = topics.targets();
        var read = ConcurrentHashMap.<Object>newKeySet();
        try (var own = LabProcesses.over(directory.resolve("two"));
                var two = new SecuredKafka(own, 2);
                var admin = Admin.create(Map.of("bootstrap.servers", two.bootstrapServers()))) {
            two.users().addUser("moved", "secret", RequiredAcls.acls("moved", Role.RUN, topics));
            TopicBootstrap.ensure(admin, List.of(topic), (short) 1);
            var settings = new KafkaSettings(two.as("moved", "secret"));
            try (var publisher = new EventPublisher(settings, "test", TEXT);
                    var _ = TopicReader.fromBeginning(settings, "test", (_, data) -> new String(data, UTF_8))
                            .follow(topic.carrying(String.class), entry -> read.add(String.valueOf(entry.value())))
                            .start()) {
                awaitDelivery(publisher, topic, read, "before");
                for (int broker : List.of(1, 2)) {
                    admin.alterPartitionReassignments(Map.of(new TopicPartition(topic.name(), 0),
                            Optional.of(new NewPartitionReassignment(List.of(broker))))).all().get();
                    await().atMost(SOON)
                            .until(() -> admin.listPartitionReassignments().reassignments().get().isEmpty());
                    awaitDelivery(publisher, topic, read, "on broker " + broker);
                }
            }
        }
    }

    private static void awaitDelivery(EventPublisher publisher, TopicSpec<?> topic, Set<Object> read, String text) {
        await().atMost(SOON).untilAsserted(() -> {
            assertThat(publisher.send(topic.carrying(String.class), "k", 0, text).toCompletableFuture())
                    .succeedsWithin(Duration.ofSeconds(5));
            assertThat(read).contains(text);
        });
    }

    @Test
    void aStartWaitsForAuthenticationAndNamesIt() throws Exception {
        var topics = new Topics("late.");
        var settings = new KafkaSettings(kafka.as("late", "secret"));
        var reasons = new CopyOnWriteArrayList<String>();
        var started = CompletableFuture.runAsync(() -> {
            try (var admin = Admin.create(settings.admin("test"))) {
                TopicBootstrap.ensure(admin, topics.all(), (short) 1, TopicBootstrap.NO_LIMIT, reasons::add);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        await().atMost(SOON)
                .until(() -> reasons.stream().anyMatch(line -> line.contains("Kafka rejects the credentials")));
        kafka.users().setPassword("late", "secret");
        await().atMost(SOON).until(() -> reasons.stream().anyMatch(line -> line.contains("evenkeel kafka acls")));
        kafka.users().addUser("late", "secret", RequiredAcls.acls("late", Role.RUN, topics));
        assertThat(started).succeedsWithin(SOON);
    }
}
