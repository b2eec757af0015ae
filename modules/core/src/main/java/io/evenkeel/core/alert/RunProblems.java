package io.evenkeel.core.alert;

import io.evenkeel.core.alert.Alert.Severity;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.FallbackAliasReading;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.core.time.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the problem reports of a {@code run} or {@code standalone} process about itself. */
public final class RunProblems {

    public static final String HEALTH = "health";
    static final String ACTIONS = "actions";
    static final String INDICES = "indices";
    public static final String ALERT = "alert";
    public static final String TICKS = "ticks";
    public static final String TRANSACTIONS = "transactions";

    /**
     * The severity of a stall for which {@code run} sends the page itself, bypassing Kafka. It is only WARN, so that
     * the ALERT application does not page a second time when it recovers.
     */
    private static final Severity PAGED_DIRECTLY = Severity.WARN;
    /** What the operator of a standalone process can check if one of its parts does not work. */
    public static final String CHECK_OWN_HOST =
            "Check the CPU, memory and disk of Evenkeel's host, and read: journalctl -u evenkeel-standalone";

    private static final String FIND_HANGING = "kafka-transactions.sh find-hanging";

    private RunProblems() {}

    /** @param grants the commands that grant the missing Kafka ACLs; empty if none is missing */
    public static ProblemReported acls(String host, String grants) {
        if (grants.isEmpty()) {
            return ProblemReported.resolved(AlertName.ACLS_MISSING, host, "All required Kafka ACLs are granted");
        }
        return ProblemReported.firing(AlertName.ACLS_MISSING, host, Severity.PAGE,
                "Evenkeel on " + host + " lacks Kafka ACLs, so it may fail to act or to alert",
                List.of("To grant them: " + grants), new Remedy.Diagnose());
    }

    /**
     * Reports that the configuration file of a process differs from the policy in force.
     *
     * @param publish the command that makes the file the policy. It is not suggested as the next command, because the
     *     file may be wrong
     */
    public static ProblemReported policyDiffers(String source, String host, String difference, Remedy publish) {
        return ProblemReported.firing(AlertName.POLICY_DIFFERS, source, Severity.WARN,
                "the configuration file on " + host + " differs from the policy in force",
                List.of(difference + ". To use the file everywhere: " + CommandLine.of(publish)),
                new Remedy.Diagnose());
    }

    /** @param services the services whose {@code dns} differs from the active policy */
    public static ProblemReported dnsDiffers(String source, String host, List<String> services, Remedy publish) {
        return ProblemReported.firing(AlertName.POLICY_DIFFERS, source, Severity.WARN,
                "a failover of " + AlertTexts.services(services) + " may fail: its dns on " + host
                        + " differs from the policy in force",
                List.of("Each process calls Route 53 with the settings of its own file. Correct the file, then restart",
                        "If this file is the right one: " + CommandLine.of(publish)),
                new Remedy.Diagnose()).withLabel(Labels.PART, ACTIONS);
    }

    /** @param outage why the schema registry does not respond, or null if it does */
    public static ProblemReported registry(String host, @Nullable String outage) {
        if (outage == null) {
            return ProblemReported.resolved(AlertName.REGISTRY_DOWN, host,
                    "The schema registry responds, or the process has stopped");
        }
        return ProblemReported.firing(AlertName.REGISTRY_DOWN, host, Severity.WARN,
                "Evenkeel on " + host + " cannot reach the schema registry",
                List.of("Pages and failovers still work. A process on a new host cannot start", "Reason: " + outage),
                new Remedy.Diagnose());
    }

    public static ProblemReported holdFile(String host, String file, boolean exists) {
        if (!exists) {
            return ProblemReported.resolved(AlertName.HOLD_FILE, host,
                    "The file is deleted, or its process has stopped");
        }
        return ProblemReported.firing(AlertName.HOLD_FILE, host, Severity.PAGE,
                "the HOLD file " + file + " on " + host + " stops all actions",
                List.of("To let Evenkeel act again, delete it on that host"), null);
    }

