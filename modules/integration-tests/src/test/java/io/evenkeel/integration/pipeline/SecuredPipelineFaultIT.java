package io.evenkeel.integration.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.AclGrant;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.kafka.SecuredListener;
import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import io.evenkeel.testkit.process.LabProcesses;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code evenkeel run} on a broker whose credentials, certificates and ACLs change. */
@Tag("long")
@Tag("secured")
final class SecuredPipelineFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);

    @TempDir
    private Path directory;

    private final Topics topics = new Topics("acme.");
    private final int port = FreePorts.find();
    private LabProcesses processes;
    private SecuredKafka kafka;
    private PipelineBench bench;
    private Path password;
    private Path trusted;

    @BeforeEach
    void start() throws Exception {
        processes = LabProcesses.over(directory.resolve("kafka"));
        kafka = new SecuredKafka(processes, 1);
        bench = PipelineBench.withoutBroker(directory.resolve("bench"), List.of("only"));
        password = Files.writeString(directory.resolve("password"), "first");
        trusted = Files.copy(kafka.listener().certificate(), directory.resolve("trusted.pem"));
    }

    @AfterEach
    void stop() {
        bench.close();
        kafka.close();
        processes.close();
    }

    private String configuration() throws Exception {
        return Files.writeString(directory.resolve("evenkeel.yaml"),
                """
                        kafka:
                          bootstrapServers: %s
                          topicPrefix: acme.
                          replicationFactor: 1
                          stateDirectory: %s
                          properties: {%s}
                        schemaRegistry: {url: "%s", autoRegister: true}
                        vantages: [{name: a, zone: a}]
                        clusters: [{id: only, seeds: ["http://127.0.0.1:1"]}]
                        metrics: {port: %d}
                        """.formatted(kafka.listener().bootstrapServers(), directory.resolve("state"),
                        SecuredListener.properties(
                                kafka.listener().clientSettings("run", "${file:" + password + "}", trusted)),
                        bench.registryUrl(), port))
                .toString();
    }

    /** What {@code /ready} answers: status and reasons. */
    private String ready() throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            var answer = http.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/ready")).build(),
                    HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() + " " + answer.body();
        }
    }

    private void awaitReady(ChildProcess run, String... words) {
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertThat(ready()).contains(words));
        assertThat(run.isAlive()).isTrue();
    }

    @Test
    void runNamesWhatKafkaRefusesAndGoesOnWithoutARestart() throws Exception {
        var run = bench.evenkeel("run", List.of("run", "--config", configuration()));
        awaitReady(run, "503", "Kafka rejects the credentials");
        kafka.users().addUser("run", "first", RequiredAcls.acls("run", Role.RUN, topics));
        awaitReady(run, "200");

        var settings = new AclGrant(ResourceType.TOPIC, List.of("acme."), true, Set.of(AclOperation.DESCRIBE_CONFIGS));
        kafka.users().revoke(settings.acls("run"));
        awaitReady(run, "503", "--operation DescribeConfigs --topic acme.");
        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(PipelineBench.firingAlerts(configuration())).contains(AlertName.ACLS_MISSING));
        kafka.users().grant(settings.acls("run"));
        awaitReady(run, "200");

        var transactions = RequiredAcls.of(Role.RUN, topics).getLast();
        kafka.users().revoke(transactions.acls("run"));
        awaitReady(run, "503",
                "kafka-acls.sh --add --allow-principal User:run --operation Write --transactional-id acme.");
        kafka.users().grant(transactions.acls("run"));
        awaitReady(run, "200");

        kafka.users().setPassword("run", "second");
        kafka.restart();
        awaitReady(run, "503", "Kafka rejects the credentials");
        Files.writeString(password, "second");
        awaitReady(run, "200");

        kafka.listener().renewCertificate();
        kafka.restart();
        awaitReady(run, "503", "TLS handshake");
        // Many tools delete a file before they write the new one.
        Files.delete(trusted);
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(run.log()).content().contains("failed to create a Kafka client"));
        Files.copy(kafka.listener().certificate(), trusted);
        awaitReady(run, "200");

        var checks = PipelineBench.json(1, "doctor", "--config", configuration());
        assertThat(checks.required("vantages").findValuesAsText("fix"))
                .anyMatch(fix -> fix.contains("evenkeel agent --config FILE --vantage a"));
        for (String group : List.of("kafka", "pipeline", "schema registry")) {
            assertThat(checks.required(group).findValuesAsText("level")).as("%s", checks).doesNotContain("FAILED");
        }
    }
}
