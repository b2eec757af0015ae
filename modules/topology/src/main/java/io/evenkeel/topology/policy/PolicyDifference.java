package io.evenkeel.topology.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.time.Durations;
import io.evenkeel.events.json.Json;
import io.evenkeel.topology.state.StateJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Describes to an operator in which settings two policies differ. */
public final class PolicyDifference {

    /** The maximum number of differences to list. */
    private static final int NAMED = 3;

    private PolicyDifference() {}

    /** Returns a text such as {@code decision.armed is true in the file and false in the policy in force}. */
    public static String between(PolicySet file, PolicySet inForce) {
        var mine = settings(file);
        var theirs = settings(inForce);
        var keys = new TreeSet<>(mine.keySet());
        keys.addAll(theirs.keySet());
        var lines = new ArrayList<String>();
        for (String key : keys) {
            String here = mine.getOrDefault(key, "not set");
            String there = theirs.getOrDefault(key, "not set");
            if (!here.equals(there)) {
                lines.add(key + " is " + here + " in the file and " + there + " in the policy in force");
            }
        }
        return String.join("; ", lines.subList(0, Math.min(NAMED, lines.size())))
                + (lines.size() > NAMED ? "; and " + (lines.size() - NAMED) + " more" : "");
    }

    private static SortedMap<String, String> settings(PolicySet policies) {
        var settings = new TreeMap<String, String>();
        var withoutRevision = policies.withRevision(PolicySet.NO_REVISION);
        collect("decision", tree(withoutRevision.decision()), settings);
        withoutRevision.clusters().forEach((cluster, health) -> collect("clusters." + cluster, tree(health), settings));
        return settings;
    }

    private static JsonNode tree(Object value) {
        return Json.tree(new String(StateJson.write(value), UTF_8));
    }

    private static void collect(String path, JsonNode node, SortedMap<String, String> settings) {
        if (node.isObject()) {
            node.properties().forEach(field -> collect(path + "." + field.getKey(), field.getValue(), settings));
        } else {
            settings.put(key(path), node.isTextual() ? text(node.asText()) : node.toString());
        }
    }

    /** Maps a JSON path to its key in the configuration file, which has fewer levels. */
    private static String key(String path) {
        return path.replace("decision.safety.", "decision.")
                .replace("decision.failover.after", "decision.failOverAfter")
                .replace("decision.failover.atFailedPercent", "decision.failOverAtPercent")
                .replace(".cluster.searches.stalledAfter", ": the failOverAfter of its services")
                .replace(".cluster.searches.", ".health.")
                .replace("decision.failover.on", "decision.failOverOn");
    }

    private static String text(String value) {
        return value.startsWith("PT") ? Durations.text(Duration.parse(value)) : value;
    }
}
