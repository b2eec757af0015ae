package io.evenkeel.actions.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Records in a cluster what Evenkeel has changed there, so that it undoes nothing of others. Write it before the
 * change, and remove it after the undo.
 *
 * <p>
 * A note is an empty component template. That is a part of the cluster state, so it needs no shard, and it affects no
 * index. Amazon OpenSearch Service would refuse a cluster setting of our own.
 */
record ClusterNote(ClusterSession session, String name) {

    private static final String TEMPLATES = "/_component_template";

    /** The name of a template must not have capitals, but two subjects may differ only in them. */
    static ClusterNote about(ClusterSession session, String kind, String subject) {
        return new ClusterNote(session,
                "evenkeel-" + kind + "-" + subject.replaceAll("[A-Z]", "~$0").toLowerCase(Locale.ROOT));
    }

    /** Empty if there is no note. */
    SortedSet<String> read() throws CallFailedException {
        // A request for one name could answer 404, and so could a proxy.
        var templates = session.get(TEMPLATES
                + "?filter_path=component_templates.name,component_templates.component_template._meta.evenkeel");
        return templates.path("component_templates")
                .valueStream()
                .filter(template -> template.path("name").asText().equals(name))
                .flatMap(template -> template.at("/component_template/_meta/evenkeel").valueStream())
                .map(JsonNode::asText)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without values, it removes the note. */
    void write(Collection<String> values) throws CallFailedException {
        if (!values.isEmpty()) {
            session.put(TEMPLATES + "/" + name, Map.of("template", Map.of(), "_meta", Map.of("evenkeel", values)));
        } else if (!read().isEmpty()) {
            session.change("DELETE", TEMPLATES + "/" + name, null);
        }
    }
}
