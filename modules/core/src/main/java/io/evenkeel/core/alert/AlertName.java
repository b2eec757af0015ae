package io.evenkeel.core.alert;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import java.util.List;
import java.util.stream.Stream;

/**
 * The kinds of alerts. Each kind has a runbook with the same name in {@code docs/operate/alerts.md}. Routes and
 * silences refer to the labels, so a label must never change.
 */
public enum AlertName {
    /** A majority of the vantage points cannot reach a node. */
    NODE_DOWN("NodeDown"),
    /** Agents cannot reach a node that is still alive. */
    NODE_UNREACHABLE("NodeUnreachable"),
    /** A node responds, but has a full disk, is slow, or returns errors. */
    NODE_UNHEALTHY("NodeUnhealthy"),
    /** A node keeps failing and recovering. */
    NODE_FLAPPING("NodeFlapping"),
    /** Too few vantage points report on a node. */
    NODE_UNKNOWN("NodeUnknown"),
    /** A vantage point publishes no probe results. */
    VANTAGE_SILENT("VantageSilent"),
    /** A vantage point has a local problem, so the failures that it reports are ignored. */
    VANTAGE_UNRELIABLE("VantageUnreliable"),
    /** A cluster serves no searches. */
    CLUSTER_FAILED("ClusterFailed"),
    /** A cluster receives too many searches, so they time out or are rejected. */
    CLUSTER_OVERLOADED("ClusterOverloaded"),
    /** A cluster serves some searches, but too many fail. */
    SEARCHES_FAILING("SearchesFailing"),
    /** Too many searches of a cluster are slow. */
    SEARCHES_SLOW("SearchesSlow"),
    /** The active cluster cannot search an index of the service, or has lost the data of that index. */
    INDEX_UNAVAILABLE("IndexUnavailable"),
    /** A cluster works, but fails Route 53's own check. */
    HEALTH_CHECK_FAILING("HealthCheckFailing"),
    /** A cluster has no elected master. */
    CLUSTER_QUORUM_LOST("ClusterQuorumLost"),
    /** A service runs on its standby or has long been unable to fail over, or no service lists an index. */
    SERVICE_UNPROTECTED("ServiceUnprotected"),
    /** A cluster still serves searches, but is not healthy. */
    CLUSTER_DEGRADED("ClusterDegraded"),
    /** Too few vantage points report on a cluster or can evaluate it. */
    CLUSTER_UNKNOWN("ClusterUnknown"),
    /** No agent can read some of the facts about a cluster, so none of its nodes is replaced. */
    FACTS_MISSING("FactsMissing"),
    /** A rule threw an exception, so Evenkeel takes no action for the cluster. */
    RULE_ERROR("RuleError"),
    /** Many nodes of a cluster fail together. */
    STORM("Storm"),
    /** A node was replaced, and the new node has not joined yet. */
    REPLACEMENT_INCOMPLETE("ReplacementIncomplete"),
    /** The traffic of a service was moved, but clients do not reach the new active cluster yet. */
    FAILOVER_INCOMPLETE("FailoverIncomplete"),
    /** A failover would not work now. */
    FAILOVER_NOT_READY("FailoverNotReady"),
    /** Evenkeel is armed, but has left the traffic of a service to Route 53's own checks. */
    ROUTE53_DECIDES("Route53Decides"),
    /** Neither {@code run} nor an agent is connected to the Region of a primary. */
    REGION_UNREACHABLE("RegionUnreachable"),
    /** The cluster that should take over lacks data, or its data cannot be compared. */
    STANDBY_BEHIND("StandbyBehind"),
    /** Clients still write to the cluster that traffic has left. */
    WRITES_SPLIT("WritesSplit"),
    /** Replication cannot copy an index or rewind a cluster until an operator acts. */
    REPLICATION_STOPPED("ReplicationStopped"),
    /** A rewind has saved writes that the active cluster lacks. */
    UNREPLICATED_WRITES("UnreplicatedWrites"),
    /**
     * The passive cluster is running out of disk space or shards, and retains copies of deleted indices indefinitely.
     */
    RETIRED_COPIES_GROWING("RetiredCopiesGrowing"),
    /** An index has a write block that Evenkeel has not set, or the active cluster is a CCR follower. */
    INDEX_READ_ONLY("IndexReadOnly"),
    /** A switch has left a write block on the passive cluster, or its fence does not lift. */
    WRITES_BLOCKED("WritesBlocked"),
    /** Evenkeel cannot set or renew a write block, or cannot remove one between operations. */
    WRITE_BLOCK_STUCK("WriteBlockStuck"),
    /** Evenkeel cannot remove its write block or its allocation exclusion. */
    CLEANUP_OVERDUE("CleanupOverdue"),
    /** Evenkeel cannot set, renew or remove the fallback alias, which allows searches to fall back to a cluster. */
    FALLBACK_ALIAS_STUCK("FallbackAliasStuck"),
    /** Queued writes became dead letters. */
    WRITES_REJECTED("WritesRejected"),
    /** An index has not accepted its next write for a minute, or further writes would damage it. */
    WRITES_STOPPED("WritesStopped"),
    /** Queued writes are backing up: one cluster does not accept them, or both lag behind the topic. */
    WRITES_LAGGING("WritesLagging"),
    /** A comparison has found documents that differ between the two clusters of a service. */
    DOCUMENTS_DIFFER("DocumentsDiffer"),
    /** Mappings, aliases or other definitions differ between the clusters. */
    DEFINITIONS_DIFFER("DefinitionsDiffer"),
    /** The two clusters of a service cannot be compared although both are up, or the last comparison is too old. */
    COMPARISON_FAILING("ComparisonFailing"),
    /** A queued index has lost writes. */
    RESTORE_NEEDED("RestoreNeeded"),
    /** A queued index has no snapshot that is recent enough for a restore. */
    SNAPSHOT_TOO_OLD("SnapshotTooOld"),
    /** A zone fails as a whole. */
    ZONE_IMPAIRED("ZoneImpaired"),
    /** Too many nodes needed a replacement, so the circuit breaker has stopped all replacements. */
    CIRCUIT_BREAKER_TRIPPED("CircuitBreakerTripped"),
    /** A part of {@code run} makes no progress. {@link Labels#PART} names it. */
    PIPELINE_STALLED("PipelineStalled"),
    /** Evenkeel cannot evaluate any cluster. */
    BLIND("Blind"),
    /** A channel does not deliver notifications. Without {@link Labels#CHANNEL}: no channel delivers pages. */
    CHANNEL_FAILED("ChannelFailed"),
    /** The configuration file of a {@code run} process differs from the active policy. */
    POLICY_DIFFERS("PolicyDiffers"),
    /** A {@code run} process lacks Kafka ACLs that it needs. */
    ACLS_MISSING("AclsMissing"),
    /** A {@code run} process cannot reach the schema registry. */
    REGISTRY_DOWN("RegistryDown"),
    /** The hold file exists on the host of a {@code run} process, so that process takes no action. */
    HOLD_FILE("HoldFile"),
    /** Overrides may have been lost, so Evenkeel is in dry run. */
    OVERRIDES_LOST("OverridesLost"),
    /** The data of a standalone process is outdated, or is lost and Route 53 does not confirm the stored direction. */
    DIRECTION_UNKNOWN("DirectionUnknown"),
    /** A topic has a cleanup policy that loses records. */
    TOPIC_WRONG("TopicWrong"),
    /** A Kafka topic was recreated or truncated, so the position that Evenkeel has stored for it is no longer valid. */
    RECORDS_LOST("RecordsLost"),
    /** A publisher writes records that are not signed, or that its key does not allow. */
    RECORDS_REFUSED("RecordsRefused"),
    /** Kafka's clock has jumped: the rules have processed a timestamp that the clock has not reached yet. */
    CLOCK_JUMPED("ClockJumped"),
    /** A drill was killed, or could not undo its fault. */
    DRILL_INTERRUPTED("DrillInterrupted");

