package io.evenkeel.topology.policy;

import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.events.PolicyRecord;
import io.evenkeel.events.Tick.PolicyPointer;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicReader;
import io.evenkeel.events.serde.EventSerdes;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An in-memory copy of the {@code policies} topic, which follows new records. Thread-safe. */
public final class PolicyTable implements PublishedPolicies, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PolicyTable.class);
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final PolicySet initial;
    private final String topic;
    private final Map<String, Parts> revisions = new ConcurrentHashMap<>();
    private final TopicReader reader;
    private volatile @Nullable PolicyPointer newest;

    /**
     * The parts of one policy revision that have been read so far.
     *
     * @param contents the content of each part, by part number
     */
    private record Parts(int expected, SortedMap<Integer, String> contents) {

        Parts with(PolicyRecord part) {
            var next = new TreeMap<>(contents);
            next.put(part.part(), part.content());
            return new Parts(part.parts(), next);
        }

        boolean complete() {
            return contents.size() == expected;
        }

        String content() {
            return String.join("", contents.values());
        }
    }

    private PolicyTable(KafkaSettings kafka, String clientId, TopicSpec<PolicyRecord> topic, EventSerdes serdes,
            PolicySet initial) {
        this.initial = initial;
        this.topic = topic.name();
        this.reader = TopicReader.fromBeginning(kafka, clientId, serdes.deserializer()).follow(topic, this::read);
    }

    /**
     * Starts consuming the {@code policies} topic.
     *
     * @param initial the policy to use while the topic is empty
     */
    public static PolicyTable start(KafkaSettings kafka, String clientId, Topics topics, EventSerdes serdes,
            PolicySet initial) {
        var table = new PolicyTable(kafka, clientId, topics.policies(), serdes, initial);
        table.reader.start();
        return table;
    }

    private void read(TopicReader.Entry<PolicyRecord> entry) {
        var part = entry.value();
        if (part == null) {
            return;
        }
        var parts = revisions.merge(part.revision(), new Parts(part.parts(), new TreeMap<>()).with(part),
                (known, _) -> known.with(part));
        // Parts are published in order, so a republished policy becomes active only with its last part.
        if (parts.complete() && part.part() == part.parts()) {
            newest = PolicyPointer.of(part.revision(), entry.appendedAt(), entry.offset());
        }
    }

    /** Waits until the current content of the {@code policies} topic has been consumed. Returns false on timeout. */
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        return reader.awaitCaughtUp(timeout);
    }

    @Override
    public Optional<PolicyPointer> newest() {
        return Optional.ofNullable(newest);
    }

    public boolean knows(String revision) {
        var known = revisions.get(revision);
        return known != null && known.complete();
    }

    /**
     * Returns the policy with this revision. Empty if it is not in the {@code policies} topic, or if this Evenkeel
     * version cannot read it.
     */
    public Optional<PolicySet> revision(String revision) {
        return Optional.ofNullable(revisions.get(revision))
                .filter(Parts::complete)
                .flatMap(parts -> readable(revision, parts));
    }

    /**
     * Returns the newest published policy, and the local configuration's policy only if no published one is readable.
     * Otherwise a local file could briefly arm actions that the published policy keeps in dry run.
     */
    @Override
    public PolicySet initial() {
        return newest().map(PolicyPointer::revision).flatMap(this::revision).orElse(initial);
    }

    @Override
    public Optional<PolicySet> find(PolicyPointer pointer) {
        if (!knows(pointer.revision()) && !isCaughtUp()) {
            throw new TimeoutException("policy " + pointer.revision() + ", which a tick names, is not in " + topic);
        }
        return revision(pointer.revision());
    }

    private boolean isCaughtUp() {
        try {
            return reader.awaitCaughtUp(WAIT);
        } catch (InterruptedException interrupted) {
            throw new InterruptException(interrupted);
        }
    }

    private static Optional<PolicySet> readable(String revision, Parts published) {
        try {
            return Optional.of(PolicyJson.read(revision, published.content()));
        } catch (SerializationException e) {
            LOG.atError()
                    .setMessage("this version cannot read the policy, keeping the previous one")
                    .addKeyValue("revision", revision)
                    .addKeyValue("error", e.toString())
                    .log();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
