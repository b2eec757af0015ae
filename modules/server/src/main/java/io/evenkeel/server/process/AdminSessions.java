package io.evenkeel.server.process;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetConfig;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.signing.Admission;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** Opens the {@link AdminSession} for a configuration file. */
public final class AdminSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private AdminSessions() {}

    public static AdminSession open(EvenkeelConfig config) {
        return open(config, TIMEOUT);
    }

    /** @param timeout how long a read waits for Kafka */
    public static AdminSession open(EvenkeelConfig config, Duration timeout) {
        return open(config, new KafkaSettings(config.kafka().clientSettings()), timeout);
    }

    /** @param kafka is used instead of the settings in the configuration */
    public static AdminSession open(EvenkeelConfig config, KafkaSettings kafka, Duration timeout) {
        config.requireKafka();
        return new AdminSession(fleet(config), kafka, config.registry().settings(), config.policies(),
                () -> admission(config), timeout);
    }

    /** An explanation helps a person who may not read the keys too. */
    private static Admission admission(EvenkeelConfig config) {
        try {
            return config.admission();
        } catch (ConfigException unreadable) {
            LoggerFactory.getLogger(AdminSessions.class)
                    .atWarn()
                    .addKeyValue("error", unreadable.getMessage())
                    .log("signatures are not checked, so the answer may count forged probe results");
            return Admission.OPEN;
        }
    }

    public static FleetConfig fleet(EvenkeelConfig config) {
        return new FleetConfig(new Topics(config.kafka().topicPrefix()), config.clusterIds(),
                config.services().stream().map(EvenkeelConfig.Service::id).toList(), config.alerts().policy());
    }
}
