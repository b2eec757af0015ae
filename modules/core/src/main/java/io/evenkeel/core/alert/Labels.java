package io.evenkeel.core.alert;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The names of the alert labels, which routes, silences and inhibition match on. */
public final class Labels {

    /** The label of an {@link AlertName}. Every alert has it. */
    public static final String NAME = "name";
    public static final String CLUSTER = "cluster";
    /** The service whose primary or standby the cluster is. */
    public static final String SERVICE = "service";
    public static final String ZONE = "zone";
    public static final String NODE = "node";
    public static final String VANTAGE = "vantage";
    public static final String CHANNEL = "channel";
    /** The part of {@code run} that is stalled or reports the problem, such as {@code health} or {@code indices}. */
    public static final String PART = "part";
    /** The name of the running drill that explains the alert. */
    public static final String DRILL = "drill";
    /** {@value #NO_IMPACT} on the alert about a cluster whose problem affects no client. Otherwise it is absent. */
    public static final String IMPACT = "impact";
    public static final String NO_IMPACT = "none";
    /** {@code page}, {@code warn} or {@code info}. Not stored, but derived from {@link Alert#severity}. */
    public static final String SEVERITY = "severity";

    /** What the alert is about. Not stored, but derived from {@link Alert#subject}. Only silences match on it. */
    public static final String SUBJECT = "subject";

    public static final List<String> ALL =
            List.of(NAME, SEVERITY, CLUSTER, SERVICE, ZONE, NODE, VANTAGE, CHANNEL, PART, DRILL, IMPACT);

    private Labels() {}

    /** @param labels alternating names and values; a label with an empty value is omitted */
    static SortedMap<String, String> of(AlertName name, String... labels) {
        var all = new TreeMap<String, String>();
        all.put(NAME, name.label());
        for (int i = 0; i < labels.length; i += 2) {
            if (!labels[i + 1].isEmpty()) {
                all.put(labels[i], labels[i + 1]);
            }
        }
        return all;
    }
}