    private final String label;

    AlertName(String label) {
        this.label = label;
    }

    /**
     * Returns whether the alert is a page saying that Evenkeel cannot detect failures, cannot act, or cannot notify
     * anyone. Such a page must be sent to every channel that still works.
     */
    public static boolean isBlindness(Alert alert) {
        return alert.severity() == Alert.Severity.PAGE
                && (isOneOf(alert, PIPELINE_STALLED, BLIND, CLOCK_JUMPED) || reachesNoPager(alert));
    }

    /** Returns whether the alert means that no action would be executed, even if all gates pass. */
    public static boolean stopsActions(Alert alert) {
        return isOneOf(alert, HOLD_FILE)
                || (isOneOf(alert, POLICY_DIFFERS) && alert.label(Labels.PART).equals(RunProblems.ACTIONS))
                || (isOneOf(alert, PIPELINE_STALLED) && alert.label(Labels.PART).equals(RunProblems.ACTIONS));
    }

    /** Returns whether the alert means that every channel for pages has failed. */
    public static boolean reachesNoPager(Alert alert) {
        return isOneOf(alert, CHANNEL_FAILED) && alert.label(Labels.CHANNEL).isEmpty();
    }

    /**
     * Returns whether the alert is a page about more than a single node. Such a page is sent immediately, even if
     * another page of the incident has just been sent.
     */
    public static boolean isUrgent(Alert alert) {
        return alert.severity() == Alert.Severity.PAGE && alert.label(Labels.NODE).isEmpty();
    }

