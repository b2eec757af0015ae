package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;

/** The alias that is the mark of one service in one cluster. For one thread. */
public interface MarkAlias extends AutoCloseable {

    sealed interface Found {}

    /** @param canary changes when the canary index is recreated or restored */
    record Seen(boolean present, String canary) implements Found {}

    /** @param failure {@link CallResult.NoAnswer} only if the cluster may be away */
    record Unread(CallResult failure) implements Found {}

    Found read();

    /** Only right after a read. */
    CallResult set();

    /** Only right after a read. */
    CallResult remove();

    @Override
    void close();
}
