package io.evenkeel.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.testkit.aws.AwsEndpoint;
import io.evenkeel.testkit.aws.AwsEndpointSettings;
import io.evenkeel.testkit.aws.InstanceLauncher;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.model.RRType;

final class AwsProvisionTest {

    /** The id is derived from the DNS name, and only a run of Compose would otherwise notice a change. */
    @Test
    void theConfigurationForComposeNamesTheHealthCheckThatIsCreated() {
        try (var aws = AwsEndpoint.start(AwsEndpointSettings.defaults(), InstanceLauncher.NONE)) {
            var made = new AwsProvision(aws.uri(), RRType.CNAME, List.of("primary"), "standby")
                    .make(LabDnsStrategy.HEALTH_CHECK, aws.uri());

            assertThat(Path.of("../../deploy/compose/evenkeel.yaml")).content()
                    .contains("healthCheckId: " + made.healthCheckId());
        }
    }
}
