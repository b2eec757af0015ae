package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.state.Table;
import io.evenkeel.core.state.Tables;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Everything that {@link NotificationRules} remember. */
public final class NotificationState {

    private static final String LAST = "last";

    private final Tables tables = new Tables();
    private final Table<Alert> alerts = tables.table("alert", Alert.class);
    private final Table<AlertGroup> groups = tables.table("group", AlertGroup.class);
    private final Table<Instant> explained = tables.table("explained", Instant.class);
    private final Table<StandingOrder> silences = tables.table("silence", StandingOrder.class);
    private final Table<SentHeartbeat> heartbeats = tables.table("heartbeat", SentHeartbeat.class);

    /** @param sequence counts up from 1 */
    public record SentHeartbeat(int sequence, Instant at) {}

    /** All tables, to store and load them. */
    public Tables tables() {
        return tables;
    }

    /** By key: alerts that fire, and resolved ones until their notification is sent. */
    Table<Alert> alerts() {
        return alerts;
    }

    /** By key of an alert: until when a hold or a greater failure explained it. */
    Table<Instant> explained() {
        return explained;
    }

    /** By {@link AlertGroup#key}. */
    Table<AlertGroup> groups() {
        return groups;
    }

    /** Who has acknowledged an alert, by the key of the alert. */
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

    /** By {@link StandingOrder#key()}. */
    Table<StandingOrder> silences() {
        return silences;
    }

    /** Null before the first one. */
    @Nullable
    SentHeartbeat lastHeartbeat() {
        return heartbeats.get(LAST);
    }

    void put(SentHeartbeat heartbeat) {
        heartbeats.put(LAST, heartbeat);
    }
}
