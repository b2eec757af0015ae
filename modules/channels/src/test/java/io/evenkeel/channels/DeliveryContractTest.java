package io.evenkeel.channels;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.channels.aws.AwsChannels;
import io.evenkeel.channels.aws.AwsServer;
import io.evenkeel.channels.http.Receiver;
import io.evenkeel.channels.http.Receiver.Answer;
import io.evenkeel.channels.http.Receiver.Request;
import io.evenkeel.channels.pagerduty.PagerDutyChannel;
import io.evenkeel.channels.slack.SlackChannel;
import io.evenkeel.channels.webhook.WebhookChannel;
import io.evenkeel.core.notification.Notification.Kind;
import java.net.URI;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One delivery rule holds for every channel. The adapters are real and speak HTTP, and the receivers give the responses
 * that their providers document: PagerDuty's "API Response Codes &amp; Retry Logic", Slack's "Sending messages using
 * incoming webhooks", and the API references of SNS's Publish and EventBridge's PutEvents.
 */
class DeliveryContractTest {

    private static final String KEY = "0123456789abcdef0123456789abcdef";

    enum Provider {
        PAGERDUTY, SLACK, WEBHOOK, SNS, EVENTBRIDGE;

        Channel open(String url) {
            var aws = new AwsChannels.Settings(ofSeconds(10), Optional.of(URI.create(url)), null);
            return switch (this) {
                case PAGERDUTY -> new PagerDutyChannel(URI.create(url), Receiver.secret(KEY), Receiver.poster());
                case SLACK -> new SlackChannel(Receiver.secret(url), Receiver.poster());
                case WEBHOOK -> new WebhookChannel(Receiver.secret(url), Receiver.secret(KEY), Receiver.poster(),
                        InstantSource.system());
                case SNS -> AwsChannels.sns("arn:aws:sns:eu-central-1:123456789012:alerts", aws);
                case EVENTBRIDGE ->
                    AwsChannels.eventBridge("arn:aws:events:eu-central-1:123456789012:event-bus/a", aws);
            };
        }

        Answer accept(Request request) {
            return switch (this) {
                case PAGERDUTY -> Answer.of(202, "{\"status\":\"success\",\"dedup_key\":\"a\"}");
                case SLACK -> Answer.of(200, "ok");
                case WEBHOOK -> Answer.of(204, "");
                case SNS -> AwsServer.sns(request);
                case EVENTBRIDGE -> AwsServer.eventBridge(request);
            };
        }

        Response says(int status, String body) {
            return says(Answer.of(status, body));
        }

        Response says(Answer answer) {
            return new Response(this, answer.status() + " " + answer.body().asUtf8String(),
                    request -> request.header("x-amz-target").endsWith("DescribeEventBus") ? accept(request) : answer);
        }
    }

    record Response(Provider provider, String text, Function<Request, Answer> answers) {

        @Override
        public String toString() {
            return provider + ": " + text;
        }
    }

    static Stream<Response> rejections() {
        return Stream.concat(revokedCredentials(),
                Stream.of(
                        Provider.PAGERDUTY.says(400,
                                "{\"status\":\"invalid event\",\"errors\":[\"Length of 'routing_key'\"]}"),
                        Provider.PAGERDUTY.says(413, ""), Provider.PAGERDUTY.says(200, "<html>Sign in</html>"),
                        Provider.SLACK.says(400, "invalid_payload"), Provider.SLACK.says(400, "user_not_found"),
                        Provider.SLACK.says(404, "no_service"),
                        Provider.SLACK.says(400, "{\"success\":false,\"error\":\"error-running-script\"}"),
                        Provider.PAGERDUTY.says(400, "Event object format is unrecognized: JSON parse error"),
                        Provider.SLACK.says(404, "channel_not_found"), Provider.SLACK.says(410, "channel_is_archived"),
                        Provider.SLACK.says(200, "{\"ok\":false,\"error\":\"workflow_not_published\"}"),
                        Provider.SLACK.says(200, "<html>Sign in</html>"), Provider.WEBHOOK.says(302, ""),
                        Provider.WEBHOOK.says(400, ""), Provider.WEBHOOK.says(422, "no"),
                        Provider.SNS.says(AwsServer.error(400, "InvalidParameter", "Invalid parameter: Subject")),
                        Provider.SNS.says(AwsServer.error(404, "NotFound", "Topic does not exist")),
                        Provider.SNS.says(AwsServer.error(400, "KMSDisabled", "The key is disabled")),
                        new Response(Provider.SNS, "no subscriber", AwsServer::withoutSubscribers),
                        Provider.EVENTBRIDGE.says(AwsServer.failed("MalformedDetail", "Detail is malformed.")),
                        Provider.EVENTBRIDGE.says(AwsServer.failed("NotAuthorizedForSourceException", "no")),
                        new Response(Provider.EVENTBRIDGE, "no bus",
                                _ -> AwsServer.jsonError(400, "ResourceNotFoundException", "no bus"))));
    }