    /** @param topics the names of the affected topics; empty if all are correct */
    public static ProblemReported wrongTopics(List<String> topics) {
        if (topics.isEmpty()) {
            return ProblemReported.resolved(AlertName.TOPIC_WRONG, "kafka", "All topics have the right cleanup.policy");
        }
        return ProblemReported.firing(AlertName.TOPIC_WRONG, "kafka", Severity.PAGE,
                "Kafka will delete records that Evenkeel needs: topics have the wrong cleanup.policy",
                List.of("Topics: " + String.join(", ", topics),
                        "Apply the settings that the next command shows, with kafka-configs.sh"),
                new Remedy.ListTopics());
    }

    /**
     * Reports that Kafka has lost records of a topic. They cannot come back, so no process resolves this problem. The
     * ALERT application resolves it after an hour.
     */
    public static ProblemReported recordsLost(String topic) {
        return ProblemReported.firing(AlertName.RECORDS_LOST, topic, Severity.WARN,
                "Kafka has lost records of " + topic,
                List.of("The topic was recreated, truncated or restored from a copy",
                        "Evenkeel continues with the first new record",
                        "Check with 'evenkeel status' that your holds and silences still exist"),
                new Remedy.Diagnose());
    }

    /** @param state the state of Kafka Streams, or why its last thread failed */
    public static ProblemReported stalled(String part, String host, List<String> partitions, String state) {
        return stall(part, part.equals(ALERT) ? PAGED_DIRECTLY : Severity.PAGE,
                "Component " + upper(part) + " on " + host + " makes no progress, although Kafka is reachable",
                describeImpact(part),
                "Evenkeel restarts it. If that does not help, look for a hanging transaction: " + FIND_HANGING,
                "Kafka Streams: " + state, "Not processed: " + String.join(", ", partitions));
    }

    /** Returns a stall with advice for a standalone process, whose operator has no Kafka to repair. */
    public static ProblemReported forStandalone(ProblemReported stall, String host) {
        return stall(stall.source(), stall.severity(),
                "Component " + upper(stall.source()) + " of Evenkeel on " + host + " makes no progress",
                describeImpact(stall.source()), CHECK_OWN_HOST,
                "If it does not recover: sudo systemctl restart evenkeel-standalone");
    }

    private static String describeImpact(String application) {
        return switch (application) {
            case HEALTH -> "Until it continues, failures of nodes and clusters may go unnoticed";
            case ALERT -> "Until it continues, other alerts may not be sent";
            default -> "Until it continues, failovers and node replacements may not start";
        };
    }

    public static ProblemReported noTicks(String host, List<String> partitions) {
        return stall(TICKS, PAGED_DIRECTLY, "Evenkeel on " + host + " cannot write ticks, so its clock has stopped",
                "Its log says why Kafka does not accept them", "No ticks on: " + String.join(", ", partitions));
    }

    /** @param partitions the partitions that an open transaction has blocked for some time */
    public static ProblemReported openTransactions(List<String> partitions) {
        return stall(TRANSACTIONS, PAGED_DIRECTLY,
                "Evenkeel cannot read its topics: a publisher or a broker keeps a transaction open",
                "A restart of Evenkeel does not help. Stop the publisher that kafka-transactions.sh describe-producers names",
                "If there is none: " + FIND_HANGING + ", then kafka-transactions.sh abort",
                "Blocked: " + String.join(", ", partitions));
    }

    /** Reports that the process is exiting, because restarting the failed part cannot help. */
    public static ProblemReported ended(String part, String host, String reason) {
        return stall(part, PAGED_DIRECTLY, upper(part) + " has failed, so the pipeline on " + host + " exits",
                "Check that it starts again", "Reason: " + reason);
    }

    public static ProblemReported leftBehind(String part, String host, Instant processedUpTo) {
        return stall(part, PAGED_DIRECTLY, upper(part) + " was far behind when the pipeline last exited",
                "It starts on " + host + ". If it keeps exiting, its log says why, such as OutOfMemoryError",
                "Processed up to: " + processedUpTo);
    }

    public static ProblemReported moving(String part) {
        return ProblemReported.resolved(AlertName.PIPELINE_STALLED, part, "The stall has ended: " + part)
                .withLabel(Labels.PART, part);
    }

    /**
     * Returns whether {@code run} must send the page itself, because the stall may keep ALERT or CHANNELS from sending
     * it.
     */
    public static boolean isPagedDirectly(ProblemReported stall) {
        return stall.severity() == PAGED_DIRECTLY;
    }

