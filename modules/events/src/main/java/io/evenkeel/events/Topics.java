package io.evenkeel.events;

import io.evenkeel.core.cluster.ServiceId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The topics, with their partitions and clean-up. The broker sets all timestamps
 * ({@code message.timestamp.type=LogAppendTime}), because rules may only compare times of one clock.
 *
 * @param prefix the first part of every name, {@value #DEFAULT_PREFIX} by default; may be empty
 */
public record Topics(String prefix) {

    public static final String DEFAULT_PREFIX = "evenkeel.";

    /**
     * Partitions of topics that are partitioned by cluster or by serial key. A change needs a new version of the topic.
     */
    public static final int SPREAD = 12;

    /**
     * Kafka never compacts the newest segment, which by default covers a week. Readers would have to read all of it.
     */
    public static final String SEGMENT_MS = "segment.ms";

    /** Ten minutes. */
    public static final String SHORT_SEGMENT = "600000";

    private static final String SUFFIX = ".v1";
    private static final String PROBE_RESULTS = "probe-results";
    private static final String DECISIONS = "decisions";
    private static final String DECISION_INPUTS = "decision-inputs";
    private static final Pattern PREFIX = Pattern.compile("[A-Za-z0-9._-]{0,100}");

    public Topics {
        if (!PREFIX.matcher(prefix).matches()) {
            throw new IllegalArgumentException(
                    "topic prefix must be at most 100 of letters, digits, '.', '_' and '-', was '" + prefix + "'");
        }
    }

    public Topics() {
        this(DEFAULT_PREFIX);
    }

    /** Probe results and ticks, partitioned by cluster. */
    public TopicSpec probeResults() {
        return kept(PROBE_RESULTS, SPREAD, 7);
    }

    /** Expected nodes and clusters. Key: {@code cluster/node} or the cluster id; partitioned by cluster. */
    public TopicSpec targets() {
        // A replay of probe results needs the targets of their time.
        return compacted("targets", SPREAD, 7);
    }

    /** Facts that agents read from clusters and from AWS, partitioned by cluster. */
    public TopicSpec clusterFacts() {
        return compacted("cluster-facts", SPREAD, 0);
    }

    /** What the two clusters of a service have of the same indices. Key: service. */
    public TopicSpec dataComparisons() {
        return kept("data-comparisons", 1, 7);
    }

    public TopicSpec policies() {
        return compacted("policies", 1, 0);
    }

    public TopicSpec nodeTransitions() {
        return kept("node-transitions", SPREAD, 90);
    }

    public TopicSpec clusterTransitions() {
        return kept("cluster-transitions", SPREAD, 90);
    }

    public TopicSpec nodeStates() {
        return compacted("node-states", SPREAD, 0);
    }

    public TopicSpec clusterStates() {
        return compacted("cluster-states", SPREAD, 0);
    }

    /** Key: {@code cluster/vantage}; partitioned by cluster. */
    public TopicSpec vantageTransitions() {
        return kept("vantage-transitions", SPREAD, 90);
    }

    /** Up to what time HEALTH has evaluated each partition of {@link #probeResults}. Internal. */
    public TopicSpec healthProgress() {
        return kept("health-progress", SPREAD, 1);
    }

    public TopicSpec failoverTransitions() {
        return kept("failover-transitions", 1, 90);
    }

    public TopicSpec serviceStates() {
        return compacted("service-states", 1, 0);
    }

    /** All inputs of DECISION, copied into one order. Internal. */
    public TopicSpec decisionInputs() {
        return kept(DECISION_INPUTS, 1, 90);
    }

    public TopicSpec decisions() {
        return kept(DECISIONS, 1, 90);
    }

    /** Partitioned by serial key. */
    public TopicSpec actionRequests() {
        return kept("action-requests", SPREAD, 30);
    }

    /** Key: {@code serial key/request id}; partitioned by serial key. Every claim is kept for at least 30 days. */
    public TopicSpec actionOutcomes() {
        return compacted("action-outcomes", SPREAD, 30);
    }

    /** Problems that processes report. ALERT turns them into alerts. */
    public TopicSpec problems() {
        return kept("problems", 1, 30);
    }

    public TopicSpec alerts() {
        return compacted("alerts", 1, 7);
    }

    /** What to send to people, and over which channels. */
    public TopicSpec notifications() {
        return kept("notifications", 1, 30);
    }

    /** Delivery receipts of notifications. */
    public TopicSpec alertDeliveries() {
        return kept("alert-deliveries", 1, 30);
    }

    public TopicSpec standingOrders() {
        // DECISION must still find a release after it was down for days.
        return compacted("standing-orders", 1, 7);
    }

    /** Orders of operators that are about one incident and take effect once. */
    public TopicSpec oneTimeOrders() {
        return kept("one-time-orders", 1, 30);
    }

    /** The runs of drills. Key: the id of the run. */
    public TopicSpec drills() {
        return compacted("drills", 1, 0);
    }

    /** Records that could not be processed, as they were received. Headers say where they came from. */
    public TopicSpec deadLetters() {
        return kept("dead-letters", SPREAD, 30);
    }

    /** The queued writes of one index. Key: the document id. Value: the JSON document, or null to delete it. */
    public TopicSpec writes(ServiceId service, String index, int partitions, Duration retention) {
        return new TopicSpec(writesPrefix() + service.value() + "." + index, partitions,
                Map.of("cleanup.policy", "delete", "retention.ms", Long.toString(retention.toMillis()),
                        "message.timestamp.type", "LogAppendTime"));
    }

    /** The first part of the names of all topics of writes, and of their consumer groups. */
    public String writesPrefix() {
        return prefix + "writes.";
    }

    /** Which writes each queued index has. Key: {@code cluster/index}. Every record is kept for at least 30 days. */
    public TopicSpec writeCheckpoints() {
        return compacted("write-checkpoints", 1, 30);
    }

    /** Without the topics that only queued indices need. */
    public List<TopicSpec> all() {
        return List.of(probeResults(), targets(), clusterFacts(), dataComparisons(), policies(), nodeTransitions(),
                clusterTransitions(), nodeStates(), clusterStates(), vantageTransitions(), healthProgress(),
                failoverTransitions(), serviceStates(), decisionInputs(), decisions(), actionRequests(),
                actionOutcomes(), problems(), alerts(), notifications(), alertDeliveries(), standingOrders(),
                oneTimeOrders(), drills(), deadLetters());
    }

    /**
     * Whether a topic has several types of records, so that its schema subjects are named by topic and record. Works
     * for every prefix.
     */
    public static boolean carriesSeveralTypes(String topic) {
        return Stream.of(PROBE_RESULTS, DECISION_INPUTS, DECISIONS).anyMatch(noun -> topic.endsWith(noun + SUFFIX));
    }

    private TopicSpec kept(String noun, int partitions, int days) {
        return new TopicSpec(prefix + noun + SUFFIX, partitions, Map.of("cleanup.policy", "delete", "retention.ms",
                millis(days), "message.timestamp.type", "LogAppendTime"));
    }

    private TopicSpec compacted(String noun, int partitions, int minimumLagDays) {
        return new TopicSpec(prefix + noun + SUFFIX, partitions,
                Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", millis(minimumLagDays), SEGMENT_MS,
                        minimumLagDays == 0 ? SHORT_SEGMENT : millis(1), "message.timestamp.type", "LogAppendTime"));
    }

    private static String millis(int days) {
        return Long.toString(Duration.ofDays(days).toMillis());
    }
}
