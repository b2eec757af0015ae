package io.evenkeel.channels.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.http.Receiver.Answer;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.delivery.Receipt.RetryLater;
import io.evenkeel.core.notification.Notification;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;

/** What holds for every channel over HTTP, whatever it sends. */
public interface HttpContract {

    String KEY = "0123456789abcdef0123456789abcdef";
    String PATH = "/services/T00000000/B00000000/" + KEY;

    /** @param url of the receiver, without a path */
    Channel channel(String url, HttpPoster http);

    /** One that the channel takes. */
    Notification notification();

    /** A good answer's status and body. */
    Answer good();

    private Receipt sent(Answer answer) {
        try (var receiver = new Receiver(_ -> answer); var channel = channel(receiver.url(""), Receiver.poster())) {
            var receipt = channel.send(notification());
            assertThat(receiver.requests()).as("tries").hasSize(1);
            return receipt;
        }
    }

    @Test
    default void aGoodResponseIsAccepted() {
        assertThat(sent(good())).isInstanceOf(Receipt.Accepted.class);
    }

    @Test
    default void tooManyRequestsAreRetriedLater() {
        assertThat(sent(Answer.of(429, "slow down").with("Retry-After", "30")))
                .isEqualTo(new RetryLater("HTTP 429: slow down", Optional.of(Duration.ofSeconds(30))));
        assertThat(sent(Answer.of(429, "").with("Retry-After", "Sun, 22 Nov 2026 10:21:00 GMT")))
                .isEqualTo(new RetryLater("HTTP 429:", Optional.of(Duration.ofSeconds(60))));
        assertThat(sent(Answer.of(429, ""))).isEqualTo(new RetryLater("HTTP 429:", Optional.empty()));
    }

    @Test
    default void aServerErrorIsRetried() {
        assertThat(sent(Answer.of(500, "oops"))).isEqualTo(new RetryLater("HTTP 500: oops", Optional.empty()));
        assertThat(sent(Answer.of(503, "").with("Retry-After", "5")))
                .isEqualTo(new RetryLater("HTTP 503:", Optional.of(Duration.ofSeconds(5))));
    }

    @Test
    default void aClientErrorIsARejection() {
        assertThat(sent(Answer.of(404, "gone"))).isEqualTo(new Receipt.Rejected("HTTP 404: gone"));
        assertThat(sent(Answer.of(403, "no"))).isInstanceOf(Receipt.Rejected.class);
    }

    @Test
    default void aRedirectIsNotFollowed() {
        try (var thief = Receiver.answering(200, "ok")) {
            assertThat(sent(Answer.of(307, "").with("Location", thief.url("/")))).isInstanceOf(Receipt.Rejected.class);
            assertThat(sent(Answer.of(302, "").with("Location", thief.url("/")))).isInstanceOf(Receipt.Rejected.class);
            assertThat(thief.requests()).isEmpty();
        }
    }

    @Test
    default void aSlowReceiverTimesOut() {
        try (var receiver = Receiver.silent();
                var channel = channel(receiver.url(""), Receiver.poster(Duration.ofMillis(300)))) {
            assertThat(channel.send(notification()))
                    .isEqualTo(new RetryLater("no response within 300 ms", Optional.empty()));
        }
    }

    @Test
    default void aRefusedConnectionIsRetried() {
        try (var channel = channel(Receiver.dead(), Receiver.poster())) {
            assertThat(channel.send(notification())).isEqualTo(new RetryLater("connection refused", Optional.empty()));
        }
    }

    @Test
    default void aBrokenConnectionIsRetried() {
        var cut = new Answer(good().status(), good().headers(),
                SdkBytes.fromUtf8String(good().body().asUtf8String() + "x".repeat(100)), 1);
        assertThat(sent(cut)).isInstanceOfSatisfying(RetryLater.class,
                later -> assertThat(later.detail()).startsWith("connection broken"));
    }

    @Test
    default void anEndlessResponseIsCutOff() {
        assertThat(sent(Answer.of(418, "x".repeat(1_000_000)))).isInstanceOfSatisfying(Receipt.Rejected.class,
                rejected -> assertThat(rejected.detail()).hasSizeLessThanOrEqualTo(300));
    }

    @Test
    default void noReceiptShowsAQuotedSecret() {
        for (int status : new int[]{200, 202, 400, 401, 404, 429, 500}) {
            try (var receiver = new Receiver(
                    request -> Answer.of(status, "{\"dedup_key\":\"" + KEY + "\",\"you\":\"" + request.path() + "\"}"));
                    var channel = channel(receiver.url(""), Receiver.poster())) {
                assertThat(channel.send(notification()).toString()).doesNotContain(KEY).doesNotContain("T00000000");
                assertThat(channel.toString()).doesNotContain(KEY).doesNotContain("T00000000");
            }
        }
    }

    @Test
    default void noReceiptShowsAnInvalidUrl() {
        for (String url : new String[]{"http://", "nonsense " + KEY, "ftp://host", "http://no-such-host.invalid"}) {
            try (var channel = channel(url, Receiver.poster())) {
                assertThat(channel.send(notification())).isInstanceOf(RetryLater.class)
                        .asString()
                        .doesNotContain(KEY)
                        .doesNotContain("T00000000")
                        .doesNotContain("no-such-host");
            }
        }
    }
}