    private static ProblemReported stall(String part, Severity severity, String title, String... lines) {
        return ProblemReported
                .firing(AlertName.PIPELINE_STALLED, part, severity, title, List.of(lines), new Remedy.Diagnose())
                .withLabel(Labels.PART, part);
    }

    private static String upper(String part) {
        return part.toUpperCase(Locale.ROOT);
    }

    /** @param publishers each publisher with the reason for the rejection; empty if no record was rejected recently */
    public static ProblemReported refusedRecords(String host, List<String> publishers) {
        if (publishers.isEmpty()) {
            return ProblemReported.resolved(AlertName.RECORDS_REFUSED, host, "Records are no longer being rejected");
        }
        return ProblemReported.firing(AlertName.RECORDS_REFUSED, host, Severity.WARN,
                "Evenkeel on " + host + " rejects records: an agent has a wrong key, or forges records", publishers,
                new Remedy.Diagnose());
    }

    /**
     * Reports or resolves that node discovery fails for a cluster.
     *
     * @param failsFor how long this process has been unable to list the nodes, or null if discovery works
     */
    public static ProblemReported discovery(ClusterId cluster, @Nullable Duration failsFor) {
        String source = "nodes of " + cluster;
        if (failsFor == null) {
            return ProblemReported.resolved(AlertName.FACTS_MISSING, source,
                    "Discovery works, or its process has stopped");
        }
        return ProblemReported
                .firing(AlertName.FACTS_MISSING, source, Severity.WARN,
                        "new nodes of " + cluster + " are not watched: the pipeline cannot list its members",
                        List.of("No seed or node has listed them for " + Durations.text(failsFor)
                                + ". Check the seeds, credentials and firewall on the pipeline's hosts"),
                        new Remedy.Diagnose())
                .withLabel(Labels.CLUSTER, cluster.value());
    }

    /** @param isStuck whether the problem in the reading prevents a required change to the fallback alias */
    public static ProblemReported fallbackAlias(FallbackAliasReading reading, boolean isStuck) {
        String source = reading.service() + "/" + reading.cluster();
        if (!isStuck) {
            return ProblemReported.resolved(AlertName.FALLBACK_ALIAS_STUCK, source,
                    "Updates of the fallback alias no longer fail");
        }
        return ProblemReported
                .firing(AlertName.FALLBACK_ALIAS_STUCK, source, Severity.WARN,
                        "Evenkeel cannot set, renew or remove the fallback alias of service " + reading.service()
                                + " on " + reading.cluster(),
                        List.of("Searches cannot fall back to this cluster, or may fall back although it lacks data",
                                "Reason: " + reading.problem()),
                        new Remedy.Diagnose())
                .withLabel(Labels.SERVICE, reading.service().value())
                .withLabel(Labels.CLUSTER, reading.cluster().value());
    }

    public static ProblemReported writeBlockWorks(ServiceId service, ClusterId cluster) {
        return ProblemReported.resolved(AlertName.WRITE_BLOCK_STUCK, service + "/" + cluster,
                "No change of the write block fails any more");
    }

    public static ProblemReported cannotBlock(ServiceId service, ClusterId cluster, String reason) {
        return writeBlock(service, cluster, Severity.WARN,
                "Evenkeel cannot block the writes of service " + service + " on " + cluster + ", which is passive",
                List.of("Applications with old connections can write there, and the active cluster lacks those writes",
                        "Reason: " + reason));
    }

    public static ProblemReported cannotUnblock(ServiceId service, ClusterId cluster, String reason) {
        return writeBlock(service, cluster, Severity.PAGE,
                "Writes to service " + service + " may fail: Evenkeel cannot remove its write block from " + cluster,
                List.of("Evenkeel keeps trying", "Reason: " + reason));
    }

    private static ProblemReported writeBlock(ServiceId service, ClusterId cluster, Severity severity, String title,
            List<String> lines) {
        return ProblemReported
                .firing(AlertName.WRITE_BLOCK_STUCK, service + "/" + cluster, severity, title, lines,
                        new Remedy.Diagnose())
                .withLabel(Labels.SERVICE, service.value())
                .withLabel(Labels.CLUSTER, cluster.value());
    }

