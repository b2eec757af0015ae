package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.decision.policy.DirectIndex;
import java.util.List;

/** Reads and changes the write block of one service in one cluster. Errors are returned, never thrown. */
public interface WriteBlockClient extends AutoCloseable {

    /**
     * Returns {@code Done} if all open indices of these entries reject writes, apart from replicated logs, and
     * {@code NotDone} if one does not.
     */
    CallResult readBlocked(List<DirectIndex> entries);

    /** Blocks the open indices of these entries, apart from replicated logs. It does not wait for writes in flight. */
    CallResult block(List<DirectIndex> entries);

    /** Returns {@code Done} if Evenkeel has blocked no index, and {@code NotDone} if it has. */
    CallResult readUnblocked();

    /** Removes the blocks that Evenkeel has set, and no others. */
    CallResult unblock();

    /** Returns a shell command that removes all write blocks from these patterns, and needs no part of Evenkeel. */
    String describeUnblock(List<String> patterns);

    @Override
    void close();
}
