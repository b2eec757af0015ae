package io.evenkeel.server.process;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetConfig;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.server.config.EvenkeelConfig;
import java.time.Duration;

/** Opens the {@link AdminSession} for a configuration file. */
public final class AdminSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private AdminSessions() {}

    public static AdminSession open(EvenkeelConfig config) {
        return open(config, TIMEOUT);
    }

    /** @param timeout how long a read waits for Kafka */
    public static AdminSession open(EvenkeelConfig config, Duration timeout) {
        return new AdminSession(fleet(config), new KafkaSettings(config.kafka().clientSettings()),
                config.registry().settings(), config.policies(), timeout);
    }

    public static FleetConfig fleet(EvenkeelConfig config) {
        return new FleetConfig(new Topics(config.kafka().topicPrefix()), config.clusterIds(),
                config.services().stream().map(EvenkeelConfig.Service::id).toList(), config.alerts().policy());
    }
}
