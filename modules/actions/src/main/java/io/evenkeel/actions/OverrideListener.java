package io.evenkeel.actions;

import io.evenkeel.core.decision.gate.StopSignals;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.events.kafka.TopicReader;
import java.time.Instant;

/** Keeps the overrides in {@link StopSignals} up to date. */
record OverrideListener(StopSignals signals) implements TopicReader.Listener<OverrideRecord> {

    @Override
    public void read(TopicReader.Entry<OverrideRecord> entry) {
        var override = entry.value();
        if (override == null) {
            signals.release(entry.key());
        } else {
            signals.put(override);
        }
    }

    /**
     * Treats an undecodable hold as in force until it is released. The record key still identifies what the hold stops.
     */
    @Override
    public void unreadable(String key, Instant appendedAt) {
        OperatorOverride.unreadable(key, appendedAt).ifPresent(signals::put);
    }
}
