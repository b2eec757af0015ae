package io.evenkeel.actions.elasticsearch;

import io.evenkeel.core.action.CallResult;

/** A request to Elasticsearch has failed. */
final class CallFailedException extends Exception {

    private final CallResult result;

    CallFailedException(CallResult result) {
        super(result.detail());
        this.result = result;
    }

    CallResult result() {
        return result;
    }
}
