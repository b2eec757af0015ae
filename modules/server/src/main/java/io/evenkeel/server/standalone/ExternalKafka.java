package io.evenkeel.server.standalone;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.Schemas;
import io.evenkeel.server.run.StartWatch;
import io.evenkeel.topology.run.Changelogs;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;

/**
 * The Kafka cluster and the schema registry that the configuration names. Other programs use them too, so a start
 * neither fences producers nor removes consumers from their groups.
 */
record ExternalKafka(EvenkeelConfig config, GenerationFile generationFile) implements StandaloneKafka {

    /** Waits for the topics and the schemas without a time limit. The start pages if that takes too long. */
    static ExternalKafka await(EvenkeelConfig config, DataDirectory directory, StartWatch start)
            throws InterruptedException {
        var readiness = new ProcessReadiness();
        start.awaitOwnParts(readiness::findStartWait);
        var topics = new Topics(config.kafka().topicPrefix());
        var kafka = new KafkaSettings(config.kafka().clientSettings());
        try (var admin = Admin.create(kafka.admin("evenkeel-standalone"));
                var serdes = new EventSerdes(config.registry().settings())) {
            TopicBootstrap.ensure(admin, Changelogs.withTopics(topics), (short) config.kafka().replicationFactor(),
                    TopicBootstrap.NO_LIMIT, line -> readiness.set("topics", line));
            readiness.clear("topics");
            Schemas.await(config, serdes, topics, topics.all(), readiness);
            var described =
                    KafkaFailures.await(admin.describeTopics(List.of(topics.overrides().name())).allTopicNames());
            return new ExternalKafka(config, directory.generationFile(described.values().iterator().next().topicId()));
        }
    }

    @Override
    public String storage() {
        return "Kafka topics";
    }

    @Override
    public boolean isNew(AdminSession session) {
        return !session.fleet().hasPolicy();
    }

    @Override
    public void markInitialized() {
        // The topics count as initialized once the pipeline has published its policy.
    }

    @Override
    public void publishAccess() {
        // Commands find Kafka in the configuration.
    }

    @Override
    public void close() {
        // Nothing was started.
    }
}
