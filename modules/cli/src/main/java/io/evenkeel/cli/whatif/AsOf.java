package io.evenkeel.cli.whatif;

import io.evenkeel.admin.DataAge;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.core.whatif.DecisionSnapshot;
import java.time.Instant;

/** The snapshot that a report is based on, with the current time to compute its age. */
public record AsOf(DecisionSnapshot present, Instant now) {

    public DataAge age() {
        return new DataAge(present.asOf(), now);
    }

    @Override
    public String toString() {
        return "as of " + present.asOf() + ", " + ReportTimes.relative(present.asOf(), now) + "; policy "
                + present.policies().revision();
    }
}
