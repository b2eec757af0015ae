package io.evenkeel.testkit.process;

/** The lab can't run on this machine. The message is one line and names the remedy. */
public final class LabException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public LabException(String message) {
        super(message);
    }

    public LabException(String message, Throwable cause) {
        super(message, cause);
    }
}
