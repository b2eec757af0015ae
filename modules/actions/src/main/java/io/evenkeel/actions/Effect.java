package io.evenkeel.actions;

import io.evenkeel.core.action.AwsResult;

/** A change that a command wants on AWS. It is idempotent, and a read shows whether AWS has it. */
interface Effect {

    /** Reads the state before anything is changed. */
    AwsResult read();

    /** Changes it: Done when AWS accepted the call. */
    AwsResult call();
}
