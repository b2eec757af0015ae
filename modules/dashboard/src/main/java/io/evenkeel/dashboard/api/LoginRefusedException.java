package io.evenkeel.dashboard.api;

/** A request has a login that is not valid. The message is for the log, and never contains a secret. */
final class LoginRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    LoginRefusedException(String reason) {
        super(reason, null, false, false);
    }
}
