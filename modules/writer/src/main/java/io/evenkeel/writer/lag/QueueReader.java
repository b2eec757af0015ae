package io.evenkeel.writer.lag;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;
import io.evenkeel.core.facts.QueueProbe;
import io.evenkeel.core.facts.QueueReading;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import io.evenkeel.writer.WriterSettings;
import io.evenkeel.writer.checkpoint.Inspector;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;

/** Reads how far each copy has come, and whether it has lost data. Thread-safe. */
public final class QueueReader implements QueueProbe {

    /** The end offsets at the beginning of a switch. A process that takes over notes later ones, which is safe. */
    private record Goal(long switchEpoch, List<Long> ends) {}

    private final WriterSettings settings;
    private final WriterClients clients;
    private final Rejections rejections;
    private final Map<IndexCopy, Goal> goals = new ConcurrentHashMap<>();
    private final Map<IndexCopy, Long> checkpointNanos = new ConcurrentHashMap<>();

    public QueueReader(WriterSettings settings, WriterClients clients) {
        this.settings = settings;
        this.clients = clients;
        rejections = new Rejections(settings, clients);
    }

    /** What cannot be read is the problem of the result. The lag is known also while the cluster is down. */
    public QueueReading read(IndexCopy copy) throws InterruptedException {
        long began = System.nanoTime();
        Obstacle obstacle = null;
        QueueReading.Backlog backlog = null;
        try {
            obstacle = inspect(copy).orElse(null);
            backlog = readBacklog(copy);
        } catch (KafkaException failed) {
            obstacle = obstacle == null ? Obstacle.Kind.UNAVAILABLE.because(KafkaFailures.text(failed)) : obstacle;
        }
        return new QueueReading(copy.index().service(), copy.cluster(), copy.index().name(),
                Duration.ofNanos(System.nanoTime() - began), backlog,
                obstacle != null && obstacle.kind() == Obstacle.Kind.NEEDS_RESTORE,
                obstacle == null ? null : obstacle.text());
    }

    /** Another program publishes no checkpoints, so this does it for its group. */
    private Optional<Obstacle> inspect(IndexCopy copy) throws InterruptedException {
        try {
            var inspection = new Inspector(clients, copy).inspect();
            long now = System.nanoTime();
            if (!copy.hasOwnGroup()
                    && (inspection.startsGeneration() || now - checkpointNanos.getOrDefault(copy, now) >= 0)) {
                clients.checkpoints().publish(copy, inspection.checkpoint());
                checkpointNanos.put(copy, now + settings.checkpointInterval().toNanos());
            }
            return Optional.empty();
        } catch (ObstacleException blocked) {
            return Optional.of(blocked.obstacle());
        }
    }

    private QueueReading.Backlog readBacklog(IndexCopy copy) throws InterruptedException {
        var last = clients.checkpoints().last(copy).orElse(null);
        var topic = clients.readTopic(copy);
        var times = new TreeSet<Instant>();
        long writes = topic.lag(findUnapplied(copy, topic.reached(last), topic.ends(), times::add));
        // Without a record, the rest is an open transaction, which no consumer can apply yet.
        return new QueueReading.Backlog(times.isEmpty() ? 0 : writes, times.isEmpty() ? null : times.first(),
                rejections.countOneSided(copy));
    }

    /**
     * The offset of the first unapplied record in each partition. Most consumers never commit past the marker that ends
     * a transaction, so the commits alone would show a lag for ever.
     */
    private List<Long> findUnapplied(IndexCopy copy, List<Long> commits, List<Long> ends,
            Consumer<Instant> timestamps) {
        return new TopicScan(settings.kafka(), copy.index().topic().name()).read(commits, ends, record -> {
            timestamps.accept(Instant.ofEpochMilli(record.timestamp()));
            return false;
        });
    }

    @Override
    public Optional<String> findLoss(Command.FailOver move) {
        try {
            for (var copy : targets(move)) {
                var loss = inspect(copy).filter(obstacle -> obstacle.kind() == Obstacle.Kind.NEEDS_RESTORE);
                if (loss.isPresent()) {
                    return loss.map(obstacle -> describe(copy, obstacle));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (KafkaException _) {
            // The last reading counts.
        }
        return Optional.empty();
    }

    @Override
    public CallResult readApplied(Command.FailOver move, String index) {
        var copy = targets(move).stream().filter(each -> each.index().name().equals(index)).findFirst().orElse(null);
        if (copy == null) {
            return NONE.readApplied(move, index);
        }
        try {
            return readApplied(copy, move.epoch());
        } catch (ObstacleException blocked) {
            String why = describe(copy, blocked.obstacle());
            return blocked.obstacle().kind() == Obstacle.Kind.UNAVAILABLE
                    ? new CallResult.Pending(why)
                    : new CallResult.Blocked(why);
        } catch (KafkaException failed) {
            return new CallResult.Pending(KafkaFailures.text(failed));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new CallResult.Pending("the process stops");
        }
    }

    private CallResult readApplied(IndexCopy copy, long switchEpoch) throws ObstacleException, InterruptedException {
        var inspection = new Inspector(clients, copy).inspect();
        var topic = inspection.topic();
        var ends = goals.merge(copy, new Goal(switchEpoch, topic.ends()),
                (noted, next) -> noted.switchEpoch() == switchEpoch ? noted : next).ends();
        long left = TopicState.distance(findUnapplied(copy, inspection.checkpoint().offsets(), ends, _ -> {}), ends);
        if (left > 0) {
            return new CallResult.Pending(copy.id() + " lacks " + left + " writes from before the switch");
        }
        long rejected = rejections.countOneSided(copy);
        return rejected == 0
                ? new CallResult.Done(copy.id() + " has all writes from before the switch")
                : new CallResult.Blocked(copy.id() + " lacks " + rejected + " writes that only it has rejected");
    }

    private List<IndexCopy> targets(Command.FailOver move) {
        return settings.copies()
                .stream()
                .filter(copy -> copy.index().service().equals(move.service()) && copy.cluster().equals(move.to()))
                .toList();
    }

    private static String describe(IndexCopy copy, Obstacle obstacle) {
        return copy.id() + (obstacle.kind() == Obstacle.Kind.NEEDS_RESTORE ? " needs restore: " : ": ")
                + obstacle.text();
    }
}
