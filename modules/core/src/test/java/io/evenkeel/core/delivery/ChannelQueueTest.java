package io.evenkeel.core.delivery;

import static io.evenkeel.core.delivery.Notifications.T0;
import static io.evenkeel.core.delivery.Notifications.page;
import static io.evenkeel.core.delivery.Notifications.resolved;
import static io.evenkeel.core.delivery.Notifications.warn;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Delivery.Outcome;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChannelQueueTest {

    private static final Receipt TAKEN = new Receipt.Accepted("id");
    private static final Receipt LATER = new Receipt.RetryLater("503", Optional.empty());
    private static final Receipt REJECTED = new Receipt.Rejected("400");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private ChannelQueue queue = queue(new RateLimit(Duration.ofSeconds(1), 5));
    private long offset;
    private Instant now = T0;

    private static ChannelQueue queue(RateLimit rate, String... backups) {
        var paths = new ArrayList<ChannelState>();
        paths.add(new ChannelState("pager", rate, PATIENCE));
        for (var name : backups) {
            paths.add(new ChannelState(name, rate, PATIENCE));
        }
        return new ChannelQueue(paths, new SplittableRandom(1));
    }

    private void admit(Notification... notifications) {
        for (var each : notifications) {
            queue.add(offset++, each);
        }
    }

    /** Sends all that may be sent now; each path answers the same each time. */
    private void send(Receipt pager, Receipt... backup) {
        for (var step = queue.next(now);; step = queue.next(now)) {
            deliveries.addAll(step.receipts());
            if (step.attempt().isEmpty()) {
                return;
            }
            var attempt = step.attempt().get();
            boolean own = attempt.channel().name().equals("pager");
            sent.add(attempt.channel().name() + " " + attempt.queued().notification().id());
            queue.answered(attempt, own ? pager : backup[0], now).ifPresent(deliveries::add);
        }
    }

    private void sendFor(Duration time, Receipt pager, Receipt... backup) {
        for (var end = now.plus(time); now.isBefore(end); now = now.plusMillis(200)) {
            send(pager, backup);
        }
    }

    private List<String> outcomes() {
        return deliveries.stream().map(each -> each.incident() + "#" + each.sequence() + " " + each.outcome()).toList();
    }

    @Test
    void anAcceptedNotificationIsDelivered() {
        admit(page("a", 1));
        send(TAKEN);
        assertThat(deliveries)
                .containsExactly(new Delivery("a", 1, "pager", "pager", Outcome.DELIVERED, 1, "id", "", T0));
        assertThat(queue.oldest()).isEmpty();
    }

    @Test
    void pagesGoFirstWhenSeveralWait() {
        admit(warn("a", 1), warn("b", 1), page("c", 1));
        send(TAKEN);
        assertThat(sent).containsExactly("pager c#1", "pager a#1", "pager b#1");
    }

    @Test
    void anIncidentThatBecomesAPageGoesFirst() {
        admit(warn("a", 1), warn("b", 1), page("b", 2));
        send(TAKEN);
        assertThat(sent).containsExactly("pager b#1", "pager b#2", "pager a#1");
    }

    @Test
    void aPageIsNotSentIfOneAboutAWorseStateIsWaiting() {
        var first = page("a", 1);
        admit(first, new Notification("a", 2, 2, Notification.Kind.UPDATED, first.severity(), first.channels(),
                first.labels(), "search is down", first.alerts(), 1, 0, null, List.of(), T0, T0));

        send(TAKEN);

        assertThat(outcomes()).containsExactly("a#1 SUPERSEDED", "a#2 DELIVERED");
    }

    @Test
    void aBurstIsSentAtOnceAndTheRestAtTheRateLimit() {
        for (int i = 0; i < 8; i++) {
            admit(warn("i" + i, 1));
        }
        send(TAKEN);
        assertThat(sent).hasSize(5);
        now = now.plusMillis(999);
        send(TAKEN);
        assertThat(sent).hasSize(5);
        now = now.plusMillis(1);
        send(TAKEN);
        assertThat(sent).hasSize(6);
    }

    @Test
    void atTheRateLimitTheNewestNotificationReplacesOlderOnes() {
        queue = queue(new RateLimit(Duration.ofSeconds(1), 1));
        admit(warn("a", 1), warn("a", 2), warn("a", 3));
        send(TAKEN);
        assertThat(outcomes()).containsExactly("a#1 DELIVERED", "a#2 SUPERSEDED");
        assertThat(deliveries.getLast().detail()).isEqualTo("by #3");
        now = now.plusSeconds(1);
        send(TAKEN);
        assertThat(sent).containsExactly("pager a#1", "pager a#3");
    }

    @Test
    void eachEventIsSentAlsoAfterAnOutage() {
        admit(Notifications.of("event/a", 1, Kind.EVENT, Severity.PAGE, T0),
                Notifications.of("event/a", 2, Kind.EVENT, Severity.PAGE, T0));
        send(LATER);
        sendFor(Duration.ofSeconds(10), TAKEN);
        assertThat(outcomes()).containsExactly("event/a#1 DELIVERED", "event/a#2 DELIVERED");
    }

    @Test
    void belowTheRateLimitEachNotificationIsSent() {
        admit(page("a", 1), resolved("a", 2));
        send(TAKEN);
        assertThat(sent).containsExactly("pager a#1", "pager a#2");
    }

    @Test
    void aProblemThatIsResolvedDuringAnOutageIsSentAsResolved() {
        admit(page("a", 1));
        send(LATER);
        admit(resolved("a", 2));
        sendFor(Duration.ofSeconds(10), TAKEN);
        assertThat(outcomes()).containsExactly("a#1 SUPERSEDED", "a#2 DELIVERED");
    }

    @Test
    void testsAreNeverReplaced() {
        var first = Notifications.of("test", 1, Kind.TEST, Severity.INFO, T0);
        var second = Notifications.of("test", 2, Kind.TEST, Severity.INFO, T0);
        admit(first, second);
        send(LATER);
        sendFor(Duration.ofSeconds(10), TAKEN);
        assertThat(outcomes()).containsExactly("test#1 DELIVERED", "test#2 DELIVERED");
    }

    @Test
    void aFailingChannelBacksOff() {
        admit(page("a", 1));
        sendFor(Duration.ofMinutes(10), LATER);
        // 1, 2, 4, 8, 16, 32 s and then 60 s, each give or take a fifth.
        assertThat(sent).hasSizeBetween(13, 19);
    }

    @Test
    void aRequestedBackoffIsKept() {
        admit(page("a", 1));
        send(new Receipt.RetryLater("429", Optional.of(Duration.ofSeconds(30))));
        sendFor(Duration.ofSeconds(30), TAKEN);
        assertThat(sent).hasSize(1);
        send(TAKEN);
        assertThat(outcomes()).containsExactly("a#1 DELIVERED");
        assertThat(deliveries.getLast().attempt()).isEqualTo(2);
    }

    @Test
    void aRequestedBackoffIsLimited() {
        admit(page("a", 1));
        send(new Receipt.RetryLater("429", Optional.of(Duration.ofDays(1))));
        now = now.plus(Backoff.MAX_REQUESTED);
        send(TAKEN);
        assertThat(outcomes()).contains("a#1 DELIVERED");
    }

    @Test
    void anOutageIsReportedOnce() {
        admit(page("a", 1));
        sendFor(Duration.ofSeconds(60), LATER);
        assertThat(outcomes()).isEmpty();
        sendFor(Duration.ofMinutes(10), LATER);
        assertThat(outcomes()).containsExactly("a#1 FAILING");
        assertThat(deliveries.getFirst().detail()).isEqualTo("503");
        sendFor(Duration.ofMinutes(2), TAKEN);
        admit(page("b", 1));
        sendFor(Duration.ofMinutes(10), LATER);
        assertThat(outcomes()).containsExactly("a#1 FAILING", "a#1 DELIVERED", "b#1 FAILING");
    }

    @Test
    void aRequestedBackoffDoesNotDelayTheReport() {
        admit(page("a", 1));
        send(new Receipt.RetryLater("429", Optional.of(Duration.ofMinutes(10))));
        now = now.plus(PATIENCE);
        send(LATER);
        assertThat(outcomes()).containsExactly("a#1 FAILING");
    }

    @Test
    void anotherChannelTakesOverAfterTheBackupTime() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        sendFor(PATIENCE, LATER, TAKEN);
        assertThat(outcomes()).isEmpty();
        send(LATER, TAKEN);
        assertThat(outcomes()).containsExactly("a#1 HANDED_OVER");
        assertThat(deliveries.getFirst().via()).isEqualTo("mail");
        assertThat(deliveries.getFirst().detail()).isEqualTo("pager: 503");
    }

    @Test
    void theFailedChannelIsTriedAgainWithLaterNotifications() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        sendFor(PATIENCE.plusSeconds(1), LATER, TAKEN);
        sent.clear();
        admit(page("b", 1));
        send(LATER, TAKEN);
        assertThat(sent).containsExactly("mail b#1");
        now = now.plusSeconds(90);
        admit(page("c", 1));
        send(LATER, TAKEN);
        assertThat(sent).containsExactly("mail b#1", "pager c#1", "mail c#1");
        now = now.plusSeconds(90);
        admit(page("d", 1));
        send(TAKEN, TAKEN);
        assertThat(outcomes()).containsExactly("a#1 HANDED_OVER", "b#1 HANDED_OVER", "c#1 HANDED_OVER",
                "d#1 DELIVERED");
    }

    @Test
    void ifBothChannelsFailThatIsReportedAndBothAreTried() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        sendFor(Duration.ofMinutes(5), LATER, LATER);
        assertThat(outcomes()).containsExactly("a#1 FAILING");
        assertThat(sent).contains("pager a#1", "mail a#1");
        sendFor(Duration.ofMinutes(2), LATER, TAKEN);
        assertThat(outcomes()).containsExactly("a#1 FAILING", "a#1 HANDED_OVER");
    }

    @Test
    void aRejectedPageDelaysNothingAndIsRetriedUntilItIsAccepted() {
        admit(page("a", 1));
        send(REJECTED);
        admit(warn("b", 1), page("c", 1));
        send(TAKEN);
        assertThat(outcomes()).containsExactly("a#1 FAILING", "c#1 DELIVERED", "b#1 DELIVERED");

        sendFor(Duration.ofSeconds(31), TAKEN);

        assertThat(outcomes()).endsWith("a#1 DELIVERED");
        assertThat(deliveries).extracting(Delivery::rejections)
                .endsWith(Delivery.Rejections.SOME, Delivery.Rejections.PAGES, Delivery.Rejections.NONE);
    }

    /** Starts a new process, which consumes the page again and knows only the receipts. */
    private void restartWith(Notification page) {
        queue = queue(RateLimit.DEFAULT, "mail");
        queue.add(0, page, List.copyOf(deliveries));
        sent.clear();
    }

    /** An operator who corrects a key usually restarts the process. */
    @Test
    void aPageThatOnlyTheBackupHasAcceptedReachesThePagerAfterARestart() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        send(REJECTED, TAKEN);

        restartWith(page("a", 1));
        sendFor(Duration.ofMinutes(1), TAKEN, TAKEN);
        assertThat(sent).containsExactly("pager a#1");

        restartWith(page("a", 1));
        assertThat(queue.oldest()).isEmpty();
    }

    @Test
    void aRestartDoesNotRepeatThePageOfAResolvedIncident() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        send(REJECTED, TAKEN);
        admit(resolved("a", 2));
        send(REJECTED, TAKEN);

        restartWith(page("a", 1));

        assertThat(queue.oldest()).isEmpty();
    }

    @Test
    void aRejectedEventDoesNotHoldBackTheNextOneOfItsAlert() {
        admit(Notifications.of("event/a", 1, Kind.EVENT, Severity.PAGE, T0));
        send(REJECTED);
        admit(Notifications.of("event/a", 2, Kind.EVENT, Severity.PAGE, T0));
        send(TAKEN);
        assertThat(outcomes()).containsExactly("event/a#1 FAILING", "event/a#2 DELIVERED");

        now = now.plus(ChannelQueue.RETRY_FOR).plusSeconds(1);
        send(REJECTED);
        assertThat(outcomes()).endsWith("event/a#1 REJECTED");
        assertThat(queue.oldest()).isEmpty();
    }

    @Test
    void rejectedEventsMakeRoomForAPage() {
        queue = queue(new RateLimit(Duration.ofMillis(1), 2 * ChannelQueue.MAX_SIZE));
        for (int i = 0; i < ChannelQueue.MAX_SIZE; i++) {
            admit(Notifications.of("event/" + i, 1, Kind.EVENT, Severity.PAGE, T0));
        }
        send(REJECTED);
        assertThat(queue.isFull()).isFalse();
    }

    @Test
    void aResolutionIsRetriedOnAChannelThatHasAcceptedThePage() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        send(TAKEN, TAKEN);
        admit(resolved("a", 2));
        sendFor(Duration.ofMinutes(10), REJECTED, TAKEN);

        sendFor(Duration.ofMinutes(5), TAKEN, TAKEN);

        assertThat(outcomes()).containsExactly("a#1 DELIVERED", "a#2 HANDED_OVER", "a#2 DELIVERED");
        assertThat(queue.oldest()).isEmpty();
    }

    @Test
    void aChannelThatRejectsEveryResolutionIsReportedOnce() {
        for (String incident : List.of("a", "channel/pager")) {
            admit(page(incident, 1));
            send(TAKEN);
            admit(resolved(incident, 2));
            sendFor(Duration.ofMinutes(1), REJECTED);
        }
        assertThat(outcomes()).containsExactly("a#1 DELIVERED", "a#2 FAILING", "channel/pager#1 DELIVERED");
        assertThat(deliveries.getLast().rejections()).isEqualTo(Delivery.Rejections.SOME);
    }

    @Test
    void aBackupThatFailsAgainIsReportedAgain() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        sendFor(Duration.ofMinutes(2), LATER, LATER);
        sendFor(Duration.ofMinutes(2), LATER, TAKEN);
        admit(page("b", 1));
        sendFor(Duration.ofMinutes(2), LATER, LATER);
        assertThat(outcomes()).containsExactly("a#1 FAILING", "a#1 HANDED_OVER", "b#1 FAILING");
    }

    @Test
    void aNotificationThatTheSecondChannelRejectsWaitsForTheFirst() {
        queue = queue(RateLimit.DEFAULT, "mail");
        admit(page("a", 1));
        sendFor(Duration.ofMinutes(2), LATER, new Receipt.Rejected("too large"));
        assertThat(sent.stream().filter("mail a#1"::equals)).hasSize(2);
        assertThat(outcomes()).containsExactly("a#1 FAILING");
        sendFor(Duration.ofMinutes(2), TAKEN, REJECTED);
        assertThat(outcomes()).containsExactly("a#1 FAILING", "a#1 DELIVERED");
    }

    @Test
    void anOldHeartbeatIsNotSent() {
        admit(Notifications.of("heartbeat", 1, Kind.HEARTBEAT, Severity.INFO, T0.minusSeconds(61)),
                Notifications.of("heartbeat", 2, Kind.HEARTBEAT, Severity.INFO, T0.minusSeconds(60)));
        send(TAKEN);
        assertThat(outcomes()).containsExactly("heartbeat#1 EXPIRED", "heartbeat#2 DELIVERED");
    }

    @Test
    void aClockThatIsSetBackDoesNotStopTheQueue() {
        admit(page("a", 1));
        send(LATER);
        now = now.minus(Duration.ofHours(1));
        send(TAKEN);
        assertThat(sent).hasSize(1);
        sendFor(Duration.ofSeconds(2), TAKEN);
        assertThat(outcomes()).containsExactly("a#1 DELIVERED");
    }
}
