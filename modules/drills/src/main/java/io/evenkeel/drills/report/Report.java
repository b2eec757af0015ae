package io.evenkeel.drills.report;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The report on a drill or an incident. {@code --output json} prints this record.
 *
 * @param id null for a drill that was refused before it started
 * @param startedAt the start of the fault. All other times are relative to it
 * @param verdict null for an incident
 * @param reasons why the drill did not pass
 * @param clients empty for an incident
 * @param notes what the operator must know even if the drill has passed, such as when writes were rejected
 */
public record Report(@Nullable String id, String title, String description, Instant startedAt, Duration length,
        DrillRun.@Nullable Status verdict, List<String> reasons, List<Objective> objectives,
        List<ClientFigures> clients, RecoveryTimeline course, List<String> notes) {

    /**
     * A time limit that the drill must meet, and the time that was measured.
     *
     * @param name such as {@code RTO of the client 'Evenkeel, queued'}
     */
    public record Objective(String name, Duration limit, Duration measured) {

        public boolean isMet() {
            return measured.compareTo(limit) <= 0;
        }

        public String describe() {
            return name + " was " + ReportTimes.seconds(measured) + ", the objective is " + Durations.text(limit);
        }
    }
}
