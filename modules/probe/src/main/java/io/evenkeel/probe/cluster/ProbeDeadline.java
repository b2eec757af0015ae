package io.evenkeel.probe.cluster;

import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.probe.http.OneLine;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.time.Duration;

/** The time by which all requests of a probe must finish, on the clock of {@link System#nanoTime}. */
record ProbeDeadline(long nanos) {

    static ProbeDeadline after(Duration timeout) {
        return new ProbeDeadline(System.nanoTime() + timeout.toNanos());
    }

    ProbeResponse get(ProbeHttp http, String url, String path) {
        var left = Duration.ofNanos(nanos - System.nanoTime());
        if (left.isNegative()) {
            return new ProbeResponse.Failed(FailureReason.READ_TIMEOUT, "no time left for the request");
        }
        try {
            return http.get(url, path, left);
        } catch (IllegalArgumentException e) {
            return new ProbeResponse.Failed(FailureReason.OTHER, OneLine.of(e));
        }
    }
}
