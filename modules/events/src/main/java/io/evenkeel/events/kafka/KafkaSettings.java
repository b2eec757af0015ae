package io.evenkeel.events.kafka;

import io.evenkeel.events.file.FileReferences;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Builds the properties of Kafka clients from Evenkeel's defaults and the user's configuration. Settings without a
 * prefix override the defaults for all clients. Settings for one kind of client, such as {@code producer.linger.ms},
 * {@code consumer.fetch.max.bytes} or {@code admin.request.timeout.ms}, override both.
 *
 * <p>
 * Values may contain <code>${file:PATH}</code>. A running client picks up changes to these files, and to trust stores
 * and key stores.
 *
 * @param common the configured settings, which must include {@code bootstrap.servers}
 */
public record KafkaSettings(Map<String, String> common) {

    /**
     * The consumer session timeout, which is how long the partitions of a killed process wait for a new owner. It is
     * the lowest value that brokers accept by default.
     */
    public static final String SESSION_TIMEOUT_MS = "6000";
    /**
     * The limit of requests in flight for a transactional producer. A slow broker rejects the first batch of a
     * transaction while it still completes the previous transaction. It then rejects each batch behind that one with an
     * {@code OutOfOrderSequenceException}, and the producer backs off for each of them. Other producers do not have
     * this problem, and need the throughput.
     */
    public static final String TRANSACTIONAL_MAX_IN_FLIGHT = "1";
    /**
     * Long timeouts for the clients of a single broker on their own host. The usual timeouts are short, so that another
     * broker or process takes over quickly. Here there is none, and a timeout only means that the host is starved. Each
     * reconnect, rebalance or aborted transaction would then take more of the CPU that is missing.
     */
    public static final Map<String, String> SAME_HOST_TIMEOUTS =
            Map.of("socket.connection.setup.timeout.ms", "10000", "socket.connection.setup.timeout.max.ms", "30000",
                    "consumer.request.timeout.ms", "30000", "consumer.session.timeout.ms", "30000",
                    "consumer.heartbeat.interval.ms", "1000", "producer.transaction.timeout.ms", "60000",
                    // No longer than the time in which an agent must deliver a probe result.
                    "producer.request.timeout.ms", "10000",
                    // No partition can move to another broker, and each refresh by each client costs CPU.
                    "metadata.max.age.ms", "60000");

    private static final String HEARTBEAT_INTERVAL_MS = "1000";

    /**
     * Short timeouts for all clients. A frozen or isolated broker does not close its connections, so a client detects
     * its loss only by a timeout. The controller moves that broker's partitions after 9 s, but Kafka's default timeouts
     * of 10 to 60 s would add up to minutes.
     */
    private static final Map<String, String> TIMEOUTS = Map.of("request.timeout.ms", "4000",
            "socket.connection.setup.timeout.ms", "2000", "socket.connection.setup.timeout.max.ms", "4000",
            // Wait a full second between reconnects. A client requests metadata from the broker that it is connecting
            // to, even a dead one, and tries another broker only during this backoff.
            "reconnect.backoff.ms", "1000", "reconnect.backoff.max.ms", "1000", "retry.backoff.max.ms", "500",
            // Refresh metadata often, so that an idle client learns about a lost broker before its next call. An admin
            // client that was refused access also keeps failing until the metadata is refreshed.
            "metadata.max.age.ms", "5000");
    private static final List<String> KINDS = List.of("producer.", "consumer.", "admin.");

    public KafkaSettings {
        common = Map.copyOf(common);
        if (common.getOrDefault("bootstrap.servers", "").isBlank()) {
            throw new IllegalArgumentException("kafka.bootstrap.servers must name at least one broker");
        }
    }

    /** Omits passwords, so that they cannot appear in a log line or an exception. */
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
     * Returns the properties of an idempotent producer that waits for all in-sync replicas, does not linger, and
     * reports success or failure within 30 s.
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

    /**
     * Returns the properties of a producer whose transactions last at most 10 s. It fences earlier producers with the
     * same transactional ID.
     */
    public Map<String, Object> transactionalProducer(String clientId, String transactionalId) {
        var properties = producer(clientId);
        properties.put("transactional.id", transactionalId);
        properties.putIfAbsent("transaction.timeout.ms", "10000");
        properties.putIfAbsent("max.in.flight.requests.per.connection", TRANSACTIONAL_MAX_IN_FLIGHT);
        return properties;
    }

    /** Returns the properties of a consumer group member that commits its offsets manually. */
    public Map<String, Object> consumer(String clientId, String groupId) {
        var properties = reader(clientId);
        properties.put("group.id", groupId);
        properties.putIfAbsent("session.timeout.ms", SESSION_TIMEOUT_MS);
        properties.putIfAbsent("heartbeat.interval.ms", HEARTBEAT_INTERVAL_MS);
        // Raise the retry backoff, because the heartbeat thread also wakes up at this interval. The default of 100 ms
        // costs 0.2% of a core.
        properties.putIfAbsent("retry.backoff.ms", "500");
        return properties;
    }

    /** Returns the properties of a consumer that has no group and reads only committed records. */
    public Map<String, Object> reader(String clientId) {
        var properties = defaults(clientId);
        properties.put("isolation.level", "read_committed");
        properties.put("auto.offset.reset", "earliest");
        properties.put("enable.auto.commit", "false");
        properties.put("allow.auto.create.topics", "false");
        properties.put("default.api.timeout.ms", "15000");
        return overridden(properties, "consumer.");
    }

    /** Returns the properties of an admin client whose calls time out after 10 s. */
    public Map<String, Object> admin(String clientId) {
        var properties = defaults(clientId);

        properties.put("default.api.timeout.ms", "10000");

        return overridden(properties, "admin.");
    }

    /** Returns the default timeouts of all clients. The configuration can override them. */
    public static Map<String, String> timeouts() {
        return TIMEOUTS;
    }

    /**
     * Returns a copy with additional defaults. A default is ignored if the configuration sets it, with or without its
     * prefix.
     */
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

    /** Replaces file references with the current file content, and configures the client to pick up later changes. */
    public static Map<String, Object> present(Map<String, ?> settings) {
        var present = FileReferences.present(settings);
        present.putIfAbsent("ssl.engine.factory.class", ReloadingSslEngineFactory.class.getName());
        String mechanism = String.valueOf(present.get("sasl.mechanism"));
        if (FileReferences.unresolved(present, "sasl.jaas.config").isPresent()
                && (mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-"))) {
            present.putIfAbsent("sasl.client.callback.handler.class", ReloadingSaslCallbackHandler.class.getName());
        }
        return present;
    }
}
