package io.evenkeel.core.delivery;

import static io.evenkeel.core.delivery.Notifications.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.alert.Delivery.Outcome;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random histories; the seed is the test's parameter, so a failing one replays exactly. */
class ChannelQueueHistoryTest {

    private static final Duration INTERVAL = Duration.ofMillis(700);
    private static final int BURST = 3;

    private final Map<Long, Notification> came = new HashMap<>();
    private final Map<Long, Outcome> ends = new HashMap<>();
    private final Map<String, Integer> lastSequence = new HashMap<>();
    private final Map<String, List<Instant>> sentOver = new HashMap<>();
    private final Map<String, Integer> lastTaken = new HashMap<>();
    private final Map<String, Boolean> works = new HashMap<>(Map.of("pager", true, "mail", true));
    private int failings;
    private boolean mayReportFailing = true;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 5, 8, 13, 21, 34, 55, 89, 144, 233})
    @Tag("slow")
    void everyHistoryKeepsTheInvariants(long seed) {
        var random = new SplittableRandom(seed);
        var rate = new RateLimit(INTERVAL, BURST);
        var paths = new ArrayList<ChannelState>();
        paths.add(new ChannelState("pager", rate, Duration.ofSeconds(20)));
        if (seed % 2 == 0) {
            paths.add(new ChannelState("mail", rate, Duration.ofSeconds(20)));
        }
        var queue = new ChannelQueue(paths, random.split());
        var now = T0;
        for (int i = 0; i < 5_000; i++) {
            now = now.plusMillis(random.nextInt(400));
            if (random.nextInt(3) == 0 && !queue.isFull()) {
                comes(queue, random, now);
            }
            if (random.nextInt(100) == 0) {
                works.compute(random.nextBoolean() ? "pager" : "mail", (_, before) -> !Boolean.TRUE.equals(before));
            }
            turn(queue, random, now);

        }
        works.replaceAll((_, _) -> true);
        for (int i = 0; i < 20_000 && queue.oldest().isPresent(); i++) {
            now = now.plusMillis(200);
            turn(queue, new SplittableRandom(0), now);
        }
        assertThat(ends.keySet()).as("each has an end").isEqualTo(came.keySet());
        assertThat(ends.values()).contains(Outcome.DELIVERED, Outcome.SUPERSEDED);
        assertThat(failings).isPositive();
        sentOver.values().forEach(ChannelQueueHistoryTest::rateIsKept);
        supersededOnlyByNewer();
    }

    private void comes(ChannelQueue queue, SplittableRandom random, Instant now) {
        var kind = Kind.values()[random.nextInt(Kind.values().length)];
        var incident = (kind.isIncident() ? "i" : Notification.EVENTS + kind) + random.nextInt(8);
        int sequence = lastSequence.merge(incident, 1, Integer::sum);
        var notification =
                Notifications.of(incident, sequence, kind, random.nextBoolean() ? Severity.PAGE : Severity.WARN, now);
        long offset = came.size() * 2L;
        came.put(offset, notification);
        queue.add(offset, notification);
    }

    private void turn(ChannelQueue queue, SplittableRandom random, Instant now) {
        var step = queue.next(now);
        step.receipts().forEach(this::settled);
        step.attempt().ifPresent(attempt -> {
            var path = attempt.channel().name();
            sentOver.computeIfAbsent(path, _ -> new ArrayList<>()).add(now);
            var notification = attempt.queued().notification();
            assertThat(ends.getOrDefault(attempt.queued().offset(), Outcome.DELIVERED))
                    .as("nothing is sent after it was dropped")
                    .isIn(Outcome.DELIVERED, Outcome.HANDED_OVER);
            var receipt = receipt(path, random);
            if (receipt instanceof Receipt.Accepted && notification.kind().isIncident()) {
                int before = lastTaken.getOrDefault(path + notification.incident(), 0);
                assertThat(notification.sequence()).as("order of an incident").isGreaterThan(before);
                lastTaken.put(path + notification.incident(), notification.sequence());
            }
            if (receipt instanceof Receipt.Accepted) {
                mayReportFailing = true;
            }
            queue.answered(attempt, receipt, now).ifPresent(this::settled);
        });
    }

    private Receipt receipt(String path, SplittableRandom random) {
        if (!Boolean.TRUE.equals(works.get(path))) {
            return new Receipt.RetryLater("down",
                    random.nextInt(5) == 0 ? Optional.of(Duration.ofSeconds(random.nextInt(40))) : Optional.empty());
        }
        return random.nextInt(20) == 19 ? new Receipt.Rejected("no") : new Receipt.Accepted("id");
    }

    private void settled(Delivery receipt) {
        if (receipt.outcome().isEnd()) {
            long offset = came.entrySet()
                    .stream()
                    .filter(each -> each.getValue().id().equals(receipt.incident() + "#" + receipt.sequence()))
                    .findFirst()
                    .orElseThrow()
                    .getKey();
            var before = ends.put(offset, receipt.outcome());
            assertThat(before == null || (before.isAccepted() && receipt.outcome().isAccepted()))
                    .as("one end, but for further channels that accept it")
                    .isTrue();
        } else {
            assertThat(mayReportFailing).as("an outage is reported once").isTrue();
            mayReportFailing = false;
            failings++;
        }
    }

    private static void rateIsKept(List<Instant> sent) {
        for (int i = BURST; i < sent.size(); i++) {
            assertThat(Duration.between(sent.get(i - BURST), sent.get(i))).isGreaterThanOrEqualTo(INTERVAL);
        }
        for (int i = 0; i < sent.size(); i += 50) {
            var from = sent.get(i);
            long within = sent.stream().skip(i).takeWhile(at -> at.isBefore(from.plusSeconds(30))).count();
            assertThat(within).isLessThanOrEqualTo(BURST + 30_000 / INTERVAL.toMillis() + 1);
        }
    }

    private void supersededOnlyByNewer() {
        ends.forEach((offset, outcome) -> {
            if (outcome == Outcome.SUPERSEDED) {
                var old = Objects.requireNonNull(came.get(offset));
                assertThat(old.kind()).isNotIn(Kind.TEST, Kind.EVENT);
                assertThat(came.values()).anyMatch(
                        newer -> newer.incident().equals(old.incident()) && newer.sequence() > old.sequence());
            }
        });
    }
}
