package io.evenkeel.drills;

import io.evenkeel.drills.load.WriteKind;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The file of a drill. docs/operate/drills.md describes its keys.
 *
 * @param fault the name of a fault that is built in, or of one in the configuration
 * @param lasts after this time the fault is undone; empty if it lasts until the service has recovered without it
 * @param observe for how long the judged clients must be served after the recovery
 * @param rto limit for the outage of each judged client
 * @param rpo limit for the lost writes, as the time in which they were made
 */
public record Drill(String name, String description, Before before, String fault, Optional<Duration> lasts,
        Duration observe, Duration rto, Map<WriteKind, Duration> rpo, Abort abort) {

    /**
     * What must be true besides the checks of every drill.
     *
     * @param active {@code primary}, {@code standby} or {@code any}
     * @param dataNodes at least so many in the active cluster
     * @param served for how long all clients must be served before the fault
     */
    public record Before(String active, int dataNodes, Duration served) {}

    /**
     * @param after limit for the whole drill
     * @param outage limit for one outage of a judged client
     */
    public record Abort(Duration after, Duration outage) {}
}
