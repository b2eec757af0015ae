package io.evenkeel.dashboard.api;

/** A request has a login that is not valid. The message is for the log, and never contains a secret. */
final class LoginRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean identified;

    LoginRefusedException(String reason) {
        this(reason, false);
    }

    private LoginRefusedException(String reason, boolean identified) {
        super(reason, null, false, false);
        this.identified = identified;
    }

    /** The proxy has proved who the person is, so the response may give the reason. */
    static LoginRefusedException ofIdentified(String reason) {
        return new LoginRefusedException(reason, true);
    }

    boolean isIdentified() {
        return identified;
    }
}
