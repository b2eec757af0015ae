package io.evenkeel.probe.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for what threads and sockets on loopback do within milliseconds. */
public final class Waiting {

    private Waiting() {}

    /** With Awaitility's defaults, each wait would take at least 100 ms. */
    public static ConditionFactory await() {
        return Awaitility.await().pollInterval(Duration.ofMillis(5));
    }
}
