package io.evenkeel.channels.secret;

import java.nio.file.Path;

/** The file of a secret can be read, and is empty. Unlike a missing file, this is wrong on every machine. */
public final class EmptySecretException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    EmptySecretException(Path file) {
        super("file " + file + " is empty");
    }
}