    static Stream<Response> revokedCredentials() {
        return Stream.of(Provider.PAGERDUTY.says(400, "Invalid routing key"), Provider.SLACK.says(403, "invalid_token"),
                Provider.WEBHOOK.says(401, ""), Provider.SNS.says(AwsServer.error(403, "AuthorizationError", "no")),
                Provider.EVENTBRIDGE.says(AwsServer.jsonError(400, "AccessDeniedException", "no")));
    }

    static Stream<Response> temporaryFailures() {
        return Stream.of(Provider.PAGERDUTY.says(429, ""), Provider.PAGERDUTY.says(500, ""),
                Provider.SLACK.says(429, "rate_limited"), Provider.SLACK.says(500, "rollup_error"),
                Provider.SLACK.says(429, "{\"retry_after\":1,\"ok\":false,\"error\":\"rate_limited\"}"),
                Provider.WEBHOOK.says(408, ""), Provider.WEBHOOK.says(503, ""),
                Provider.SNS.says(AwsServer.error(400, "KMSThrottling", "slow")),
                Provider.SNS.says(AwsServer.error(500, "InternalError", "oops")),
                Provider.EVENTBRIDGE.says(AwsServer.failed("ThrottlingException", "slow")),
                Provider.EVENTBRIDGE.says(AwsServer.failed("InternalFailure", "oops")));
    }

    static Stream<Response> successes() {
        return Stream.concat(Stream.of(Provider.SLACK.says(200, "{\"ok\":true}")),
                Stream.of(Provider.values()).map(provider -> new Response(provider, "success", provider::accept)));
    }

    /** The last two are from Rocket.Chat and Zulip (prometheus/alertmanager#3546, zulip/zulip#31875). */
    static Stream<Response> unknownSuccesses() {
        return Stream.of(Provider.SLACK.says(200, "1"), Provider.SLACK.says(204, ""),
                Provider.SLACK.says(200, "{\"success\":true}"),
                Provider.SLACK.says(200, "{\"result\":\"success\",\"msg\":\"\"}"));
    }

    @BeforeAll
    static void setCredentials() {
        System.setProperty("aws.accessKeyId", "AKIDEXAMPLE");
        System.setProperty("aws.secretAccessKey", KEY);
    }

    @AfterAll
    static void clearCredentials() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
    }

    @ParameterizedTest
    @MethodSource("rejections")
    void aRejectedPageGoesToTheBackupAtOnceAndIsRetriedOnlyWhileItsIncidentIsOpen(Response response) {
        try (var night = new PagingNight(response, true)) {
            night.page();
            night.pass(ofSeconds(2));
            assertThat(night.backup()).containsExactly(Kind.FIRING);
            assertThat(night.hasChannelFailed()).isTrue();

            night.pass(ofMinutes(15));
            assertThat(night.attempts()).hasSizeBetween(2, 6);
            assertThat(night.hasHeartbeat()).as("the backup delivers pages").isTrue();

            night.resolve();
            night.pass(ofMinutes(15));
            assertThat(night.attempts().stream().dropWhile(Kind.FIRING::equals)).containsExactly(Kind.RESOLVED);
            assertThat(night.backup()).containsExactly(Kind.FIRING, Kind.RESOLVED);
            assertThat(night.hasChannelFailed()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("revokedCredentials")
    void withoutABackupTheHeartbeatStopsUntilThePageArrives(Response response) {
        try (var night = new PagingNight(response, false)) {
            night.page();
            night.pass(ofSeconds(70));
            assertThat(night.hasHeartbeat()).isFalse();

            night.repair();
            night.pass(ofMinutes(1));
            assertThat(night.accepted()).containsExactly(Kind.FIRING);
            assertThat(night.hasHeartbeat()).isTrue();
            assertThat(night.hasChannelFailed()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("temporaryFailures")
    void aTemporaryFailureIsRetriedUntilTheBackupTakesOver(Response response) {
        try (var night = new PagingNight(response, true)) {
            night.page();
            night.pass(ofSeconds(58));
            assertThat(night.attempts()).hasSizeBetween(5, 7);
            assertThat(night.backup()).isEmpty();
            assertThat(night.hasChannelFailed()).isFalse();

            night.pass(ofSeconds(5));
            assertThat(night.backup()).containsExactly(Kind.FIRING);
            assertThat(night.hasChannelFailed()).isTrue();

            night.repair();
            night.pass(ofMinutes(2));
            night.resolve();
            night.pass(ofSeconds(5));
            assertThat(night.backup()).containsExactly(Kind.FIRING, Kind.RESOLVED);
            assertThat(night.hasChannelFailed()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("successes")
    void anAcceptedPageIsSentOnce(Response response) {
        try (var night = new PagingNight(response, true)) {
            night.page();
            night.pass(ofMinutes(15));

            assertThat(night.attempts()).containsExactly(Kind.FIRING);
            assertThat(night.backup()).isEmpty();
            assertThat(night.hasChannelFailed()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("unknownSuccesses")
    void aPageThatMayHaveArrivedGoesToTheBackupAndIsNotRepeated(Response response) {
        try (var night = new PagingNight(response, true)) {
            night.page();
            night.pass(ofMinutes(15));

            assertThat(night.attempts()).containsExactly(Kind.FIRING);
            assertThat(night.backup()).containsExactly(Kind.FIRING);
            assertThat(night.hasChannelFailed()).isTrue();
        }
    }
}
