package io.evenkeel.events.signing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.ClusterFacts;
import io.evenkeel.core.facts.DataComparison;
import io.evenkeel.core.probe.ProbeResult;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.TopicContents;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.UndecodableEventException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records to accept from the topics that agents write to.
 *
 * <p>
 * Every agent can write to these topics, so a record must carry a valid signature. A vantage point may publish only its
 * own probe results, and facts and comparisons only about configured clusters and services. Only {@code run} may write
 * ticks. The verdict depends only on the record, so a replay reaches the same verdict. Thread-safe.
 */
public final class Admission {

    /** Accepts every record. Used when no signing keys are configured, so publishers cannot be distinguished. */
    public static final Admission OPEN = new Admission(new Topics(), List.of(), List.of(), List.of());
    /**
     * Larger records from agents are rejected. The limit is enough for the facts of about 1,000 nodes, and is low
     * because facts grow up to 40-fold in a state store.
     */
    static final int MAX_BYTES = 256 * 1024;
    /**
     * Cluster facts and data comparisons that state a higher age are rejected. They are useless, and extreme ages would
     * overflow.
     */
    private static final Duration MAX_AGE = Duration.ofDays(1);

    private final Map<String, TopicSpec<?>> guarded;
    private final TopicContents contents;
    private final List<Signer> signers;
    private final Set<ClusterId> clusters;
    private final Set<ServiceId> services;

    /**
     * Creates the check for the given configuration.
     *
     * @param signers the keys of {@code run} and of each vantage point
     * @throws IllegalArgumentException if two signers have the same key
     */
    public Admission(Topics topics, List<Signer> signers, Collection<ClusterId> clusters,
            Collection<ServiceId> services) {
        for (int i = 0; i < signers.size(); i++) {
            for (var other : signers.subList(0, i)) {
                if (other.hasKeyOf(signers.get(i))) {
                    throw new IllegalArgumentException(
                            other + " and " + signers.get(i) + " must not have the same signingKey");
                }
            }
        }
        this.guarded = topics.writtenByAgents().stream().collect(Collectors.toMap(TopicSpec::name, topic -> topic));
        this.contents = new TopicContents(topics);
        this.signers = List.copyOf(signers);
        this.clusters = Set.copyOf(clusters);
        this.services = Set.copyOf(services);
    }

    /** A raw record, as it is stored in its topic. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    public record Received(String topic, int partition, byte @Nullable [] key, byte @Nullable [] value,
            Headers headers) {}

    public sealed interface Verdict {}

    public record Admitted(Object event) implements Verdict {}

    /**
     * The record must be ignored.
     *
     * @param publisher a human-readable name of the record's signer
     */
    public record Refused(String publisher, String reason) implements Verdict {}

    /** Returns whether the records of this topic must pass {@link #check} before they are used. */
    public boolean guards(String topic) {
        return !signers.isEmpty() && guarded.containsKey(topic);
    }

    /**
     * Checks a record from a {@linkplain #guards guarded} topic.
     *
     * @param decoder is called only for values that have a valid signature
     */
    public Verdict check(Received record, Function<byte[], Object> decoder) {
        String vantage = Signer.vantageIn(record.headers());
        var signer = signers.stream().filter(each -> Objects.equals(each.vantage(), vantage)).findFirst().orElse(null);
        byte[] value = record.value();
        if (signer == null || value == null || !signer.hasSigned(value, record.headers())) {
            return new Refused("an unknown publisher", "it has no valid signature"
                    + (signer == null || vantage == null ? "" : ", and claims to be from " + signer));
        }
        try {
            long size = TopicContents.size(record.key(), value, record.headers());
            require(size <= MAX_BYTES, "it has more than " + MAX_BYTES + " bytes");
            var event = decoder.apply(value);
            contents.check(record.topic(), event);
            if (vantage == null) {
                require(event instanceof Tick, "the pipeline's key signs only ticks");
            } else {
                checkContent(vantage, event);
                checkPlace(record, event);
            }
            return new Admitted(event);
        } catch (UndecodableEventException refused) {
            return new Refused(signer.toString(), String.valueOf(refused.getMessage()));
        }
    }

    private void checkContent(String vantage, Object event) {
        switch (event) {
            // There is no need to check the cluster, because HEALTH keeps no state for unexpected clusters and nodes.
            case ProbeResult result ->
                require(result.source().vantage().equals(vantage), "the record claims to come from another vantage");
            case ClusterFacts facts -> {
                require(clusters.contains(facts.cluster()), "its cluster is not in the pipeline's configuration");
                facts.ages().values().forEach(Admission::checkAge);
            }
            case DataComparison comparison -> {
                require(services.contains(comparison.service())
                        && comparison.sides().stream().allMatch(side -> clusters.contains(side.cluster()))
                        && comparison.checks().stream().allMatch(check -> clusters.contains(check.cluster())),
                        "its service or cluster is not in the pipeline's configuration");
                require(comparison.sides().size() <= 2 && comparison.checks().size() <= 2,
                        "it compares more than two clusters");
                checkAge(comparison.age());
            }
            default -> require(false, "only the pipeline may write a " + event.getClass().getSimpleName());
        }
    }

    private static void checkAge(Duration age) {
        require(!age.isNegative() && age.compareTo(MAX_AGE) <= 0, "its age is negative, or more than a day");
    }

    /**
     * Rejects a record with the wrong key or in the wrong partition, because a replay uses both to find the probe
     * results of a cluster.
     */
    private void checkPlace(Received record, Object event) {
        byte[] key = record.key();
        int partitions = Objects.requireNonNull(guarded.get(record.topic())).partitions();
        require(key != null && new String(key, UTF_8).equals(Keys.of(event))
                && record.partition() == Partitioning.ofEvent(event, partitions),
                "it has the wrong key, or is in the wrong partition");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new UndecodableEventException(UndecodableEventException.Reason.REJECTED, otherwise);
        }
    }
}
