package io.evenkeel.server.standalone;

import io.evenkeel.server.config.LocalAccess;
import io.evenkeel.server.config.Standalone;
import io.evenkeel.server.process.EmbeddedServers;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of a standalone process, which is locked while this object is open. Only the account of the
 * process can enter it, because it contains the secrets of the broker and the dashboard.
 *
 * <p>
 * The first start writes the file {@value #INITIALIZED} last. Without that file the directory counts as empty, so an
 * interrupted first start is repeated. The file lists the files and partitions that existed at that time. If one of
 * them is missing later, the directory counts as damaged, because the broker would silently recreate it without its
 * holds and claims.
 */
final class DataDirectory implements AutoCloseable {

    /**
     * With less free disk space than this, the process stops. The broker may need a few new log segments of 8 MiB
     * before the next check.
     */
    static final long MIN_FREE_BYTES = 64L * 1024 * 1024;

    private static final String INITIALIZED = "initialized";
    private static final String GENERATION = "generation";
    private static final String LOCK = "lock";
    private static final String TOKEN = "dashboard.token";

    private final Standalone settings;
    private final Path path;
    private final FileChannel lock;

    private DataDirectory(Standalone settings, FileChannel lock) {
        this.settings = settings;
        this.lock = lock;
        path = settings.directory();
    }

    /**
     * Creates the directory if necessary, and locks it. The operating system releases the lock of a killed process.
     *
     * @throws IllegalStateException if another process or another account uses the directory
     */
    static DataDirectory lock(Standalone settings) {
        var path = settings.directory();
        try {
            Files.createDirectories(path);
            requireOwn(path);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
            var channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null || isBrokerRunning(path)) {
                channel.close();
                throw new IllegalStateException("another 'evenkeel standalone' is using the data directory " + path
                        + ". Only one may run: stop the other one first");
            }
            return new DataDirectory(settings, channel);
        } catch (AccessDeniedException denied) {
            throw new UnusableDirectoryException(
                    "this account may not write to " + denied.getFile()
                            + ". Start the service evenkeel-standalone, correct the owner, or set standalone.directory",
                    denied);
        } catch (IOException failed) {
            throw new UnusableDirectoryException("failed to open the data directory " + path + ": " + failed
                    + ". Check its disk, and start Evenkeel again", failed);
        }
    }

    /**
     * Returns whether an embedded broker holds its own lock file in this directory. An operator may have deleted
     * Evenkeel's lock file in the belief that it was stale.
     */
    private static boolean isBrokerRunning(Path path) throws IOException {
        try (var channel = FileChannel.open(path.resolve(EmbeddedServers.KAFKA + "/.lock"), StandardOpenOption.WRITE)) {
            return channel.tryLock() == null;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /**
     * Requires that this account owns the directory. Otherwise root could use the service's directory, and would leave
     * files that the service cannot open.
     */
    private static void requireOwn(Path path) throws IOException {
        var owner = Files.getOwner(path);
        if (!owner.equals(Files.getOwner(Path.of("/proc/self")))) {
            String advice = "the data directory " + path + " belongs to " + owner.getName()
                    + ". Run Evenkeel as that account, or change the owner";
            // If root owns the directory, the service cannot start, which must page. With any other owner, a person has
            // run the command under the wrong account.
            throw owner.getName().equals("root")
                    ? new UnusableDirectoryException(advice, null)
                    : new IllegalStateException(advice);
        }
        try (var entries = Files.list(path)) {
            var names = entries.map(entry -> String.valueOf(entry.getFileName())).toList();
            if (!names.contains(LOCK) && !names.contains(INITIALIZED) && !Set.of("lost+found").containsAll(names)) {
                throw new IllegalStateException("the data directory " + path
                        + " has files of another program. Set standalone.directory to an empty directory");
            }
        }
    }

    boolean isEmpty() {
        return Files.notExists(path.resolve(INITIALIZED));
    }

    /** Checks the directory, and removes the files that only the previous process needed. */
    void prepare(Path streamsDirectory) throws IOException {
        requireSpace();
        requireComplete();
        Files.deleteIfExists(settings.accessFile());
        Utils.delete(streamsDirectory.toFile());
    }

    /**
     * Throws if the directory is damaged. Call this before and after the broker starts, because the broker renames the
     * partitions that its damaged metadata no longer lists.
     */
    void requireComplete() throws IOException {
        if (isEmpty()) {
            return;
        }
        for (String part : Files.readAllLines(path.resolve(INITIALIZED))) {
            if (Files.notExists(path.resolve(part))) {
                throw unusable("is damaged: it has lost " + part, null);
            }
        }
        for (String partition : listPartitions()) {
            if (partition.endsWith("-stray")) {
                throw unusable("is damaged: the broker does not recognize " + partition, null);
            }
        }
    }

    /** Returns the partition directories, relative to the data directory. */
    private List<String> listPartitions() throws IOException {
        try (var entries = Files.list(path.resolve(EmbeddedServers.KAFKA))) {
            return entries.filter(Files::isDirectory).map(entry -> path.relativize(entry).toString()).sorted().toList();
        }
    }

    /**
     * Throws if the disk is almost full, so that the process stops with a clear error before the broker fails in the
     * middle of a write.
     */
    void requireSpace() {
        if (isFull()) {
            throw explain("its disk is full", null);
        }
    }

    private boolean isFull() {
        return path.toFile().getUsableSpace() < MIN_FREE_BYTES && Files.exists(path);
    }

    /** Returns the exception for a start of the broker or the registry that has failed. */
    RuntimeException explainFailedStart(Exception failed) {
        Throwable cause = failed;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof BindException) {
            return new IllegalStateException("another program has just taken a port of the broker. Start it again",
                    failed);
        }
        // A frozen or overloaded host causes these too. The next start may work, and pages if none does in time.
        if (!isFull() && (cause instanceof CancellationException || cause instanceof TimeoutException
                || cause instanceof RetriableException)) {
            return new IllegalStateException("the broker has not started in time. Start it again", failed);
        }
        return explain(cause.toString().lines().findFirst().orElse(""), failed);
    }

    /** Returns the exception for a failure of the broker or the registry, which does not prove any damage. */
    UnusableDirectoryException explain(String failure, @Nullable Throwable cause) {
        return unusable("cannot be used: " + failure, cause);
    }

    private UnusableDirectoryException unusable(String finding, @Nullable Throwable cause) {
        return new UnusableDirectoryException(isFull()
                ? "the disk of the data directory " + path + " is full. Free at least 1 GiB, and start Evenkeel again."
                        + " Delete nothing in that directory"
                : "the data directory " + path + " " + finding + ". Check its disk, and start Evenkeel"
                        + " again. If that fails, move the directory away: Evenkeel then starts in dry run, without its holds",
                cause);
    }

    void markInitialized() throws IOException {
        var parts = new ArrayList<>(List.of(EmbeddedServers.SCHEMAS, EmbeddedServers.KAFKA + "/meta.properties"));
        parts.addAll(listPartitions());
        write(path.resolve(INITIALIZED), String.join("\n", parts) + "\n");
    }

    /** Returns the generation of the state in the embedded broker. */
    GenerationFile generationFile() {
        return new GenerationFile(this, path.resolve(GENERATION), OwnGeneration.UNKNOWN);
    }

    /**
     * Returns the generation of the state in an external Kafka. Each set of topics has its own, so that a return to
     * earlier topics or to the embedded broker counts as a restore.
     *
     * @param topicId the id that Kafka has given to the topic of overrides
     */
    GenerationFile generationFile(Uuid topicId) {
        return new GenerationFile(this, path.resolve(GENERATION + "." + topicId), OwnGeneration.NEW);
    }

    /** Writes the access file, which lets commands connect. */
    void publish(LocalAccess access) throws IOException {
        write(settings.accessFile(), access.toFileContent());
    }

    /**
     * Returns the file with the dashboard token. The token is created only once, so that a restart signs nobody out.
     */
    Path dashboardToken() throws IOException {
        var file = path.resolve(TOKEN);
        if (Files.notExists(file) || Files.size(file) == 0) {
            write(file, UUID.randomUUID() + "\n");
        }
        return file;
    }

    /** Writes the file atomically, and returns when it is on disk. */
    void write(Path file, String content) throws IOException {
        // A temporary file is readable only by its owner.
        var draft = Files.createTempFile(path, "draft", null);
        Files.writeString(draft, content, StandardOpenOption.SYNC);
        Utils.atomicMoveWithFallback(draft, file, true);
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            Files.deleteIfExists(settings.accessFile());
        }
    }
}
