package io.evenkeel.cli.status;

import io.evenkeel.admin.ActiveOverrides;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.admin.status.Headline;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.server.config.EvenkeelConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@code evenkeel status} shows if it cannot read the whole state: the cause, and the overrides. An operator must
 * be able to see a hold while the schema registry or the pipeline is down, and the overrides need only Kafka.
 *
 * @param overrides null if they cannot be read either
 */
record PartialStatus(Headline headline, @Nullable ActiveOverrides overrides) {

    /** Reads the overrides after the read of the whole state has failed. */
    static PartialStatus read(FleetView fleet, EvenkeelConfig settings, ReadFailedException failed) {
        var headline = new Headline(Headline.Verdict.UNKNOWN,
                "UNKNOWN: " + settings.explain(failed).orElse(failed.getMessage()));
        // If Kafka does not respond, a second read would only wait as long again.
        if (KafkaFailures.isTimeout(failed) && !failed.isRegistryDown()) {
            return new PartialStatus(headline, null);
        }
        try {
            return new PartialStatus(headline, fleet.overrides());
        } catch (ReadFailedException _) {
            return new PartialStatus(headline, null);
        }
    }

    /** Returns the fields that are known, with the names that they have in the whole status. */
    Map<String, Object> json() {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("headline", headline);
        if (overrides != null) {
            fields.put("overrides", rows(overrides));
        }
        return fields;
    }

    String text() {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        out.println(headline.text());
        if (overrides != null) {
            StatusReport.printOverrides(out, rows(overrides), overrides.now());
        }
        return text.toString();
    }

    private static List<OverrideRow> rows(ActiveOverrides overrides) {
        return overrides.all().stream().map(OverrideRow::of).toList();
    }
}
