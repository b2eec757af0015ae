package io.evenkeel.cli.serve;

import io.evenkeel.cli.explain.KnownIncidents;
import io.evenkeel.dashboard.api.IncidentLookup;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.topology.replay.PartitionReader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads incidents from Kafka when they are asked for, one at a time. Decisions and notifications go back for months,
 * which is too much to keep in memory.
 */
final class KafkaIncidents implements IncidentLookup, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaIncidents.class);
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final Topics topics;
    private final PartitionReader reader;
    private final ReentrantLock lock = new ReentrantLock(true);

    KafkaIncidents(KafkaSettings kafka, Topics topics, EventSerdes serdes) {
        this.topics = topics;
        this.reader = new PartitionReader(kafka, topics, serdes, "evenkeel-serve-incidents");
    }

    @Override
    public Found find(String incident) throws InterruptedException {
        if (!lock.tryLock(WAIT.toSeconds(), TimeUnit.SECONDS)) {
            return new Found.Unavailable("too many requests");
        }
        try {
            Optional<String> known = KnownIncidents.described(reader, topics, incident);
            return known.isPresent()
                    ? new Found.Known(known.get())
                    : new Found.Unknown(KnownIncidents.unknown(incident));
        } catch (KafkaException failed) {
            LOG.atWarn().addKeyValue("error", failed.toString()).log("failed to read an incident from Kafka");
            return new Found.Unavailable(String.valueOf(failed.getMessage()));
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