    /** Returns whether the alert is the page about a failed cluster. */
    public static boolean pagesFailure(Alert alert) {
        return alert.severity() == Alert.Severity.PAGE && isOneOf(alert, CLUSTER_FAILED);
    }

    public static boolean isServiceUnprotected(Alert alert) {
        return isOneOf(alert, SERVICE_UNPROTECTED);
    }

    /** Returns whether the alert suggests that the cluster {@code to} could not take over the service, now or soon. */
    public static boolean endangersFailover(Alert alert, ServiceId service, ClusterId to) {
        // For replicated indices, DocumentsDiffer names no cluster, because only the copy can be wrong.
        boolean isAboutCopy = isOneOf(alert, DOCUMENTS_DIFFER) && alert.label(Labels.CLUSTER).isEmpty();
        return (alert.label(Labels.SERVICE).equals(service.value()) && (isAboutCopy || isOneOf(alert, WRITES_BLOCKED,
                INDEX_READ_ONLY, STANDBY_BEHIND, FAILOVER_NOT_READY, DEFINITIONS_DIFFER)))
                || (alert.label(Labels.CLUSTER).equals(to.value()) && isOneOf(alert, CLUSTER_FAILED, CLUSTER_OVERLOADED,
                        CLUSTER_QUORUM_LOST, SEARCHES_FAILING, RESTORE_NEEDED, WRITES_STOPPED, DOCUMENTS_DIFFER));
    }

    /** Returns whether the alert is one of the warnings that are expected after every failover or switch. */
    public static boolean followsEachMove(Alert alert) {
        return alert.severity() != Alert.Severity.PAGE
                && isOneOf(alert, FAILOVER_INCOMPLETE, WRITES_BLOCKED, SERVICE_UNPROTECTED);
    }

    /** Returns whether the alert is the warning about indices that no service lists. It must block nothing. */
    public static boolean warnsOfUnlistedIndices(Alert alert) {
        return isOneOf(alert, SERVICE_UNPROTECTED) && alert.label(Labels.PART).equals(RunProblems.INDICES);
    }

    static boolean isOneOf(Alert alert, AlertName... names) {
        return Stream.of(names).anyMatch(name -> name.label.equals(alert.label(Labels.NAME)));
    }

    /** Returns the name used in the configuration, such as {@code NodeDown}. */
    public String label() {
        return label;
    }

    /** @throws IllegalArgumentException if no kind has this label */
    public static AlertName ofLabel(String label) {
        return Stream.of(values())
                .filter(name -> name.label.equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no alert named " + label));
    }

    /** Returns the labels of all kinds. */
    public static List<String> labels() {
        return Stream.of(values()).map(AlertName::label).toList();
    }
}
