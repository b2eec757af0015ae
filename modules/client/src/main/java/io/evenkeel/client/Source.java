package io.evenkeel.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Where a response came from. See {@link FailoverClient#sourceOf}.
 *
 * @param cluster the name of the cluster that gave the answer. Empty if the client knows only the service's name
 * @param isFallback whether the inactive cluster answered this call. Its data may lag
 * @param age how long the answer was in the cache of {@link StaleAnswers}. Empty if it is fresh
 */
public record Source(Optional<String> cluster, boolean isFallback, Optional<Duration> age) {
    /** A fresh answer to a client without clusters. */
    static final Source SERVICE = new Source(Optional.empty(), false, Optional.empty());

    Source asFallback() {
        return new Source(cluster, true, age);
    }

    Source asStale(Duration stored) {
        return new Source(cluster, false, Optional.of(stored));
    }
}
