package io.evenkeel.events.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReloadingSaslCallbackHandlerTest {

    @TempDir
    private Path directory;

    @Test
    void eachAuthenticationUsesThePasswordThatTheFileHasThen() throws Exception {
        var file = Files.writeString(directory.resolve("password"), "old\n");
        var settings = new KafkaSettings(Map.of("bootstrap.servers", "b:1", "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required"
                        + " username=\"run\" password=\"${file:" + file + "}\";"))
                .admin("a");
        assertThat(settings.get("sasl.jaas.config")).asString().contains("password=\"old\"");
        assertThat(settings).containsEntry("sasl.client.callback.handler.class",
                ReloadingSaslCallbackHandler.class.getName());
        var handler = new ReloadingSaslCallbackHandler();
        handler.configure(settings, "SCRAM-SHA-512", List.of());
        Files.writeString(file, "n\"e\\w");
        var name = new NameCallback("name");
        var password = new PasswordCallback("password", false);
        handler.handle(new Callback[]{name, password});
        assertThat(name.getName()).isEqualTo("run");
        assertThat(new String(password.getPassword())).isEqualTo("n\"e\\w");
    }
}
