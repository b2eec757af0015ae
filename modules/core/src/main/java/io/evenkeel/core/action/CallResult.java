package io.evenkeel.core.action;

import org.jspecify.annotations.Nullable;

/** What a read or a call found, of AWS or of Elasticsearch. Details are one line for people. */
public sealed interface CallResult {

    String detail();

    /**
     * The wanted state is there. After a call: AWS accepted it.
     *
     * @param undo the command that reverses the call; null if there is none
     */
    record Done(String detail, @Nullable String undo) implements CallResult {

        public Done(String detail) {
            this(detail, null);
        }
    }

    /** The wanted state is not there, or not yet. */
    record NotDone(String detail) implements CallResult {}

    /** The wanted state is on its way, and no call would speed it up. */
    record Pending(String detail) implements CallResult {}

    /** A state in which no call may be made. */
    record Blocked(String detail) implements CallResult {}

    /**
     * AWS refused for now, such as by a rate limit or for expired credentials: nothing was changed, and a retry may
     * help.
     */
    record TryLater(String detail) implements CallResult {}

    /** AWS refused permanently, such as for a missing permission: nothing was changed, and a retry does not help. */
    record Denied(String detail) implements CallResult {}

    /** No answer, or a server error: a call may have taken effect. Only a read shows whether it did. */
    record NoAnswer(String detail) implements CallResult {}
}
