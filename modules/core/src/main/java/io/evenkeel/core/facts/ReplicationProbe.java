package io.evenkeel.core.facts;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.action.Command;

/** Reads the replicated indices of both clusters. It changes nothing. Thread-safe. */
@FunctionalInterface
public interface ReplicationProbe {

    /** For a process that knows no replicated index. */
    ReplicationProbe NONE =
            move -> new CallResult.Blocked("this process does not know the replicated indices of " + move.service());

    /** Done when the new side has each write, delete and alias that the old side has now. */
    CallResult readCaughtUp(Command.FailOver move);
}
