package io.evenkeel.server.standalone;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.EmbeddedServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker and the registry that run inside the process, and keep their state in its data directory. */
record EmbeddedKafka(EvenkeelConfig config, DataDirectory directory, EmbeddedServers servers)
        implements StandaloneKafka {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedKafka.class);

    static EmbeddedKafka start(EvenkeelConfig configured, DataDirectory directory) throws InterruptedException {
        var path = configured.embedded().orElseThrow().directory();
        LOG.atInfo().addKeyValue("directory", path).log("starting the embedded broker");
        try {
            directory.prepare(configured.kafka().stateDirectory());
            var servers = new EmbeddedServers(path, LocalTopics.BROKER_SETTINGS);
            var config = configured.with(servers.access());
            var kafka = new KafkaSettings(config.kafka().clientSettings());
            try (var admin = Admin.create(kafka.admin("evenkeel-standalone"))) {
                var topics = new LocalTopics(admin, new Topics());
                directory.requireComplete();
                topics.create();
                topics.dismissPreviousProcess();
                topics.abortHangingTransactions();
            }
            return new EmbeddedKafka(config, directory, servers);
        } catch (IOException | UncheckedIOException | KafkaException failed) {
            throw directory.explainFailedStart(failed);
        }
    }

    @Override
    public String storage() {
        return "data directory";
    }

    @Override
    public GenerationFile generationFile() {
        return directory.generationFile();
    }

    @Override
    public boolean isNew(AdminSession session) {
        return directory.isEmpty();
    }

    @Override
    public void markInitialized() throws IOException {
        directory.markInitialized();
    }

    @Override
    public void publishAccess() throws IOException {
        directory.publish(servers.access());
    }

    @Override
    public void close() {
        servers.close();
    }
}
