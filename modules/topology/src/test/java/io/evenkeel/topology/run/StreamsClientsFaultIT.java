package io.evenkeel.topology.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.process.LabProcesses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Tag("modules")
final class StreamsClientsFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory;

    private final CompletableFuture<String> received = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    @Test
    void aCommitThatMeetsRejectedCredentialsFailsSoThatItsThreadMayBeReplaced() throws Exception {
        try (var processes = LabProcesses.over(directory.resolve("kafka"));
                var kafka = new SecuredKafka(processes, 1)) {
            fill(kafka);
            var streams = start(kafka);
            try {
                assertThat(received).succeedsWithin(LIMIT);
                kafka.users().setPassword("run", "second");
                kafka.restart();
                released.complete(true);

                assertThat(failure).succeedsWithin(LIMIT).matches(ThreadFailures::mayReplace);
            } finally {
                streams.close(Duration.ZERO);
            }
        }
    }

    private static void fill(SecuredKafka kafka) throws Exception {
        var everything = new AccessControlEntry("User:run", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        var grants = Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                .map(type -> new AclBinding(new ResourcePattern(type, "*", PatternType.LITERAL), everything));
        kafka.users().addUser("run", "first", grants.toList());
        var topics = List.of(new NewTopic("in", 1, (short) 1), new NewTopic("out", 1, (short) 1));
        kafka.users().admin().createTopics(topics).all().get();
        try (var producer = new KafkaProducer<>(Map.of("bootstrap.servers", kafka.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            // After the first record, the application knows where to send the second one.
            for (String value : List.of("passes", "waits")) {
                producer.send(new ProducerRecord<>("in", value)).get();
            }
        }
    }

    private KafkaStreams start(SecuredKafka kafka) {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String())).peek((_, value) -> {
            if (value.equals("waits")) {
                received.complete(value);
                released.join();
            }
        }).to("out", Produced.with(Serdes.String(), Serdes.String()));
        var settings = new Properties();
        settings.putAll(kafka.listener().clientSettings("run", "first"));
        settings.putAll(Map.of(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, kafka.listener().bootstrapServers(),
                StreamsConfig.APPLICATION_ID_CONFIG, "copy", StreamsConfig.STATE_DIR_CONFIG,
                directory.resolve("state").toString(), StreamsConfig.PROCESSING_GUARANTEE_CONFIG,
                StreamsConfig.EXACTLY_ONCE_V2));
        var streams =
                new KafkaStreams(builder.build(), settings, new StreamsClients(() -> false, new KafkaInputLogs()));
        streams.setUncaughtExceptionHandler(error -> {
            failure.complete(error);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return streams;
    }
}
