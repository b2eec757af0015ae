package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;

/** A change that a command wants on AWS. It is idempotent, and a read shows whether AWS has it. */
interface Effect {

    /** Reads the state before anything is changed. */
    CallResult read();

    /** Changes it: Done when AWS accepted the call. */
    CallResult call();
}
