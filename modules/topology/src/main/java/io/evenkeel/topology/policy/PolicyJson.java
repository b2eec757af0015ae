package io.evenkeel.topology.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.Quorum;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.json.Json;
import io.evenkeel.topology.state.StateJson;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.errors.SerializationException;

/**
 * Serializes policies as JSON with a fixed key order, so that equal policies produce equal text. The JSON contains no
 * secrets and no addresses.
 */
public final class PolicyJson {

    /**
     * The maximum number of characters of a policy in one Kafka record. A longer policy is split into parts, because by
     * default Kafka accepts records of up to 1 MiB.
     */
    private static final int PART = 250_000;

    private PolicyJson() {}

    /**
     * The JSON form of a policy. Clusters with equal health settings are grouped, so that the settings that most
     * clusters of a fleet share are written only once.
     */
    record Content(HealthPolicy others, List<Profile> clusters, DecisionPolicy decision) {

        static Content of(PolicySet policies) {
            var profiles = new LinkedHashMap<HealthPolicy, List<String>>();
            policies.clusters()
                    .forEach(
                            (cluster, health) -> profiles.computeIfAbsent(health, _ -> new ArrayList<>()).add(cluster));
            return new Content(policies.others(),
                    profiles.entrySet()
                            .stream()
                            .map(profile -> new Profile(profile.getValue(), profile.getKey()))
                            .toList(),
                    policies.decision());
        }

        PolicySet policies() {
            var byCluster = new TreeMap<String, HealthPolicy>();
            clusters.forEach(profile -> profile.ids().forEach(id -> byCluster.put(id, profile.health())));
            return new PolicySet(others, byCluster, decision);
        }
    }

    record Profile(List<String> ids, HealthPolicy health) {}

    /** Returns the policies with their revision set to the hash of their content. */
    public static PolicySet revised(PolicySet policies) {
        return policies.withRevision(hash(text(policies)));
    }

    /** Splits a policy into records, in the order in which they must be published. */
    public static List<PolicyRecord> records(PolicySet policies, Author publishedBy) {
        String text = text(policies);
        int parts = (text.length() + PART - 1) / PART;
        return IntStream.range(0, parts)
                .mapToObj(part -> new PolicyRecord(policies.revision(), part + 1, parts,
                        text.substring(part * PART, Math.min(text.length(), (part + 1) * PART)), publishedBy))
                .toList();
    }

    /**
     * Parses a published policy.
     *
     * @param content the concatenated content of all parts
     * @throws SerializationException if this version cannot read it, or a value is out of range
     */
    public static PolicySet read(String revision, String content) {
        return StateJson.readComplete(Content.class, content.getBytes(UTF_8)).policies().withRevision(revision);
    }

    /**
     * Leaves out {@code rebuildWithin}, {@code quorum} and {@code appends} while they have their defaults. Otherwise
     * each version would give an unchanged file another revision, and PolicyDiffers would fire during an upgrade and
     * after a rollback.
     */
    private static String text(PolicySet policies) {
        var content = Content.of(policies.withRevision(PolicySet.NO_REVISION));
        var json = Json.tree(new String(StateJson.write(content), UTF_8));
        if (policies.decision().safety().rebuildWithin().equals(SafetyPolicy.defaults().rebuildWithin())) {
            json.withObject("/decision/safety").remove("rebuildWithin");
        }
        for (var entry : json.findParents("appends")) {
            if (entry.path("appends").isNull()) {
                ((ObjectNode) entry).remove("appends");
            }
        }
        for (var entry : json.findParents("quorum")) {
            if (entry.path("quorum").asText().equals(Quorum.CONFIGURED.name())) {
                ((ObjectNode) entry).remove("quorum");
            }
        }
        return json.toString();
    }

    /** The first 12 hex digits of the SHA-256 of a text. */
    public static String hash(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)), 0, 6);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
