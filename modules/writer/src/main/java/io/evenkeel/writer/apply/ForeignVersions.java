package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.QueuedCopy;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Detects documents whose stored version did not come from a queued write, for example because another program wrote to
 * the index. Such a version would make the index silently ignore a queued write as outdated.
 */
record ForeignVersions(WriterClients clients, QueuedCopy copy, TopicState topic) {

    private record Stored(String id, long version) {}

    /**
     * Verifies the writes that the index reported as outdated. A write stays outdated only if a later record for the
     * same document explains the stored version. Otherwise it is changed to refused.
     */
    List<WriteOutcome> refuse(List<ConsumerRecord<byte[], byte[]>> records, List<WriteOutcome> outcomes)
            throws InterruptedException {
        var format = new RecordFormat(copy.index());
        var unexplained = new HashMap<Stored, List<Integer>>();
        var from = new ArrayList<>(topic.ends());
        var to = new ArrayList<>(topic.origin());
        for (int i = 0; i < records.size(); i++) {
            var record = records.get(i);
            if (outcomes.get(i) instanceof WriteOutcome.Outdated(long version) && !mayBeRepaired(record, version)) {
                unexplained.computeIfAbsent(new Stored(format.id(record), version), _ -> new ArrayList<>()).add(i);
                long offset = version - copy.index().version(0);
                if (offset < topic.ends().get(record.partition())) {
                    from.set(record.partition(), Math.min(from.get(record.partition()), offset));
                    to.set(record.partition(), Math.max(to.get(record.partition()), offset + 1));
                }
            }
        }
        clients.scan(copy.index().topic()).read(from, to, later -> {
            unexplained.remove(new Stored(format.id(later), copy.index().version(later.offset())));
            return true;
        });
        var judged = new ArrayList<>(outcomes);
        unexplained.forEach((stored, writes) -> writes.forEach(i -> judged.set(i,
                new WriteOutcome.Refused("the document has " + CheckpointRules.describeForeign(stored.version())))));
        return judged;
    }

    /**
     * Returns whether a repair may have written this document version, so that it is not foreign. A repair can use the
     * version of any offset up to the end of the partition. That can make a record outdated only during a replay, which
     * sends records from before the repair.
     */
    private boolean mayBeRepaired(ConsumerRecord<byte[], byte[]> record, long version) {
        boolean isReplayed = clients.checkpoints()
                .startedAt(copy)
                .map(start -> record.timestamp() <= start.toEpochMilli())
                .orElse(true);
        return isReplayed && version <= copy.index().version(topic.ends().get(record.partition()));
    }
}
