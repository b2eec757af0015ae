package io.evenkeel.writer.checkpoint;

import io.evenkeel.events.kafka.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Publishes records and waits until Kafka has them. Thread-safe. */
public final class RecordSender implements AutoCloseable {

    private final KafkaClients clients;
    private @Nullable Producer<byte[], byte[]> producer;

    RecordSender(KafkaClients clients) {
        this.clients = clients;
    }

    /** @throws KafkaException if a record was not acknowledged; others may have been */
    public synchronized void send(List<ProducerRecord<byte[], byte[]>> records) throws InterruptedException {
        if (producer == null) {
            producer = clients.idempotent("records");
        }
        try {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        } catch (ExecutionException | KafkaException failed) {
            // After a refused login, a producer may fail for ever.
            close();
            throw failed.getCause() instanceof KafkaException cause ? cause : new KafkaException(failed);
        }
    }

    @Override
    public synchronized void close() {
        var open = producer;
        producer = null;
        if (open != null) {
            open.close(Duration.ZERO);
        }
    }
}
