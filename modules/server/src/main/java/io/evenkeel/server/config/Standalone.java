package io.evenkeel.server.config;

import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.alert.StartProblems;
import io.evenkeel.core.cluster.Regions;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.events.Topics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@code standalone} section. Any configuration without {@code kafka}, {@code schemaRegistry} and {@code vantages}
 * is a standalone configuration, whether or not it has this section.
 *
 * @param directory the data directory
 * @param zone the Availability Zone of the host, or {@link Vantage#THIS_HOST} if it is not set
 * @param isEmbedded whether the process runs its own broker and registry, because the file names none
 * @param access to the embedded servers; null if they do not run, or if this account may not read {@link #accessFile}
 */
public record Standalone(Path directory, String zone, boolean isEmbedded, @Nullable LocalAccess access) {

    /** The default data directory. The systemd unit and the container image give the service access to its parent. */
    private static final Path DIRECTORY = Path.of("/var/lib/evenkeel/standalone");
    private static final List<String> KAFKA_KEYS = List.of("kafka", "schemaRegistry", "vantages");

    /** Reads the section. Returns empty for the configuration of a distributed installation. */
    static Optional<Standalone> read(Section root) {
        boolean isEmbedded = KAFKA_KEYS.stream().noneMatch(root::has);
        if (!isEmbedded && !root.has("standalone")) {
            return Optional.empty();
        }
        var section = root.section("standalone");
        String zone = section.parsed("zone", Vantage.THIS_HOST, "must be an Availability Zone, such as us-west-2a",
                text -> Optional.of(text)
                        .filter(_ -> Regions.isRegion(Regions.ofZone(text)) && text.matches("[\\w-]+")));
        var directory = section.optionalDirectory("directory").orElse(DIRECTORY);
        return Optional.of(new Standalone(directory, zone, isEmbedded, null));
    }

    /** Returns the vantage point of the process itself. */
    public Vantage vantage() {
        return new Vantage(Vantage.THIS_HOST, zone);
    }

    /** Returns the Region of the host, or null if the zone is not set. */
    @Nullable
    String region() {
        return zone.equals(Vantage.THIS_HOST) ? null : Regions.ofZone(zone);
    }

    /** Returns the file in which the process stores its addresses and password for commands to read. */
    public Path accessFile() {
        return directory.resolve("access.properties");
    }

    Path startFile() {
        return directory.resolve("starting");
    }

    /** Returns the start of the process, or empty if it has started, is not running, or cannot be seen. */
    public Optional<StartFile> findStart() {
        return StartFile.read(startFile()).filter(StartFile::isCurrent);
    }

    /** Returns what a command prints if it has failed to read from the process. */
    public String explainFailedRead() {
        return describeStart().orElse("'evenkeel standalone' has not responded in time, or has no current state. "
                + RunProblems.CHECK_OWN_HOST);
    }

    private Optional<String> describeStart() {
        return findStart().map(start -> StartProblems.describe(start.progress("this host")));
    }

    /** Returns why a command cannot reach the process and what to do about it, or empty if it can. */
    public Optional<String> findUnreachableReason() {
        if (access != null || !isEmbedded) {
            return Optional.empty();
        }
        boolean isForbidden = !Files.notExists(accessFile()) && !Files.isReadable(accessFile());
        return describeStart().or(() -> Optional.of(isForbidden
                ? "only root and the account of 'evenkeel standalone' may read " + directory + ". Use sudo"
                : "'evenkeel standalone' is not running with the data directory " + directory
                        + ". To see why: journalctl -u evenkeel-standalone."
                        + " 'evenkeel switch --direct' moves traffic without it"));
    }

    /**
     * Returns the client settings for the embedded broker. If {@code access} is null, they point to an address where
     * nothing listens.
     */
    EvenkeelConfig.Kafka kafka() {
        var known = Objects.requireNonNullElse(access, LocalAccess.NONE);
        return new EvenkeelConfig.Kafka(known.broker(), Topics.DEFAULT_PREFIX, 1, known.kafkaProperties(),
                directory.resolve("streams"));
    }

    EvenkeelConfig.Registry registry() {
        return new EvenkeelConfig.Registry(Objects.requireNonNullElse(access, LocalAccess.NONE).registrySettings());
    }
}
