package io.evenkeel.drills.load;

import java.util.Locale;

/** How an application's write reaches the passive cluster. There is one constant for each value of {@code syncedBy}. */
public enum WriteKind {

    /** It goes to the active cluster, and Evenkeel replicates it. */
    REPLICATED,
    /** It goes to the active cluster, and another program replicates it. */
    EXTERNAL,
    /** It goes to Kafka, and Evenkeel's writer applies it to both clusters. */
    QUEUED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
