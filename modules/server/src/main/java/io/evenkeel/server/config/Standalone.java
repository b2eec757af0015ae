package io.evenkeel.server.config;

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
 * The section {@code standalone}. A configuration without {@code kafka}, {@code schemaRegistry} and {@code vantages} is
 * one for {@code evenkeel standalone}, whether or not it has this section.
 *
 * @param directory the data directory
 * @param zone the Availability Zone of the host, or {@link #HOST} if it is not set
 * @param access null if the process is not running, or if this account may not read its {@link #accessFile}
 */
public record Standalone(Path directory, String zone, @Nullable LocalAccess access) {

    /** The name of the only vantage point. */
    public static final String HOST = "this-host";

    /** The systemd unit and the image give the service this directory's parent. */
    private static final Path DIRECTORY = Path.of("/var/lib/evenkeel/standalone");
    private static final List<String> DISTRIBUTED_KEYS = List.of("kafka", "schemaRegistry", "vantages");

    /** Empty for the configuration of a distributed installation. */
    static Optional<Standalone> read(Section root) {
        if (DISTRIBUTED_KEYS.stream().anyMatch(root::has)) {
            if (root.has("standalone")) {
                root.complain("standalone", "applies only without kafka, schemaRegistry and vantages. Remove either");
            }
            return Optional.empty();
        }
        var section = root.section("standalone");
        String zone = section.parsed("zone", HOST, "must be an Availability Zone, such as us-west-2a",
                text -> Optional.of(text)
                        .filter(_ -> Regions.isRegion(Regions.ofZone(text)) && text.matches("[\\w-]+")));
        return Optional.of(new Standalone(section.optionalDirectory("directory").orElse(DIRECTORY), zone, null));
    }

    public Vantage vantage() {
        return new Vantage(HOST, zone);
    }

    /** Null unless the zone is set. */
    @Nullable
    String region() {
        return zone.equals(HOST) ? null : Regions.ofZone(zone);
    }

    /** The file in which the process tells commands how to reach it. */
    public Path accessFile() {
        return directory.resolve("access.properties");
    }

    /** Why a command cannot reach the process, and what to do. Empty if it can. */
    public Optional<String> findObstacle() {
        if (access != null) {
            return Optional.empty();
        }
        boolean isForbidden = !Files.notExists(accessFile()) && !Files.isReadable(accessFile());
        return Optional.of(isForbidden
                ? "only root and the account of 'evenkeel standalone' may read " + directory + ". Use sudo"
                : "'evenkeel standalone' is not running with the data directory " + directory
                        + ", or is still starting. To see why: journalctl -u evenkeel-standalone."
                        + " 'evenkeel switch --direct' moves traffic without it");
    }

    /** Without access, the address is one at which nothing listens. */
    EvenkeelConfig.Kafka kafka() {
        var known = Objects.requireNonNullElse(access, LocalAccess.NONE);
        return new EvenkeelConfig.Kafka(known.broker(), Topics.DEFAULT_PREFIX, 1, known.kafkaProperties(),
                directory.resolve("streams"));
    }

    EvenkeelConfig.Registry registry() {
        return new EvenkeelConfig.Registry(Objects.requireNonNullElse(access, LocalAccess.NONE).registrySettings());
    }
}
