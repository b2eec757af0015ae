package io.evenkeel.writer.apply;

import io.evenkeel.elasticsearch.bulk.WriteOutcome;
import io.evenkeel.writer.IndexCopy;
import io.evenkeel.writer.bulk.RecordFormat;
import io.evenkeel.writer.checkpoint.CheckpointRules;
import io.evenkeel.writer.checkpoint.TopicState;
import io.evenkeel.writer.checkpoint.WriterClients;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Finds the stored versions that are not from the topic. They would silently win against a queued write. */
record ForeignVersions(WriterClients clients, IndexCopy copy, TopicState topic) {

    private record Stored(String id, long version) {}

    /**
     * An outdated write stays outdated only if a later record of its document explains that. Otherwise it counts as
     * refused.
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

    /** A repair uses the version of any offset up to the end. Only a replay sends the records from before a repair. */
    private boolean mayBeRepaired(ConsumerRecord<byte[], byte[]> record, long version) {
        boolean isReplayed = clients.checkpoints()
                .startedAt(copy)
                .map(start -> record.timestamp() <= start.toEpochMilli())
                .orElse(true);
        return isReplayed && version <= copy.index().version(topic.ends().get(record.partition()));
    }
}
