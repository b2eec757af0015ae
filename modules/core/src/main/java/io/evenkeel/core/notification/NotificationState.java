package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of {@link NotificationRules}: alerts, their groups, silences and the last heartbeat. Not thread-safe. */
public final class NotificationState {

    private static final String LAST = "last";

    private final Tables tables = new Tables();
    private final Table<Alert> alerts = tables.table("alert", Alert.class);
    private final Table<AlertGroup> groups = tables.table("group", AlertGroup.class);
    private final Table<Instant> explained = tables.table("explained", Instant.class);
    private final Table<OperatorOverride> silences = tables.table("silence", OperatorOverride.class);
    private final Table<SentHeartbeat> heartbeats = tables.table("heartbeat", SentHeartbeat.class);

    /**
     * The most recent heartbeat notification.
     *
     * @param sequence the number of the heartbeat, starting at 1
     */
    public record SentHeartbeat(int sequence, Instant at) {}

    /** Returns all tables, so that the caller can store and load them. */
    public Tables tables() {
        return tables;
    }

    /** The firing alerts, and resolved alerts until their notification is sent, by key. */
    Table<Alert> alerts() {
        return alerts;
    }

    /** When a hold or a broader failure stopped suppressing an alert, by alert key. */
    Table<Instant> explained() {
        return explained;
    }

    /** The groups, by {@link AlertGroup#key}. */
    Table<AlertGroup> groups() {
        return groups;
    }

    /** Returns who has acknowledged each alert, by alert key. */
    public Map<String, String> acknowledgements() {
        var names = new TreeMap<String, String>();
        for (var group : groups.values()) {
            String by = group.acknowledgedBy();
            if (by != null) {
                group.members().forEach(alert -> names.put(alert, by));
            }
        }
        return names;
    }

    void put(AlertGroup group) {
        groups.put(group.key(), group);
    }

    /** The silences and silencing holds, by {@link OperatorOverride#key()}. */
    Table<OperatorOverride> silences() {
        return silences;
    }

    /** Returns the last heartbeat, or null before the first. */
    @Nullable
    SentHeartbeat lastHeartbeat() {
        return heartbeats.get(LAST);
    }

    void put(SentHeartbeat heartbeat) {
        heartbeats.put(LAST, heartbeat);
    }
}
