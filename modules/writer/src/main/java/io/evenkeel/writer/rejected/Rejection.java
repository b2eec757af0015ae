package io.evenkeel.writer.rejected;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A record that no retry can apply. */
public record Rejection(ConsumerRecord<byte[], byte[]> record, String reason) {}
