package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.util.Optional;

/**
 * Decides when replication may take something away from the users of the target: by closing a copy, or by deleting an
 * expired one. Any thread may call it, and only {@link Withdrawal#isDone} sends requests.
 */
public interface Permit {

    /** Keeps searches from falling back to the target, until it is closed. */
    interface Withdrawal extends AutoCloseable {

        /** Whether no client sends searches to the target any more. Call it repeatedly. */
        boolean isDone() throws ClusterException;

        @Override
        default void close() {}
    }

    /** Why no copy may be closed now. */
    Optional<Failure> findCloseBlocker();

    /** Whether an old copy that has expired may be deleted now. */
    boolean allowsExpiry();

    /** Starts a withdrawal before the temporary close of this copy. */
    Withdrawal withdrawFallback(String index);

    /** The permit of {@code evenkeel replicate}, which does not know who uses the target. */
    record ByHand(boolean allowsClose) implements Permit {

        @Override
        public Optional<Failure> findCloseBlocker() {
            return Optional
                    .of(FailureCode.DEFINITION_CONFLICT.because("this command closes a copy only with --allow-close"))
                    .filter(_ -> !allowsClose);
        }

        @Override
        public boolean allowsExpiry() {
            return true;
        }

        @Override
        public Withdrawal withdrawFallback(String index) {
            return () -> true;
        }
    }
}
