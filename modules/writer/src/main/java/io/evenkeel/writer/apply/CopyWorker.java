package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.Checkpoint;
import io.evenkeel.writer.checkpoint.CheckpointLog;
import io.evenkeel.writer.checkpoint.Inspection;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The loop that applies the Kafka topic of a queued index to one cluster: inspect the index, poll, send one bulk
 * request, store dead letters, commit.
 *
 * <p>
 * After any failure it backs off, inspects the copy again, and resumes at the first unfinished record. It never gives
 * up and never skips a record. Only {@link #stop} and {@link #leads} may be called from other threads.
 */
final class CopyWorker {

    private static final Logger LOG = LoggerFactory.getLogger(CopyWorker.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    private final WriterSettings settings;
    private final QueuedCopy copy;
    private final CopyStatus status;
    private final CheckpointLog checkpoints;
    private final Inspector inspector;
    private final BatchSender sender;

    private volatile boolean stopping;
    private volatile boolean leads;
    private @Nullable GroupMember member;
    private @Nullable Inspection inspection;
    private Deadline nextCheckpoint = Deadline.after(Duration.ZERO);
    private Duration backoff = Duration.ZERO;

    CopyWorker(WriterSettings settings, WriterClients clients, CopyStatus status) {
        this.settings = settings;
        this.status = status;
        copy = status.copy();
        checkpoints = clients.checkpoints();
        inspector = new Inspector(clients, copy, status::setLag);
        sender = new BatchSender(clients, status);
    }

    /** Runs the loop until {@link #stop} is called. */
    void run() {
        while (!stopping) {
            try {
                step();
            } catch (CommitFailedException | RebalanceInProgressException rebalance) {
                LOG.atDebug().setCause(rebalance).log("the next poll drops the records of lost partitions");
            } catch (ClusterException blocked) {
                retryLater(WriteFailure.of(blocked));
            } catch (InterruptedException _) {
                stopping = true;
            } catch (RuntimeException | Error failed) {
                // Catch Errors too, because a thread that dies silently would look like an index that receives no
                // writes.
                LOG.atDebug().setCause(failed).addKeyValue("index", copy.id()).log("writer failed");
                leaveGroup();
                retryLater(WriteFailure.Kind.UNAVAILABLE.because(KafkaFailures.text(failed)));
            }
        }
        leaveGroup();
    }

    /** Signals the loop to stop. Interrupt its thread afterwards. The next owner reapplies uncommitted records. */
    void stop() {
        stopping = true;
    }

    /**
     * Returns whether this worker owns partition 0. That one worker publishes the periodic checkpoints for its consumer
     * group.
     */
    boolean leads() {
        return leads;
    }

    private void step() throws ClusterException, InterruptedException {
        if (inspection == null) {
            awaitBackoff();
        }
        if (inspection == null || nextCheckpoint.hasPassed()
                || checkpoints.isSuperseded(copy, inspection.checkpoint())) {
            inspection = inspect();
        }
        var inspected = inspection;
        var joined = join(inspected.checkpoint());
        var pending = joined.poll(Collections.min(List.of(POLL, settings.checkpointInterval())));
        leads = joined.ownsFirstPartition();
        if (pending.isEmpty()) {
            joined.finish(0);
            if (joined.isCaughtUp()) {
                succeed();
            }
            return;
        }
        var result = sender.send(pending, inspected, joined);
        joined.finish(result.finished());
        if (result.finished() > 0) {
            succeed();
        }
        if (result.obstacle() != null) {
            retryLater(result.obstacle());
        }
    }

    private Inspection inspect() throws ClusterException, InterruptedException {
        var inspected = inspector.inspect();
        boolean isDue = nextCheckpoint.hasPassed();
        if (inspected.startsOver() || (isDue && leads)) {
            checkpoints.publish(copy, inspected.checkpoint());
        }
        if (isDue) {
            nextCheckpoint = Deadline.after(settings.checkpointInterval());
        }
        return inspected;
    }

    /**
     * Returns the member of the consumer group. It rejoins if the checkpoint has a new generation, as after a restore.
     * It also rejoins if partitions were added, which a consumer would notice only after minutes.
     */
    private GroupMember join(Checkpoint checkpoint) {
        if (member == null || member.start().generation() != checkpoint.generation()
                || member.start().offsets().size() != checkpoint.offsets().size()) {
            leaveGroup();
            member = new GroupMember(settings.kafka(), copy, checkpoint);
        }
        return member;
    }

    private void succeed() {
        backoff = Duration.ZERO;
        status.clearFailure();
    }

    private void retryLater(WriteFailure obstacle) {
        // Leave the consumer group, so that another process gets the partitions. That process may have a corrected
        // configuration, such as a higher epoch.
        if (obstacle.kind() == WriteFailure.Kind.NEEDS_RESTORE || obstacle.kind() == WriteFailure.Kind.UNSAFE) {
            leaveGroup();
        }
        if (!stopping) {
            status.setFailure(obstacle);
        }
        inspection = null;
        backoff = Collections
                .min(List.of(backoff.multipliedBy(2).plus(FIRST_BACKOFF), MAX_BACKOFF, settings.checkpointInterval()));
    }

    private void awaitBackoff() throws InterruptedException {
        if (member == null) {
            Thread.sleep(backoff);
        } else {
            member.idle(backoff);
        }
    }

    private void leaveGroup() {
        var leaving = member;
        member = null;
        leads = false;
        if (leaving != null) {
            // Clear the interrupt flag. An interrupted consumer would not leave the group, and its partitions would
            // wait for the session timeout.
            var _ = Thread.interrupted();
            try {
                leaving.close();
            } catch (KafkaException failed) {
                LOG.atDebug().setCause(failed).addKeyValue("index", copy.id()).log("failed to leave the group");
            }
        }
    }
}
