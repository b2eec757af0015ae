package io.evenkeel.server.doctor;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/**
 * Opens the Kafka clients of the checks. None of their calls gives up before {@link Doctor} does.
 *
 * @param timeout of each call
 */
record KafkaAccess(EvenkeelConfig config, Duration timeout) {

    /** What other commands allow. Kafka refuses less than the timeout of a request. */
    private static final Duration SHORTEST = Duration.ofSeconds(15);

    KafkaAccess {
        timeout = Collections.max(List.of(timeout, SHORTEST));
    }

    Admin openAdmin() {
        return Admin.create(settings().admin("evenkeel-doctor"));
    }

    AdminSession openSession() {
        return AdminSessions.open(config, settings(), timeout);
    }

    WriterClients openWriter(WriterSettings usual) {
        return new WriterClients(new WriterSettings(withTimeout(usual.kafka()), usual.topics(), usual.indices(),
                usual.clusters(), usual.checkpointInterval()));
    }

    private KafkaSettings settings() {
        return withTimeout(new KafkaSettings(config.kafka().clientSettings()));
    }

    private KafkaSettings withTimeout(KafkaSettings usual) {
        String millis = Long.toString(Math.min(timeout.toMillis(), Integer.MAX_VALUE));
        return usual.withDefaults(
                Map.of("admin.default.api.timeout.ms", millis, "consumer.default.api.timeout.ms", millis));
    }
}
