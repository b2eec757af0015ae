package io.evenkeel.core.notification;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Set;

/**
 * When a route applies. If {@code from} is later than {@code to}, the hours include midnight and belong to the day on
 * which they begin.
 *
 * @param days at least one
 * @param to exclusive; the same as {@code from} means the whole day
 */
public record OpeningHours(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {

    public OpeningHours {
        days = Set.copyOf(days);
    }

    public boolean openAt(Instant now) {
        var local = now.atZone(zone);
        var time = local.toLocalTime();
        if (from.isBefore(to)) {
            return days.contains(local.getDayOfWeek()) && !time.isBefore(from) && time.isBefore(to);
        }
        return time.isBefore(to)
                ? days.contains(local.getDayOfWeek().minus(1))
                : days.contains(local.getDayOfWeek()) && !time.isBefore(from);
    }
}
