package io.evenkeel.channels.pagerduty;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.notification.Notification;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PagerDutyEventTest {

    private static List<String> events(Notification.Kind kind, int page) {
        var notification = new Notification("primary@1", 5, page, kind, Alert.Severity.PAGE, List.of("pager"),
                new TreeMap<>(), "search is down", List.of(), 0, 0, null, List.of(), Instant.EPOCH, Instant.EPOCH);
        return PagerDutyEvent.of(notification).stream().map(event -> event.path("dedup_key").asText()).toList();
    }

    @Test
    void worseNewsOpensAnotherAlertAndTheEndResolvesAll() {
        assertThat(events(Notification.Kind.UPDATED, 1)).containsExactly("primary@1");
        assertThat(events(Notification.Kind.UPDATED, 2)).containsExactly("primary@1/page-2");
        assertThat(events(Notification.Kind.RESOLVED, 2)).containsExactly("primary@1/page-2", "primary@1");
    }
}
