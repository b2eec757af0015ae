package io.evenkeel.channels.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Golden;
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
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class AwsChannelsTest {

    private static final String TOPIC = "arn:aws:sns:eu-central-1:123456789012:alerts";
    private static final String BUS = "arn:aws:events:eu-central-1:123456789012:event-bus/ops";
    private static final String KEY = "wJalrXUtnFEMIK7MDENGbPxRfiCYEXAMPLEKEY";
    private static final Notification FIRING = Notifications.of(Kind.FIRING);

    @BeforeAll
    static void someKey() {
        System.setProperty("aws.accessKeyId", "AKIDEXAMPLE");
        System.setProperty("aws.secretAccessKey", KEY);
    }

    @AfterAll
    static void noKey() {
        System.clearProperty("aws.accessKeyId");
        System.clearProperty("aws.secretAccessKey");
    }

    private static AwsChannels.Settings at(String url, Duration callTimeout) {
        return new AwsChannels.Settings(callTimeout, Optional.of(URI.create(url)), null);
    }

    private static Channel sns(String url) {
        return AwsChannels.sns(TOPIC, at(url, Duration.ofSeconds(10)));
    }

    private static Channel bus(String url) {
        return AwsChannels.eventBridge(BUS, at(url, Duration.ofSeconds(10)));
    }

    private static Map<String, String> published(Notification notification) {
        try (var server = new Receiver(AwsServer::sns); var channel = sns(server.url(""))) {
            assertThat(channel.send(notification)).isEqualTo(new Accepted("567910cd-659e-55d4-8ccb-5aaf14679dc0"));
            return AwsServer.form(server.requests().getFirst());
        }
    }

    private static Receipt published(Answer answer) {
        try (var server = new Receiver(_ -> answer); var channel = sns(server.url(""))) {
            var receipt = channel.send(FIRING);
            assertThat(server.requests()).as("tries").hasSize(1);
            assertThat(receipt.toString()).doesNotContain(KEY);
            return receipt;
        }
    }

    private static Receipt put(Answer answer) {
        try (var server = new Receiver(request -> request.header("x-amz-target").endsWith("PutEvents")
                ? answer
                : AwsServer.eventBridge(request)); var channel = bus(server.url(""))) {
            var receipt = channel.send(FIRING);
            assertThat(server.requests()).as("the look at the bus, and one try").hasSize(2);
            return receipt;
        }
    }

    private static String text(Map<String, String> form) {
        var text = new StringBuilder("Subject: " + form.get("Subject") + "\n");
        for (int i = 1; form.containsKey("MessageAttributes.entry." + i + ".Name"); i++) {
            String prefix = "MessageAttributes.entry." + i + ".";
            text.append(form.get(prefix + "Name"))
                    .append(" (")
                    .append(form.get(prefix + "Value.DataType"))
                    .append("): ")
                    .append(form.get(prefix + "Value.StringValue"))
                    .append("\n");
        }
        return text.append("\n").append(form.get("Message")).toString();
    }

    @Test
    void aTopicInAnotherAccountIsReachedWithItsRole() {
        var role = "arn:aws:iam::210987654321:role/notify";
        try (var server = new Receiver(request -> AwsServer.form(request).containsValue("AssumeRole")
                ? AwsServer.assumed("ASIAROLE")
                : AwsServer.sns(request));
                var channel = AwsChannels.sns(TOPIC, new AwsChannels.Settings(Duration.ofSeconds(10),
                        Optional.of(URI.create(server.url(""))), role))) {
            assertThat(channel.send(FIRING)).isInstanceOf(Accepted.class);
            assertThat(AwsServer.form(server.requests().getFirst())).containsEntry("RoleArn", role);
            assertThat(server.requests().get(1).header("authorization")).contains("Credential=ASIAROLE/");
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void eachKindMatchesItsGoldenFile(Kind kind) {
        Golden.check("sns/" + kind.name().toLowerCase(Locale.ROOT) + ".txt", text(published(Notifications.of(kind))));
    }

    @Test
    void everyAlertMatchesItsGoldenFile() {
        Golden.check("sns/every-name.txt", text(published(Notifications.ofEveryName())));
    }

    @Test
    void theRegionIsThatOfTheTopic() {
        try (var server = new Receiver(AwsServer::sns); var channel = sns(server.url(""))) {
            channel.send(FIRING);
            assertThat(server.requests().getFirst().headers().get("authorization"))
                    .contains("/eu-central-1/sns/aws4_request")
                    .doesNotContain(KEY);
        }
    }

    @Test
    void aSubjectIsShortAndPrintable() {
        var form = published(Notifications.with("i", 1, "K\u00f6ln \u26a0 " + "x".repeat(90), List.of()));
        assertThat(form.get("Subject")).startsWith("[page] K?ln ? xxx").contains("...").hasSize(100);
    }

    @Test
    void aSubjectKeepsTheEndOfALongTitle() {
        String title =
                "production-eu-central-1-catalog is down. Traffic moves to production-eu-west-1-standby at 20:37 UTC";
        assertThat(published(Notifications.with("i", 1, title, List.of())).get("Subject"))
                .endsWith("standby at 20:37 UTC");
    }

    @Test
    void aHugeMessageIsCutAtACharacter() {
        var alert = Notifications.alert("s", "t", Collections.nCopies(100, "\uD83D\uDE00".repeat(400)));
        assertThat(published(Notifications.with("i", 1, "t", Collections.nCopies(20, alert))).get("Message"))
                .doesNotContain("\uFFFD")
                .hasSizeGreaterThan(100_000);
    }

    @Test
    void aFifoTopicKeepsAnIncidentInOrder() {
        try (var server = new Receiver(AwsServer::sns);
                var channel = AwsChannels.sns(TOPIC + ".fifo", at(server.url(""), Duration.ofSeconds(10)))) {
            channel.send(FIRING);
            channel.send(Notifications.of(Kind.UPDATED));
            var first = AwsServer.form(server.requests().get(0));
            var second = AwsServer.form(server.requests().getLast());
            assertThat(first.get("MessageGroupId")).hasSize(64).isEqualTo(second.get("MessageGroupId"));
            assertThat(first.get("MessageDeduplicationId")).hasSize(64)
                    .isNotEqualTo(second.get("MessageDeduplicationId"));
        }
    }

    @ParameterizedTest
    @CsvSource({"400, InvalidParameter", "403, AuthorizationError", "403, InvalidClientTokenId",
            "400, EndpointDisabled"})
    void aRejectionHasTheCodeAndTheMessage(int status, String code) {
        assertThat(published(AwsServer.error(status, code, "bad"))).isEqualTo(new Rejected(code + ": bad"));
    }

    @ParameterizedTest
    @CsvSource({"400, Throttling", "429, Throttled", "500, InternalError", "503, ServiceUnavailable"})
    void aTemporaryFailureIsRetried(int status, String code) {
        assertThat(published(AwsServer.error(status, code, "no")))
                .isEqualTo(new RetryLater(code + ": no", Optional.empty()));
    }

    @Test
    void throttlingHasARetryTime() {
        assertThat(published(AwsServer.error(429, "Throttled", "slow").with("Retry-After", "7")))
                .isEqualTo(new RetryLater("Throttled: slow", Optional.of(Duration.ofSeconds(7))));
    }

    @Test
    void aTopicWithoutSubscribersDeliversNothing() {
        try (var server = new Receiver(AwsServer::withoutSubscribers); var channel = sns(server.url(""))) {
            assertThat(channel.send(FIRING))
                    .isEqualTo(new Rejected("the topic has no confirmed subscriber, so nobody gets this"));
        }
    }

    @Test
    void anUnreachableServiceIsRetried() {
        try (var server = Receiver.silent();
                var channel = AwsChannels.sns(TOPIC, at(server.url(""), Duration.ofMillis(500)))) {
            assertThat(channel.send(FIRING)).isInstanceOf(RetryLater.class);
        }
        try (var channel = sns(Receiver.dead())) {
            assertThat(channel.send(FIRING)).isInstanceOf(RetryLater.class);
        }
        assertThat(published(Answer.of(200, "<PublishResponse>" + "x".repeat(200)).cutAfter(20)))
                .isInstanceOf(RetryLater.class);
    }

    @Test
    void anEventHasTheNotificationAsDetail() throws Exception {
        try (var server = new Receiver(AwsServer::eventBridge); var channel = bus(server.url(""))) {
            assertThat(channel.send(FIRING)).isEqualTo(new Accepted("11710aed-b79e"));
            var entry = new ObjectMapper().readTree(server.requests().getLast().text()).path("Entries").path(0);
            assertThat(entry.path("Source").asText()).isEqualTo("evenkeel");
            assertThat(entry.path("DetailType").asText()).isEqualTo("Evenkeel Notification");
            assertThat(entry.path("EventBusName").asText()).isEqualTo(BUS);
            assertThat(entry.path("Resources").toString()).isEqualTo("[\"primary\"]");
            Golden.checkJson("eventbridge/firing.json", new ObjectMapper().readTree(entry.path("Detail").asText()));
        }
    }

    @Test
    void aHugeEventFits() {
        var alert = Notifications.alert("s", "t", Collections.nCopies(100, "\u20ac\"".repeat(2000)));
        try (var server = new Receiver(AwsServer::eventBridge); var channel = bus(server.url(""))) {
            assertThat(channel.send(Notifications.with("i", 1, "t", Collections.nCopies(20, alert))))
                    .isInstanceOf(Accepted.class);
        }
    }

    @Test
    void aFailedEntryIsFoundInASuccessfulResponse() {
        assertThat(put(AwsServer.failed("ThrottlingException", "slow")))
                .isEqualTo(new RetryLater("ThrottlingException: slow", Optional.empty()));
        assertThat(put(AwsServer.failed("InternalFailure", "oops"))).isInstanceOf(RetryLater.class);
        assertThat(put(AwsServer.failed("NotAuthorizedForSourceException", "no"))).isInstanceOf(Rejected.class);
        assertThat(put(AwsServer.failed("MalformedDetail", "bad"))).isEqualTo(new Rejected("MalformedDetail: bad"));
        assertThat(put(Answer.of(200, "{\"FailedEntryCount\":0,\"Entries\":[]}"))).isInstanceOf(RetryLater.class);
    }

    @Test
    void aMissingBusIsAProblemOfItsChannelOnly() {
        try (var server = new Receiver(_ -> AwsServer.jsonError(400, "ResourceNotFoundException", "no bus"));
                var channel = bus(server.url(""))) {
            assertThat(channel.send(FIRING)).isInstanceOfSatisfying(Rejected.class,
                    rejected -> assertThat(rejected.detail()).contains("there is no EventBridge bus"));
        }
    }

    @Test
    void anOutageOfAwsDoesNotPreventAStart() {
        try (var channel = bus(Receiver.dead())) {
            assertThat(channel.send(FIRING)).isInstanceOf(RetryLater.class);
        }
    }

    @Test
    void aMissingBusIsFoundAlsoIfTheFirstCheckFails() {
        var describe = new AtomicReference<>(AwsServer.jsonError(500, "InternalException", "oops"));
        try (var server = describing(describe::get); var channel = bus(server.url(""))) {
            assertThat(channel.send(FIRING)).isInstanceOf(Accepted.class);
            describe.set(AwsServer.jsonError(400, "ResourceNotFoundException", "no bus"));
            assertThat(channel.send(FIRING)).isInstanceOfSatisfying(Rejected.class,
                    rejected -> assertThat(rejected.detail()).contains("there is no EventBridge bus"));
        }
    }

    @Test
    void aBusThatIsDeletedLaterIsFound() {
        var describe = new AtomicReference<>(Answer.of(200, "{}"));
        try (var server = describing(describe::get); var channel = bus(server.url(""))) {
            assertThat(channel.send(FIRING)).isInstanceOf(Accepted.class);
            describe.set(AwsServer.jsonError(400, "ResourceNotFoundException", "no bus"));
            assertThat(channel.send(FIRING)).isInstanceOf(Rejected.class);
        }
    }

    @Test
    void aRoleThatMayNotDescribeTheBusCanStillWriteToIt() {
        try (var server = describing(() -> AwsServer.jsonError(400, "AccessDeniedException", "no"));
                var channel = bus(server.url(""))) {
            assertThat(channel.send(FIRING)).isInstanceOf(Accepted.class);
        }
    }

    private static Receiver describing(Supplier<Answer> answer) {
        return new Receiver(request -> request.header("x-amz-target").endsWith("PutEvents")
                ? AwsServer.eventBridge(request)
                : answer.get());
    }
}
