package io.evenkeel.lab;

import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.testkit.kafka.KafkaBroker;
import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.process.LabException;
import io.evenkeel.testkit.process.LabProcesses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/** The Kafka of a lab: one broker, or three brokers with TLS and a user for each role. */
final class LabKafka implements AutoCloseable {

    private static final int SECURED_BROKERS = 3;
    private static final String PASSWORD = "lab-secret";
    /** With the short session of a test broker, a starved broker would fence itself. */
    private static final Map<String, String> LONG_SESSION =
            Map.of("broker.session.timeout.ms", "18000", "broker.heartbeat.interval.ms", "2000");

    private final LabPace pace;
    private final KafkaBroker broker;
    private final @Nullable SecuredKafka secured;

    /** Starts Kafka, and blocks until the brokers respond. */
    LabKafka(LabProcesses processes, boolean isSecured, LabPace pace) {
        this.pace = pace;
        broker = new KafkaBroker(processes, pace.isSlowHost() ? LONG_SESSION : Map.of());
        secured = isSecured ? new SecuredKafka(processes, SECURED_BROKERS) : null;
        if (secured == null) {
            broker.start();
        } else {
            addUsers(secured);
        }
    }

    private static void addUsers(SecuredKafka secured) {
        try {
            for (var role : List.of(Role.RUN, Role.AGENT, Role.WRITER, Role.SERVE, Role.OPERATOR)) {
                secured.users()
                        .addUser(EvenkeelProcesses.user(role), PASSWORD,
                                RequiredAcls.acls(EvenkeelProcesses.user(role), role, new Topics()));
            }
            // The agents of the lab share one user.
            for (var vantage : LabPlan.VANTAGES) {
                for (var grant : RequiredAcls.ofAgent(vantage.name(), new Topics())) {
                    secured.users().grant(grant.acls(EvenkeelProcesses.user(Role.AGENT)));
                }
            }
            // A drill queues writes.
            for (var grant : RequiredAcls.of(Role.PRODUCER, new Topics())) {
                secured.users().grant(grant.acls(EvenkeelProcesses.user(Role.OPERATOR)));
            }
        } catch (Exception failed) {
            throw new LabException("can't create a user on Kafka: " + failed.getMessage(), failed);
        }
    }

    /** Returns the single broker, which does not run if Kafka is secured. */
    KafkaBroker broker() {
        return broker;
    }

    /** Returns the bootstrap servers that need no authentication. */
    String bootstrapServers() {
        return secured == null ? broker.bootstrapServers() : secured.bootstrapServers();
    }

    /** For Evenkeel's processes. Each takes its user from an environment variable. */
    Map<String, String> clientSettings() {
        var settings = new HashMap<String, String>();
        if (pace.isSlowHost()) {
            settings.putAll(KafkaSettings.SAME_HOST_TIMEOUTS);
            // In the lab, brokers fail and ACLs change, so clients must notice that as quickly as usual.
            settings.remove("metadata.max.age.ms");
        }
        if (secured == null) {
            settings.put("bootstrap.servers", bootstrapServers());
        } else {
            String user = "${" + EvenkeelProcesses.USER + ":-" + EvenkeelProcesses.user(Role.OPERATOR) + "}";
            settings.putAll(secured.listener().clientSettings(user, PASSWORD));
        }
        return settings;
    }

    int replicas() {
        return secured == null ? 1 : SECURED_BROKERS;
    }

    /** Creates the topics that are missing, and reads them. */
    LabEvents followEvents(EventSerdes serdes, Consumer<LabEvents.Seen> listener) {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            TopicBootstrap.ensure(admin, new Topics().all(), (short) replicas());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted", interrupted);
        }
        return new LabEvents(bootstrapServers(), serdes, listener);
    }

    @Override
    public void close() {
        if (secured != null) {
            secured.close();
        }
    }
}
