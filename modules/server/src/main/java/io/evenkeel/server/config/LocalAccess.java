package io.evenkeel.server.config;

import io.evenkeel.events.kafka.KafkaSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The addresses and the password of an embedded Kafka broker and schema registry.
 *
 * <p>
 * Both listen on loopback, where every account on the host can connect, so both require the password. All three values
 * change at each start. A program that takes over the port of a stopped broker can therefore learn only a password that
 * no longer works.
 *
 * @param broker {@code host:port}
 */
public record LocalAccess(String broker, URI registry, String password) {

    public static final String USER = "evenkeel";

    static final LocalAccess NONE = new LocalAccess("127.0.0.1:1", URI.create("http://127.0.0.1:1"), "none");

    private static final int CONNECT_WITHIN_MILLIS = 2_000;

    /**
     * Reads the access file. Returns empty if the file cannot be read, or if it was left behind by a killed process.
     */
    static Optional<LocalAccess> read(Path file) {
        var values = new Properties();
        try (var reader = Files.newBufferedReader(file); var socket = new Socket()) {
            values.load(reader);
            var access = new LocalAccess(values.getProperty("broker", ""), new URI(values.getProperty("registry", "")),
                    values.getProperty("password", ""));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), access.registry().getPort()),
                    CONNECT_WITHIN_MILLIS);
            return Optional.of(access);
        } catch (IOException | URISyntaxException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the content of the access file that commands read, including the password. */
    public String toFileContent() {
        return "broker=%s\nregistry=%s\npassword=%s\n".formatted(broker, registry, password);
    }

    Map<String, String> kafkaProperties() {
        var properties = new HashMap<>(KafkaSettings.SAME_HOST_TIMEOUTS);
        properties.putAll(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(USER, password)));
        return properties;
    }

    Map<String, String> registrySettings() {
        return Map.of("schema.registry.url", registry.toString(), "auto.register.schemas", "true",
                "basic.auth.credentials.source", "USER_INFO", "basic.auth.user.info", USER + ":" + password);
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "LocalAccess[" + broker + ", " + registry + "]";
    }
}
