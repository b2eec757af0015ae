package io.evenkeel.drills.load;

import java.util.Locale;

/** How a client writes. */
public enum WriteKind {
    /** To Elasticsearch. The team's own replication copies it. */
    DIRECT,
    /** To Kafka. Evenkeel's writer applies it to both clusters. */
    QUEUED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
