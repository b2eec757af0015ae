package io.evenkeel.replication.cluster;

import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.util.concurrent.atomic.LongAdder;

/** What this process has replicated into one cluster since it started. Thread-safe. */
public final class Counters {

    private final LongAdder documents = new LongAdder();
    private final LongAdder bytes = new LongAdder();
    private final LongAdder errors = new LongAdder();

    /**
     * @param applied the writes and deletes of a bulk request that the target has applied
     * @param size of its body in bytes, before compression
     */
    public void countBulk(int applied, int size) {
        documents.add(applied);
        bytes.add(size);
    }

    /** Counts a failed attempt, unless it failed only because another process is doing the work. */
    public void countError(Failure failure) {
        if (failure.effect() != FailureCode.Effect.YIELD) {
            errors.increment();
        }
    }

    public long documents() {
        return documents.sum();
    }

    public long bytes() {
        return bytes.sum();
    }

    public long errors() {
        return errors.sum();
    }
}
