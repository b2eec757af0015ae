package io.evenkeel.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.evenkeel.events.kafka.KafkaSettings;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Classes that are only named in settings, so that no compiler misses them. */
final class AwsLibrariesTest {

    @Test
    void clientsOfMskCanAuthenticateByIam() {
        var settings = new KafkaSettings(
                Map.of("bootstrap.servers", "127.0.0.1:9098", "security.protocol", "SASL_SSL", "sasl.mechanism",
                        "AWS_MSK_IAM", "sasl.jaas.config", "software.amazon.msk.auth.iam.IAMLoginModule required;",
                        "sasl.client.callback.handler.class", "software.amazon.msk.auth.iam.IAMClientCallbackHandler"));
        assertThatCode(() -> Admin.create(settings.admin("test")).close()).doesNotThrowAnyException();
    }

    /** The SDK looks for it when a service account on EKS has a role. */
    @Test
    void rolesOfServiceAccountsAreSupported() {
        assertThatCode(() -> Class
                .forName("software.amazon.awssdk.services.sts.internal.StsWebIdentityCredentialsProviderFactory"))
                .doesNotThrowAnyException();
    }
}
