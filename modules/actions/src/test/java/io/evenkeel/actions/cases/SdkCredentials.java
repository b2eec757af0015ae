package io.evenkeel.actions.cases;

import java.util.Map;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Region and credentials for the AWS SDK while the tests of a class run. */
final class SdkCredentials implements BeforeAllCallback, AfterAllCallback {

    private static final Map<String, String> PROPERTIES =
            Map.of("aws.region", "us-east-1", "aws.accessKeyId", "lab", "aws.secretAccessKey", "lab");

    @Override
    public void beforeAll(ExtensionContext context) {
        PROPERTIES.forEach(System::setProperty);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        PROPERTIES.keySet().forEach(System::clearProperty);
    }
}
