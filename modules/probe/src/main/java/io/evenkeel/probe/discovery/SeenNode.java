package io.evenkeel.probe.discovery;

import io.evenkeel.core.cluster.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster as Elasticsearch lists it.
 *
 * @param ephemeralId changes with each start of the process
 * @param roles empty if the node did not report them
 * @param url null when it is not known, or can't be reached. The member has the reason
 */
record SeenNode(Member member, String ephemeralId, @Nullable String url, Optional<Set<String>> roles,
        Map<String, String> attributes) {

    /** The attribute with the address at which other nodes reach it. Elasticsearch's filters use the same name. */
    static final String IP = "_publish_ip";

    SeenNode {
        attributes = Map.copyOf(attributes);
    }

    /** Each member that Elasticsearch lists has one. */
    String id() {
        return Objects.requireNonNull(member.id());
    }

    String name() {
        return member.name();
    }

    /** Empty also if the attribute is set to an empty text, as templates write it. */
    Optional<String> attribute(String key) {
        return Optional.ofNullable(attributes.get(key)).filter(value -> !value.isEmpty());
    }

    SeenNode withAttribute(String key, String value) {
        var next = new HashMap<>(attributes);
        next.put(key, value);
        return new SeenNode(member, ephemeralId, url, roles, next);
    }

    SeenNode unreachable(String problem) {
        return new SeenNode(new Member(id(), name(), problem), ephemeralId, null, roles, attributes);
    }
}
