package io.evenkeel.replication.rules;

import io.evenkeel.elasticsearch.ClusterException;
import org.jspecify.annotations.Nullable;

/** A failure that replication itself has detected. Catch {@link ClusterException}, and call {@link Failure#of}. */
public final class ReplicationException extends ClusterException {

    private final Failure failure;

    public ReplicationException(Failure failure, @Nullable Throwable cause) {
        super(switch (failure.effect()) {
            case RETRY, YIELD -> Kind.UNAVAILABLE;
            case WAIT, REFUSE, STOP -> Kind.REFUSED;
        }, failure.message(), cause);
        this.failure = failure;
    }

    Failure failure() {
        return failure;
    }
}
