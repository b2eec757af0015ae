package io.evenkeel.core.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Periods that do not count toward delays. During a gap, Kafka or Evenkeel was down, or a clock jumped ahead. The
 * records do not show which, so nothing proves that the time really passed.
 *
 * @param periods the gaps, in any order; they may overlap
 */
public record Gaps(List<Gap> periods) {

    public static final Gaps NONE = new Gaps(List.of());

    public record Gap(Instant from, Instant to) {

        /** Returns the time that both periods have in common, or empty if there is none. */
        public Optional<Gap> overlap(Gap other) {
            var start = from.isAfter(other.from) ? from : other.from;
            var end = to.isBefore(other.to) ? to : other.to;
            return start.isBefore(end) ? Optional.of(new Gap(start, end)) : Optional.empty();
        }
    }

    public Gaps {
        periods = periods.stream().sorted(Comparator.comparing(Gap::from)).toList();
    }

    public Gaps plus(List<Gap> more) {
        return new Gaps(Stream.concat(periods.stream(), more.stream()).toList());
    }

    /** Returns the parts of the gaps that lie after this time. Null keeps all of them. */
    public Gaps since(@Nullable Instant time) {
        if (time == null) {
            return this;
        }
        return new Gaps(periods.stream().flatMap(gap -> gap.overlap(new Gap(time, gap.to())).stream()).toList());
    }

    /** Returns the time that the gaps cover together. */
    public Duration total() {
        if (periods.isEmpty()) {
            return Duration.ZERO;
        }
        var start = periods.getFirst().from();
        var end = Collections.max(periods.stream().map(Gap::to).toList());
        return span(start, end).minus(between(start, end));
    }

    /** Returns the parts of the gaps that also lie in one of the other gaps. */
    public Gaps within(Gaps others) {
        var common = new ArrayList<Gap>();
        for (var gap : periods) {
            others.periods.forEach(other -> gap.overlap(other).ifPresent(common::add));
        }
        return new Gaps(common);
    }

    /** Returns the time from start to end, excluding gaps. Returns zero if the end is not after the start. */
    public Duration between(Instant start, Instant end) {
        var counted = Duration.ZERO;
        var at = start;
        for (var gap : periods) {
            counted = counted.plus(span(at, gap.from().isBefore(end) ? gap.from() : end));
            at = gap.to().isAfter(at) ? gap.to() : at;
        }
        return counted.plus(span(at, end));
    }

    /** Returns when a wait ends, assuming that no further gap occurs. */
    public Instant after(Instant start, Duration wait) {
        var left = wait;
        var at = start;
        for (var gap : periods) {
            var before = span(at, gap.from());
            if (before.compareTo(left) >= 0) {
                break;
            }
            left = left.minus(before);
            at = gap.to().isAfter(at) ? gap.to() : at;
        }
        return at.plus(left);
    }

    /** Returns when a window of this length began, excluding gaps. */
    public Instant before(Instant end, Duration window) {
        var left = window;
        var at = end;
        for (var gap : periods.stream().sorted(Comparator.comparing(Gap::to).reversed()).toList()) {
            var since = span(gap.to(), at);
            if (since.compareTo(left) >= 0) {
                break;
            }
            left = left.minus(since);
            at = gap.from().isBefore(at) ? gap.from() : at;
        }
        return at.minus(left);
    }

    private static Duration span(Instant from, Instant to) {
        return to.isAfter(from) ? Duration.between(from, to) : Duration.ZERO;
    }
}
