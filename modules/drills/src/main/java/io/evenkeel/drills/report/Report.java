package io.evenkeel.drills.report;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What happened in a drill or an incident. This is the JSON of {@code --output json}.
 *
 * @param startedAt of the fault. All other times count from here
 * @param verdict null for an incident
 * @param reasons why it has not passed
 * @param clients empty for an incident
 */
public record Report(String id, String title, String description, Instant startedAt, Duration length,
        DrillRun.@Nullable Status verdict, List<String> reasons, List<Objective> objectives,
        List<ClientFigures> clients, Course course) {

    /** @param name such as {@code RTO of the client 'DNS'} */
    public record Objective(String name, Duration limit, Duration measured) {

        public boolean isMet() {
            return measured.compareTo(limit) <= 0;
        }

        public String describe() {
            return name + " was " + seconds(measured) + ", the objective is " + Durations.text(limit);
        }
    }

    /** Formats a measurement, such as {@code 150.6 s}. Whole minutes would hide by how much an objective is missed. */
    public static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
