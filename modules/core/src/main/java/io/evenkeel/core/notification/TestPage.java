package io.evenkeel.core.notification;

import io.evenkeel.core.notification.Notification.Kind;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A notification each day that shows that the path to the pager works. If it does not come, a real page would not come
 * either.
 *
 * @param at time of day. If the clocks skip it, the page comes later by as much. If they repeat it, only the first
 *     counts
 * @param days at least one
 */
public record TestPage(List<String> channels, LocalTime at, Set<DayOfWeek> days, ZoneId zone) {

    /** After an outage that lasted longer, the page of the day is left out. */
    static final Duration LATEST = Duration.ofHours(1);

    public TestPage {
        channels = List.copyOf(channels);
        days = Set.copyOf(days);
    }

    /** The day whose test page is due, sent or not. The hour in which it is due may include midnight. */
    Optional<LocalDate> dueAt(Instant now) {
        var today = now.atZone(zone).toLocalDate();
        return Stream.of(today, today.minusDays(1)).filter(day -> days.contains(day.getDayOfWeek())).filter(day -> {
            var begin = day.atTime(at).atZone(zone).toInstant();
            return !now.isBefore(begin) && now.isBefore(begin.plus(LATEST));
        }).findFirst();
    }

    Notification notification(LocalDate day, Instant now) {
        return Notification.plain("test/" + day, 1, Kind.TEST, channels, "Test page of " + day, now);
    }
}
