package io.evenkeel.server.config;

import io.evenkeel.core.alert.ProblemReported;
import io.evenkeel.core.alert.StartProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a process describes its unfinished start. Commands read it while the embedded broker is not
 * available. The next process reads it too, so that a process which crashes at each start still pages, and only once.
 *
 * @param since when the first of the consecutive unfinished starts began
 * @param writtenAt when the process last checked its start
 * @param waitsFor what has not happened yet; null if everything works, and only has to keep working
 * @param hasPaged whether a channel has accepted the page about this start
 * @param hasOpenPage whether a page about this or an earlier start has not been resolved
 */
public record StartFile(long pid, Instant since, Instant writtenAt, @Nullable String waitsFor, boolean hasPaged,
        boolean hasOpenPage) {
    private static final Logger LOG = LoggerFactory.getLogger(StartFile.class);

    /** After a longer pause, the next start is a new one. A service manager restarts a process within seconds. */
    private static final Duration CONTINUED_WITHIN = Duration.ofMinutes(2);

    /** Returns the path of the file. Installations with different topic prefixes may share a state directory. */
    public static Path path(EvenkeelConfig config) {
        return config.standalone()
                .map(Standalone::startFile)
                .orElseGet(() -> config.kafka().stateDirectory().resolve(config.kafka().topicPrefix() + "starting"));
    }

    /** Returns empty if the file does not exist or cannot be read. */
    public static Optional<StartFile> read(Path file) {
        var values = new Properties();
        try (var reader = Files.newBufferedReader(file)) {
            values.load(reader);
            return Optional.of(new StartFile(Long.parseLong(values.getProperty("pid", "")),
                    Instant.parse(values.getProperty("since", "")), Instant.parse(values.getProperty("writtenAt", "")),
                    values.getProperty("waitsFor"), Boolean.parseBoolean(values.getProperty("hasPaged")),
                    Boolean.parseBoolean(values.getProperty("hasOpenPage"))));
        } catch (IOException | IllegalArgumentException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** Replaces the file. A failure is only logged, because the start must continue. */
    public void write(Path file) {
        var values = new Properties();
        values.putAll(Map.of("pid", Long.toString(pid), "since", since.toString(), "writtenAt", writtenAt.toString(),
                "hasPaged", Boolean.toString(hasPaged), "hasOpenPage", Boolean.toString(hasOpenPage)));
        if (waitsFor != null) {
            values.setProperty("waitsFor", waitsFor);
        }
        try {
            var directory = Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            var draft = directory.resolve(file.getFileName() + ".draft");
            Files.deleteIfExists(draft);
            try (var writer = Files.newBufferedWriter(draft, StandardOpenOption.CREATE_NEW)) {
                values.store(writer, null);
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            LOG.atInfo().addKeyValue("error", failed.toString()).log("failed to record the progress of the start");
        }
    }

    /** Deletes the file. A failure is only logged. */
    public static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.atWarn().addKeyValue("error", failed.toString()).log("failed to record the end of the start");
        }
    }

    /** Returns whether a process that starts now continues this start. */
    public boolean isRecent(Instant now) {
        return Duration.between(writtenAt, now).abs().compareTo(CONTINUED_WITHIN) < 0;
    }

    /** Returns whether the process that wrote the file is still starting. */
    boolean isCurrent() {
        return isRecent(Instant.now()) && ProcessHandle.of(pid).filter(ProcessHandle::isAlive).isPresent();
    }

    /** Returns whether the start has taken too long. */
    public boolean isOverdue() {
        return hasPaged || (waitsFor != null && !writtenAt.isBefore(since.plus(StartProblems.LIMIT)));
    }

    /** Returns the progress report of this start. */
    public ProblemReported progress(String host) {
        String text = Objects.requireNonNullElse(waitsFor, "All parts run, and the first results are being collected");
        return isOverdue() ? StartProblems.overdue(host, text) : StartProblems.starting(host, text);
    }
}
