package io.evenkeel.events.kafka;

import io.evenkeel.events.file.FileReferences;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Properties of Kafka clients. Settings without a prefix replace our defaults for all clients. Settings for one kind,
 * such as {@code producer.linger.ms}, {@code consumer.fetch.max.bytes} or {@code admin.request.timeout.ms}, replace
 * both.
 *
 * <p>
 * Values may contain <code>${file:PATH}</code>. A running client notices changes of these files, and of trust and key
 * files.
 *
 * @param common at least {@code bootstrap.servers}
 */
public record KafkaSettings(Map<String, String> common) {

    /** How long the partitions of a killed member wait for a new owner. By default brokers allow nothing shorter. */
    public static final String SESSION_TIMEOUT_MS = "6000";
    private static final String HEARTBEAT_INTERVAL_MS = "1000";

    /**
     * A broker that is frozen or cut off closes no connection, so a client learns of its loss only from a timeout. The
     * controller moves its partitions after 9 s. Kafka's defaults of 10 to 60 s would follow each other for minutes.
     */
    private static final Map<String, String> TIMEOUTS = Map.of("request.timeout.ms", "4000",
            "socket.connection.setup.timeout.ms", "2000", "socket.connection.setup.timeout.max.ms", "4000",
            // A client asks the broker that it is connecting to for metadata. Only during this pause it asks another
            // one.
            "reconnect.backoff.ms", "1000", "reconnect.backoff.max.ms", "1000", "retry.backoff.max.ms", "500",
            // An idle client must know of the loss before its next call. An admin client that was refused also fails
            // until then.
            "metadata.max.age.ms", "5000");
    private static final List<String> KINDS = List.of("producer.", "consumer.", "admin.");

    public KafkaSettings {
        common = Map.copyOf(common);
        if (common.getOrDefault("bootstrap.servers", "").isBlank()) {
            throw new IllegalArgumentException("kafka.bootstrap.servers must name at least one broker");
        }
    }

    /** Without passwords, so that no log line or exception can show them. */
    @Override
    public String toString() {
        return "KafkaSettings[" + bootstrapServers() + "]";
    }

    public String bootstrapServers() {
        return common.getOrDefault("bootstrap.servers", "");
    }

    /**
     * Whether any kind of client connects with neither SASL nor a client certificate. A broker that accepts such a
     * client cannot distinguish Evenkeel from other clients. False does not prove that the broker enforces ACLs.
     */
    public boolean isUnauthenticated() {
        return !KINDS.stream().allMatch(this::authenticates);
    }

    private boolean authenticates(String kind) {
        String protocol = setting(kind, "security.protocol").toUpperCase(Locale.ROOT);
        boolean hasCertificate =
                !setting(kind, "ssl.keystore.location").isEmpty() || !setting(kind, "ssl.keystore.key").isEmpty();
        return protocol.startsWith("SASL_") || (protocol.equals("SSL") && hasCertificate);
    }

    private String setting(String kind, String key) {
        return common.getOrDefault(kind + key, common.getOrDefault(key, "")).strip();
    }

    /**
     * An idempotent producer that waits for all replicas, sends at once, and reports success or failure within 30 s.
     */
    public Map<String, Object> producer(String clientId) {
        var properties = defaults(clientId);
        properties.put("acks", "all");
        properties.put("enable.idempotence", "true");
        properties.put("linger.ms", "0");

        properties.put("delivery.timeout.ms", "30000");
        properties.put("max.block.ms", "15000");
        return overridden(properties, "producer.");
    }

    /** A producer with transactions of at most 10 s. It fences earlier producers with the same transactional id. */
    public Map<String, Object> transactionalProducer(String clientId, String transactionalId) {
        var properties = producer(clientId);
        properties.put("transactional.id", transactionalId);
        properties.putIfAbsent("transaction.timeout.ms", "10000");
        return properties;
    }

    /** A member of a consumer group that commits its offsets itself. */
    public Map<String, Object> consumer(String clientId, String groupId) {
        var properties = reader(clientId);
        properties.put("group.id", groupId);
        properties.putIfAbsent("session.timeout.ms", SESSION_TIMEOUT_MS);
        properties.putIfAbsent("heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS);
        // The heartbeat thread also wakes up this often. The default of 100 ms costs 0.2 % of a core.
        properties.putIfAbsent("retry.backoff.ms", "500");
        return properties;
    }

    /** A consumer without a group. It reads committed records only. */
    public Map<String, Object> reader(String clientId) {
        var properties = defaults(clientId);
        properties.put("isolation.level", "read_committed");
        properties.put("auto.offset.reset", "earliest");
        properties.put("enable.auto.commit", "false");
        properties.put("allow.auto.create.topics", "false");
        properties.put("default.api.timeout.ms", "15000");
        return overridden(properties, "consumer.");
    }

    /** An admin client whose calls time out after 10 s. */
    public Map<String, Object> admin(String clientId) {
        var properties = defaults(clientId);

        properties.put("default.api.timeout.ms", "10000");

        return overridden(properties, "admin.");
    }

    /** The timeouts of all clients, unless the configuration sets others. */
    public static Map<String, String> timeouts() {
        return TIMEOUTS;
    }

    /** The same, with settings that apply unless the configuration has them, with or without their prefix. */
    public KafkaSettings withDefaults(Map<String, String> defaults) {
        var all = new HashMap<>(common);
        defaults.forEach((key, value) -> {
            if (!common.containsKey(key.substring(key.indexOf('.') + 1))) {
                all.putIfAbsent(key, value);
            }
        });
        return new KafkaSettings(all);
    }

    private static Map<String, Object> defaults(String clientId) {
        var properties = new HashMap<String, Object>(TIMEOUTS);
        properties.put("client.id", clientId);
        return properties;
    }

    private Map<String, Object> overridden(Map<String, Object> properties, String kind) {
        common.forEach((key, value) -> {
            if (KINDS.stream().noneMatch(key::startsWith)) {
                properties.put(key, value);
            }
        });
        common.forEach((key, value) -> {
            if (key.startsWith(kind)) {
                properties.put(key.substring(kind.length()), value);
            }
        });
        return present(properties);
    }

    /** Replaces references to files by their present content, and lets Kafka's clients notice later changes. */
    public static Map<String, Object> present(Map<String, ?> settings) {
        var present = FileReferences.present(settings);
        present.putIfAbsent("ssl.engine.factory.class", ReloadingSslEngineFactory.class.getName());
        String mechanism = String.valueOf(present.get("sasl.mechanism"));
        if (FileReferences.unresolved(present, "sasl.jaas.config").isPresent()
                && (mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-"))) {
            present.putIfAbsent("sasl.client.callback.handler.class", CurrentPassword.class.getName());
        }
        return present;
    }
}
