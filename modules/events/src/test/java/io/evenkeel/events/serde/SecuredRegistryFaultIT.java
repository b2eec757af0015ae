package io.evenkeel.events.serde;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.embedded.registry.RegistryLimit;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Topics;
import io.evenkeel.events.avro.Target;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.testkit.process.ServerCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A registry with a private CA and a user, who is not allowed everything. */
@Tag("long")
@Tag("components")
final class SecuredRegistryFaultIT {

    private static final Topics TOPICS = new Topics();

    @TempDir
    Path directory;

    private ServerCertificate certificate;
    private SchemaRegistry registry;

    @BeforeEach
    void start() {
        certificate = new ServerCertificate(directory.resolve("tls"));
        registry = new SchemaRegistry(directory.resolve("registry.json"), certificate::context, "ann:secret");
        registry.start();
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    private Map<String, String> settings(String credentials, Path trusted) {
        return new HashMap<>(Map.of("schema.registry.url", registry.url().toString(), "auto.register.schemas", "true",
                "basic.auth.credentials.source", "USER_INFO", "basic.auth.user.info", credentials,
                "schema.registry.ssl.truststore.type", "PEM", "schema.registry.ssl.truststore.location",
                trusted.toString()));
    }

    private List<String> register() throws InterruptedException {
        var reasons = new ArrayList<String>();
        try (var client = RegistryClient.of(settings("ann:secret", certificate.pem()))) {
            new SchemaRegistration(client, TOPICS, true).ensure(TOPICS.all(), reason -> {
                // On a busy machine, the first TLS handshake can time out. It is repeated.
                if (!reason.contains("timed out")) {
                    reasons.add(reason);
                    registry.limit(RegistryLimit.NONE);
                }
            });
        }
        return reasons;
    }

    @Test
    void aWrongPasswordAndAnUnknownCertificateAreNamedAndReadAgain() throws Exception {
        var trusted = Files.copy(certificate.pem(), directory.resolve("trusted.pem"));
        var password = Files.writeString(directory.resolve("password"), "old");
        try (var client = RegistryClient.of(settings("ann:${file:" + password + "}", trusted))) {
            assertThatThrownBy(() -> client.register("s", Target.SCHEMA$))
                    .isInstanceOf(RegistryUnavailableException.class)
                    .hasMessageContaining("authentication or authorization failed");
            Files.writeString(password, "secret");
            assertThat(client.register("s", Target.SCHEMA$)).isEqualTo(1);

            certificate.renew();
            registry.restart();
            assertThatThrownBy(() -> client.register("t", Target.SCHEMA$))
                    .isInstanceOf(RegistryUnavailableException.class)
                    .hasMessageContaining("TLS handshake");
            Files.copy(certificate.pem(), trusted, StandardCopyOption.REPLACE_EXISTING);
            assertThat(client.register("t", Target.SCHEMA$)).isEqualTo(1);
        }
    }

    @Test
    void aUserWhoMayNotSetCompatibilityRegistersEverything() throws Exception {
        registry.limit(RegistryLimit.NO_COMPATIBILITY);
        assertThat(register()).isEmpty();
        try (var reading = RegistryClient.of(settings("ann:secret", certificate.pem()))) {
            assertThatCode(new SchemaRegistration(reading, TOPICS, false)::check).doesNotThrowAnyException();
        }
    }

    @Test
    void aReadOnlyRegistryBlocksOnlyWhileASchemaIsMissing() throws Exception {
        registry.limit(RegistryLimit.READ_ONLY);
        assertThat(register()).singleElement().asString().contains("read-only mode", "waiting for schema");

        registry.limit(RegistryLimit.READ_ONLY);
        assertThat(register()).isEmpty();
        try (var serdes = new EventSerdes(settings("ann:secret", certificate.pem()))) {
            assertThat(serdes.serializer().serialize(TOPICS.probeResults().name(), new Tick("t", 1))).isNotEmpty();
        }
    }
}