    /** @param indices the indices with documents that no service lists or excludes, as {@code cluster/index} */
    public static ProblemReported unlistedIndices(List<String> indices) {
        if (indices.isEmpty()) {
            return ProblemReported.resolved(AlertName.SERVICE_UNPROTECTED, INDICES,
                    "All indices are listed or excluded, or the process has stopped");
        }
        return ProblemReported
                .firing(AlertName.SERVICE_UNPROTECTED, INDICES, Severity.WARN,
                        "no service lists " + Plural.list(indices, 1),
                        List.of("Failovers still work, but these indices may then be missing or outdated: "
                                + Plural.list(indices, 10),
                                "Add them to the indices of a service, or exclude them there"),
                        new Remedy.Diagnose())
                .withLabel(Labels.PART, INDICES);
    }

    /** @param evidence why Evenkeel suspects that overrides were lost */
    public static ProblemReported overridesLost(String evidence) {
        return ProblemReported.firing(AlertName.OVERRIDES_LOST, "overrides", Severity.PAGE,
                "Evenkeel is in dry run until you arm it, because overrides may have been lost",
                List.of("First repeat each 'evenkeel hold' and 'evenkeel disarm' that you still need",
                        "Reason: " + evidence),
                Remedy.CONFIRM_OVERRIDES);
    }

    /**
     * Reports that a standalone process has started without its state. This is only a warning, because a first start
     * looks the same. It is resolved after an hour, or when an operator first arms Evenkeel.
     *
     * @param storage where the state is kept, such as {@code data directory}
     */
    public static ProblemReported emptyStart(String host, String storage) {
        return ProblemReported.firing(AlertName.RECORDS_LOST, "data-directory", Severity.WARN,
                "Evenkeel on " + host + " is new, or has lost its " + storage + ". It is in dry run",
                List.of("This is normal at the first start",
                        "If it has run before, its holds, its arming and its history are lost. Set them again"),
                new Remedy.Diagnose());
    }

    /**
     * Reports or resolves that it is unknown in which direction to replicate.
     *
     * @param unconfirmed one sentence per service; empty once the direction is confirmed
     */
    public static ProblemReported unknownDirection(List<String> unconfirmed) {
        if (unconfirmed.isEmpty()) {
            return ProblemReported.resolved(AlertName.DIRECTION_UNKNOWN, "replication",
                    "The direction of replication is confirmed");
        }
        return ProblemReported.firing(AlertName.DIRECTION_UNKNOWN, "replication", Severity.PAGE,
                "Evenkeel neither replicates nor fails over: it does not know which cluster has the current data",
                Stream.concat(unconfirmed.stream(),
                        Stream.of(
                                "Evenkeel has set a hold. If you release it, replication copies from the"
                                        + " cluster that the DNS name points to, and overwrites the other cluster",
                                "First check which cluster has the current data. If the DNS name does not point to it,"
                                        + " move the traffic manually, as the runbook shows"))
                        .toList(),
                Remedy.CONFIRM_DIRECTION);
    }

    /** @param evidence what shows that the clusters have seen another data directory */
    public static ProblemReported outdatedDirectory(String host, String evidence) {
        return ProblemReported.firing(AlertName.DIRECTION_UNKNOWN, "data-directory", Severity.PAGE,
                "Evenkeel on " + host + " does not fail over: its data directory is outdated, or a second host runs",
                List.of("Reason: " + evidence,
                        "If another host runs 'evenkeel standalone' for these services, stop one of the two",
                        "To continue on " + host + ", check the active cluster, holds and arming with 'evenkeel status"
                                + " --all'. Then run the next command there"),
                Remedy.CONFIRM_DIRECTORY);
    }

    public static ProblemReported confirmedDirectory() {
        return ProblemReported.resolved(AlertName.DIRECTION_UNKNOWN, "data-directory",
                "An operator has confirmed the data directory");
    }

    /** The page of a standalone process that cannot use its data directory. */
    public static ProblemReported unusableDirectory(String host, String reason) {
        return stall("data-directory", PAGED_DIRECTLY,
                "Evenkeel on " + host + " has stopped: it neither replicates, alerts nor fails over", reason);
    }

    /** Resolves {@link #emptyStart}, which would otherwise delay the first drill. */
    public static ProblemReported armedAfterEmptyStart() {
        return ProblemReported.resolved(AlertName.RECORDS_LOST, "data-directory", "An operator has armed Evenkeel");
    }
}
