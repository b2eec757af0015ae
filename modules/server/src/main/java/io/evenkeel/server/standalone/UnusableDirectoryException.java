package io.evenkeel.server.standalone;

import org.jspecify.annotations.Nullable;

/** The data directory is full or damaged, so a restart cannot help. The message says what an operator must do. */
public final class UnusableDirectoryException extends RuntimeException {

    /**
     * The systemd unit does not restart after this exit code, because each start would page. It is EX_IOERR of
     * sysexits.h. Our usual 3 would not do, because the JVM also exits with 3 when it runs out of memory.
     */
    public static final int EXIT_CODE = 74;

    private static final long serialVersionUID = 1L;

    UnusableDirectoryException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
