package io.evenkeel.actions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A file that stops all actions of this host, also while Kafka is down. */
public record HoldFile(Path path) {

    public static HoldFile in(Path home) {
        return new HoldFile(home.resolve("HOLD"));
    }

    /** Also true if the file system cannot be read. */
    public boolean isPresent() {
        return !Files.notExists(path);
    }

    /** The gate that blocks a call; empty when there is no such file. */
    Optional<String> refusal() {
        return !isPresent()
                ? Optional.empty()
                : Optional.of("hold: the file " + path + " stops all actions of this host. Delete it to allow them");
    }
}
