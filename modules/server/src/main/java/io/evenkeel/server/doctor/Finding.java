package io.evenkeel.server.doctor;

/**
 * The result of one check.
 *
 * @param text what is wrong, or why the check was skipped. If all is well, a detail or nothing
 * @param fix the command or the change that repairs it; may be empty
 */
public record Finding(Level level, String text, String fix) {

    public enum Level {
        OK, SKIPPED, WARNING, FAILED
    }

    static final Finding OK = new Finding(Level.OK, "", "");

    static Finding ok(String detail) {
        return new Finding(Level.OK, detail, "");
    }

    static Finding failed(String text, String fix) {
        return new Finding(Level.FAILED, text, fix);
    }

    static Finding warning(String text, String fix) {
        return new Finding(Level.WARNING, text, fix);
    }

    static Finding skipped(String text) {
        return new Finding(Level.SKIPPED, text, "");
    }

    /** This finding if something is wrong, otherwise OK. */
    Finding when(boolean wrong) {
        return wrong ? this : OK;
    }
}
