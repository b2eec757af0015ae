package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;

/** A change that a command wants on AWS or in Elasticsearch. It is idempotent, and a read shows whether it is there. */
public interface Effect {

    /** Reads the state before anything is changed. */
    CallResult read();

    /** Changes it: Done when the call was accepted. */
    CallResult call();
}
