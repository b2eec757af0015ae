package io.evenkeel.admin.testing;

import io.evenkeel.admin.FleetConfig;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.operator.OverrideRelease;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.Keys;
import io.evenkeel.events.Partitioning;
import io.evenkeel.events.Tick;
import io.evenkeel.events.Tick.PolicyPointer;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.topology.policy.PublishedPolicies;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Topics in memory, each in one order. Its views have no policies. */
public final class InMemoryLog implements EventLog, OperatorLog {
    private final Topics topics = new Topics();
    private final InstantSource clock;
    private final Map<String, List<Stored>> records = new HashMap<>();
    private final Map<String, Instant> processed = new ConcurrentHashMap<>();
    private boolean readable = true;
    private volatile boolean registryUp = true;
    private @Nullable RuntimeException writeFailure;
    private long recordsRead;

    private record Stored(String key, Instant appendedAt, byte @Nullable [] value, Function<byte[], Object> decoder) {
        <V> LogRecord<V> as(Class<V> type) {
            return new LogRecord<>(type, key, appendedAt, value, decoder);
        }
    }

    public InMemoryLog(InstantSource clock) {
        this.clock = clock;
    }

    /** A new view of a fleet with these clusters. */
    public FleetView view(String... clusters) {
        var config = new FleetConfig(topics, Stream.of(clusters).map(ClusterId::new).toList(), List.of(),
                NotificationPolicy.oneRoute());
        return new FleetView(config, this, DefaultPolicies::new, clock);
    }

    public synchronized void setReadable(boolean readable) {
        this.readable = readable;
    }

    public void stopRegistry() {
        registryUp = false;
    }

    public synchronized void failWrites(RuntimeException failure) {
        writeFailure = failure;
    }

    public synchronized long recordsRead() {
        return recordsRead;
    }

    public <V> void publish(TopicSpec<V> topic, V event) {
        append(topic, Keys.of(event), new byte[0], _ -> decode(event));
    }

    private Object decode(Object event) {
        if (registryUp || event instanceof OverrideRecord || event instanceof OperatorCommand) {
            return event;
        }
        throw new RegistryUnavailableException("no registry");
    }

    public synchronized void append(TopicSpec<?> topic, String key, byte @Nullable [] value,
            Function<byte[], Object> decoder) {
        if (writeFailure != null) {
            throw writeFailure;
        }
        records.computeIfAbsent(topic.name(), _ -> new ArrayList<>())
                .add(new Stored(key, clock.instant(), value, decoder));
    }

    public synchronized List<OperatorCommand> operatorCommands() {
        return records.getOrDefault(topics.operatorCommands().name(), List.of())
                .stream()
                .flatMap(record -> record.as(OperatorCommand.class).event().stream())
                .toList();
    }

    @Override
    public OperatorOverride set(OperatorOverride override) {
        publish(topics.overrides(), override);
        return override;
    }

    /** As another program might end an override. */
    public void publishTombstone(String key) {
        append(topics.overrides(), key, null, bytes -> bytes);
    }

    @Override
    public void release(OverrideRelease release) {
        publish(topics.overrides(), release);
    }

    @Override
    public void give(OperatorCommand command) {
        publish(topics.operatorCommands(), command);
    }

    @Override
    public Instant store(DrillRun run) {
        publish(topics.drills(), run);
        return clock.instant();
    }

    @Override
    public synchronized <V> void readNew(TopicSpec<V> topic, Map<Integer, Long> positions, long limit,
            Consumer<LogRecord<V>> listener) {
        var all = read(topic);
        long start = Math.max(positions.getOrDefault(0, 0L), all.size() - limit);
        all.stream().skip(start).forEach(listener);
        recordsRead += all.size() - start;
        positions.put(0, (long) all.size());
    }

    @Override
    public synchronized <V> long readPeriod(TopicSpec<V> topic, int partition, @Nullable Instant from,
            @Nullable Instant to, Consumer<LogRecord<V>> listener) {
        var found = read(topic).stream()
                .filter(record -> from == null || !record.appendedAt().isBefore(from))
                .filter(record -> isIn(record, topic, partition))
                .filter(record -> to == null || !record.appendedAt().isAfter(to))
                .toList();
        found.forEach(listener);
        recordsRead += found.size();
        return found.size();
    }

    /** Ticks go to every partition. So do tombstones here, which have no event to compute the partition from. */
    private static boolean isIn(LogRecord<?> record, TopicSpec<?> topic, int partition) {
        return topic.partitions() == 1 || record.event()
                .map(event -> event instanceof Tick || Partitioning.ofEvent(event, topic.partitions()) == partition)
                .orElse(true);
    }

    private <V> List<LogRecord<V>> read(TopicSpec<V> topic) {
        if (!readable) {
            throw new ReadFailedException("no broker");
        }
        return records.getOrDefault(topic.name(), List.of()).stream().map(record -> record.as(topic.type())).toList();
    }

    /** Records that a consumer group has processed its input up to this append time. */
    public void commit(String group, Instant appendedAt) {
        processed.put(group, appendedAt);
    }

    @Override
    public Instant processedUpTo(String group, TopicSpec<?> topic) {
        return Optional.ofNullable(processed.get(group))
                .orElseThrow(() -> new ReadFailedException(group + " has not read " + topic + " yet"));
    }

    /** The defaults, with no service. Only a real broker has other policies. */
    private static final class DefaultPolicies implements PublishedPolicies {
        @Override
        public PolicySet initial() {
            return new PolicySet(HealthPolicy.defaults("r1"), new TreeMap<>(),
                    DecisionPolicy.defaults("r1", List.of()));
        }

        @Override
        public Optional<PolicySet> find(PolicyPointer pointer) {
            return Optional.empty();
        }

        @Override
        public Optional<PolicyPointer> newest() {
            return Optional.empty();
        }
    }
}
