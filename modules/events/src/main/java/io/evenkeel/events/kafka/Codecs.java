package io.evenkeel.events.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.CompressionType;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;

/**
 * Loads Kafka's compression libraries at the start. A publisher or a broker may use any of them at any time. Those of
 * zstd and snappy are native, and are unpacked into a folder first, which must not be mounted {@code noexec}.
 */
public final class Codecs {

    private static final List<String> FOLDER_PROPERTIES = List.of("ZstdTempFolder", "org.xerial.snappy.tempdir");

    private Codecs() {}

    /** @throws IllegalStateException if this process could not read a compressed record */
    public static void load() {
        var folders = Stream.of("java.io.tmpdir", "user.home", "user.dir").map(System::getProperty).distinct().toList();
        folders.stream()
                .filter(folder -> allowsLibraries(Path.of(folder)))
                .findFirst()
                .ifPresent(
                        folder -> FOLDER_PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, folder)));
        for (var type : CompressionType.values()) {
            try {
                var _ = MemoryRecords.withRecords(Compression.of(type).build(), new SimpleRecord(new byte[1]))
                        .records()
                        .iterator()
                        .next();
            } catch (RuntimeException | Error failed) {
                // Snappy has an Error of its own.
                throw new IllegalStateException("Evenkeel could not read records that are compressed with " + type
                        + ". Its library needs a folder that is writable and not mounted noexec, and these were tried: "
                        + String.join(", ", folders)
                        + ". Name one with EVENKEEL_JAVA_OPTS=-Djava.io.tmpdir=FOLDER. The error: " + failed, failed);
            }
        }
    }

    /** On a {@code noexec} mount no file is executable, whatever its mode. */
    private static boolean allowsLibraries(Path folder) {
        try {
            var file = Files.createTempFile(folder, "evenkeel-", ".probe");
            try {
                return file.toFile().setExecutable(true) && Files.isExecutable(file);
            } finally {
                Files.delete(file);
            }
        } catch (IOException _) {
            return false;
        }
    }
}
