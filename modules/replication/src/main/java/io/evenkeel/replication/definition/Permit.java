package io.evenkeel.replication.definition;

import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when replication may do something that disrupts users of the target: close a copy, or delete an expired one.
 * Any thread may call it. Only {@link Withdrawal#isDone} sends requests.
 */
public interface Permit {

    /** Keeps searches from falling back to the target until this object is closed. */
    interface Withdrawal extends AutoCloseable {

        /** Returns whether clients have stopped sending searches to the target. Poll it until it returns true. */
        boolean isDone() throws ClusterException;

        @Override
        default void close() {}
    }

    /** Returns why no copy may be closed now, or empty if closing is allowed. */
    Optional<Failure> findCloseBlocker();

    /** Returns whether an expired copy may be deleted now. */
    boolean allowsExpiry();

    /** Returns for how long an alias keeps an old copy of this pattern from being retired, closed or emptied. */
    Duration aliasGrace(String pattern);

    /** Returns whether traffic is about to move, so that the target must not keep an alias that the source lacks. */
    boolean isSwitching();

    /** Starts to stop searches from falling back to the target, before the copy of this index is closed temporarily. */
    Withdrawal withdrawFallback(String index);

    /**
     * The permit of {@code evenkeel replicate}. That command does not know who uses the target, so it closes a copy
     * only with {@code --allow-close}.
     */
    record ByHand(boolean allowsClose) implements Permit {

        @Override
        public Optional<Failure> findCloseBlocker() {
            if (allowsClose) {
                return Optional.empty();
            }
            return Optional
                    .of(FailureCode.DEFINITION_CONFLICT.because("this command closes a copy only with --allow-close"));
        }

        @Override
        public boolean allowsExpiry() {
            return true;
        }

        @Override
        public Duration aliasGrace(String pattern) {
            return Duration.ZERO;
        }

        @Override
        public boolean isSwitching() {
            return false;
        }

        @Override
        public Withdrawal withdrawFallback(String index) {
            return () -> true;
        }
    }
}
