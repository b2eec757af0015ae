package io.evenkeel.channels.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Notifications;
import io.evenkeel.channels.http.Receiver;
import io.evenkeel.channels.http.Receiver.Answer;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.delivery.Receipt.Accepted;
import io.evenkeel.core.delivery.Receipt.Rejected;
import io.evenkeel.core.delivery.Receipt.RetryLater;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CloudWatchChannelTest {

    private static final String KEY = "wJalrXUtnFEMIK7MDENGbPxRfiCYEXAMPLEKEY";
    private static final AwsChannels.Metric METRIC = new AwsChannels.Metric("Evenkeel", "PipelineHeartbeat", "blue");
    private static final Notification BEAT = Notifications.of(Kind.HEARTBEAT);

    @BeforeAll
    static void someKeyAndRegion() {
        System.setProperty("aws.accessKeyId", "AKIDEXAMPLE");
        System.setProperty("aws.secretAccessKey", KEY);
        System.setProperty("aws.region", "eu-central-1");
    }

    @AfterAll
    static void noKeyAndNoRegion() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
        System.clearProperty("aws.region");
    }

    private static Channel channel(String url) {
        return channel(url, null, Duration.ofSeconds(10));
    }

    private static Channel channel(String url, @Nullable String region, Duration callTimeout) {
        return AwsChannels.cloudWatch(METRIC, region,
                new AwsChannels.Settings(callTimeout, Optional.of(URI.create(url)), null));
    }

    private static Receipt put(Answer answer) {
        try (var server = new Receiver(_ -> answer); var channel = channel(server.url(""))) {
            var receipt = channel.send(BEAT);
            assertThat(server.requests()).as("tries").hasSize(1);
            assertThat(receipt.toString()).doesNotContain(KEY);
            return receipt;
        }
    }

    @Test
    void aHeartbeatIsOneMetricValue() {
        try (var server = new Receiver(AwsServer::cloudWatch); var channel = channel(server.url(""))) {
            assertThat(channel.send(BEAT)).isEqualTo(new Accepted("e16fc4d3-9a04"));
            assertThat(server.requests()).singleElement().satisfies(request -> {
                var body = AwsServer.readCbor(request);
                assertThat(body.path("Namespace").asText()).isEqualTo("Evenkeel");
                assertThat(body.path("MetricData")).hasSize(1);
                var datum = body.path("MetricData").path(0);
                assertThat(datum).hasSize(5);
                assertThat(datum.path("MetricName").asText()).isEqualTo("PipelineHeartbeat");
                assertThat(datum.path("Dimensions")).hasToString("[{\"Name\":\"Deployment\",\"Value\":\"blue\"}]");
                assertThat(datum.path("Timestamp").asDouble()).isEqualTo(BEAT.at().toEpochMilli() / 1000.0);
                assertThat(datum.path("Value").asDouble()).isEqualTo(1);
                assertThat(datum.path("Unit").asText()).isEqualTo("Count");
                assertThat(request.header("authorization")).contains("/eu-central-1/monitoring/aws4_request")
                        .doesNotContain(KEY);
            });
        }
    }

    @Test
    void theMetricCanBeInAnotherRegion() {
        try (var server = new Receiver(AwsServer::cloudWatch);
                var channel = channel(server.url(""), "us-east-2", Duration.ofSeconds(10))) {
            assertThat(channel.send(BEAT)).isInstanceOf(Accepted.class);
            assertThat(server.requests().getFirst().header("authorization")).contains("/us-east-2/monitoring/");
        }
    }

    @ParameterizedTest
    @EnumSource(value = Kind.class, names = "HEARTBEAT", mode = EnumSource.Mode.EXCLUDE)
    void onlyHeartbeatsAreCounted(Kind kind) {
        try (var server = new Receiver(AwsServer::cloudWatch); var channel = channel(server.url(""))) {
            assertThat(channel.send(Notifications.of(kind))).isInstanceOf(Rejected.class)
                    .asString()
                    .contains("accepts only heartbeats, not " + kind);
            assertThat(server.requests()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"400, Throttling", "400, ThrottlingException", "500, InternalServiceError", "503, ServiceUnavailable"})
    void aFailingServiceIsRetried(int status, String code) {
        assertThat(put(AwsServer.cborError(status, code, "no")))
                .isEqualTo(new RetryLater(code + ": no", Optional.empty()));
    }

    @Test
    void throttlingHasARetryTime() {
        assertThat(put(AwsServer.cborError(400, "Throttling", "Rate exceeded").with("Retry-After", "7")))
                .isEqualTo(new RetryLater("Throttling: Rate exceeded", Optional.of(Duration.ofSeconds(7))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"InvalidParameterValue", "InvalidParameterCombination", "MissingParameter", "ValidationError"})
    void anInvalidMetricIsRejected(String code) {
        assertThat(put(AwsServer.cborError(400, code, "bad"))).isEqualTo(new Rejected(code + ": bad"));
    }

    @Test
    void anUnreachableServiceIsRetried() {
        try (var server = Receiver.silent(); var channel = channel(server.url(""), null, Duration.ofMillis(500))) {
            assertThat(channel.send(BEAT)).isInstanceOf(RetryLater.class);
        }
        try (var channel = channel(Receiver.dead())) {
            assertThat(channel.send(BEAT)).isInstanceOf(RetryLater.class);
        }
    }

    @Test
    void invalidMetricNamesAreRejectedAtTheStart() {
        assertThatThrownBy(() -> new AwsChannels.Metric("AWS/EC2", "m", "d")).hasMessageContaining("namespace");
        assertThatThrownBy(() -> new AwsChannels.Metric("", "m", "d")).hasMessageContaining("namespace");
        assertThatThrownBy(() -> new AwsChannels.Metric("n", "", "d")).hasMessageContaining("metric");
        assertThatThrownBy(() -> new AwsChannels.Metric("n", "m", ":d")).hasMessageContaining("deployment");
        assertThatThrownBy(() -> new AwsChannels.Metric("n", "m", "K\u00f6ln")).hasMessageContaining("deployment");
    }
}
