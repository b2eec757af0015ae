package io.evenkeel.core.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.notification.Notification.Kind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Invariants of random histories: the sequences of an incident have no gap and end with RESOLVED, suppressed alerts are
 * not sent, everything else is sent, and the state is empty at the end.
 */
class NotificationHistoryTest {

    private static final List<String> SUBJECTS = List.of("primary", "primary/d1", "primary/d2", "primary/m3",
            "standby/d1", "standby", "*/zone/z1", "*/circuit-breaker");

    private static NotificationPolicy policy() {
        return NotificationWorld.policy(
                NotificationWorld.route("route.routes[0]", List.of("pager", "chat"), "severity=page"),
                NotificationWorld.route("route.routes[1]", List.of("team"), "cluster=primary"));
    }

    private final NotificationWorld world = new NotificationWorld(policy());

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void everyHistoryKeepsTheInvariants(long seed) {
        var random = new Random(seed);
        for (int step = 0; step < 3_000; step++) {
            int before = world.sent.size();
            happen(random);
            assertNothingSuppressedIsSent(before);
        }
        List.of("*", "primary", "primary/d1", "name=NodeDown").forEach(world::release);
        world.pass(Duration.ofMinutes(2));
        assertEverythingElseIsSent();
        SUBJECTS.forEach(world::ends);
        world.pass(Duration.ofMinutes(2));
        assertThat(world.remembersNothing()).isTrue();
        assertEachIncidentIsWhole();
    }

    private void happen(Random random) {
        String subject = SUBJECTS.get(random.nextInt(SUBJECTS.size()));
        switch (random.nextInt(12)) {
            case 0 -> world.silence(List.of("*", "primary", "primary/d1", "name=NodeDown").get(random.nextInt(4)),
                    Duration.ofSeconds(1 + random.nextInt(60)));
            case 1 -> world.release(List.of("*", "primary", "primary/d1", "name=NodeDown").get(random.nextInt(4)));
            case 2 -> world.acknowledge(subject + "@" + (1 + random.nextInt(50)));
            case 3, 4, 5 -> world.pass(Duration.ofSeconds(random.nextInt(20)));
            case 6, 7, 8 -> world.ends(subject);
            default ->
                world.fires(name(subject, random), subject, random.nextBoolean() ? Severity.PAGE : Severity.WARN);
        }
    }

    private static AlertName name(String subject, Random random) {
        if (subject.startsWith("*/zone")) {
            return AlertName.ZONE_IMPAIRED;
        }
        if (subject.equals("*/circuit-breaker")) {
            return AlertName.CIRCUIT_BREAKER_TRIPPED;
        }
        if (subject.contains("/")) {
            return random.nextBoolean() ? AlertName.NODE_DOWN : AlertName.NODE_UNKNOWN;
        }
        return List.of(AlertName.CLUSTER_FAILED, AlertName.CLUSTER_DEGRADED, AlertName.CLUSTER_UNKNOWN)
                .get(random.nextInt(3));
    }

    private void assertNothingSuppressedIsSent(int before) {
        // A step may take longer than a silence, so only the last notification can be checked.
        if (world.sent.size() > before && world.sent.getLast().at().equals(world.now)) {
            var suppression =
                    new Suppression(world.state.alerts().values(), world.state.silences().values(), world.now);
            assertThat(world.sent.getLast().alerts()).filteredOn(Alert::fires).noneMatch(suppression::suppresses);
        }
    }

    private void assertEverythingElseIsSent() {
        var suppression = new Suppression(world.state.alerts().values(), world.state.silences().values(), world.now);
        assertThat(world.state.alerts().values()).filteredOn(alert -> !suppression.suppresses(alert))
                .allSatisfy(alert -> assertThat(world.state.groups().values())
                        .anyMatch(group -> group.hasSent(alert.key())));
        assertThat(SUBJECTS.stream().filter(world::fires).count())
                .isEqualTo(world.state.alerts().values().stream().filter(Alert::fires).count());
    }

    private void assertEachIncidentIsWhole() {
        var last = new HashMap<String, Notification>();
        assertThat(world.sent).hasSizeGreaterThan(100);
        for (var next : world.sent) {
            var before = last.put(next.incident(), next);
            String what = next.id() + " " + next.kind() + " after " + (before == null ? "nothing" : before.kind());
            assertThat(next.sequence()).as(what).isEqualTo(before == null ? 1 : before.sequence() + 1);
            assertThat(before == null).as(what).isEqualTo(next.kind() == Kind.FIRING);
            assertThat(before == null || before.kind() != Kind.RESOLVED).as(what).isTrue();
        }
        assertThat(last.values()).extracting(Notification::kind).containsOnly(Kind.RESOLVED);
    }
}
