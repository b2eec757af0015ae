package io.evenkeel.replication.cluster;

import io.evenkeel.elasticsearch.ClusterCall;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A fact about a cluster that rarely changes, and that all indices share for some time. Thread-safe. */
final class Cached<T> {

    private record Known<T>(T value, Deadline validUntil) {}

    private final Duration lifetime;
    private volatile @Nullable Known<T> known;

    Cached(Duration lifetime) {
        this.lifetime = lifetime;
    }

    T get(ClusterCall<T> read) throws ClusterException {
        var last = known;
        if (last == null || last.validUntil().hasPassed()) {
            last = new Known<>(read.send(), Deadline.after(lifetime));
            known = last;
        }
        return last.value();
    }
}
