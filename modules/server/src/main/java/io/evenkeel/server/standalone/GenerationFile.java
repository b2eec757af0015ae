package io.evenkeel.server.standalone;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The file of the data directory that stores its generation. */
record GenerationFile(DataDirectory directory, Path path, OwnGeneration ifMissing) {

    OwnGeneration read() {
        try {
            return OwnGeneration.parse(Files.readString(path, StandardCharsets.ISO_8859_1));
        } catch (NoSuchFileException _) {
            return ifMissing;
        } catch (IOException failed) {
            throw directory.explain(failed.toString(), failed);
        }
    }

    void write(OwnGeneration generation) {
        try {
            directory.write(path, generation.toLine());
        } catch (IOException failed) {
            throw directory.explain(failed.toString(), failed);
        }
    }
}
