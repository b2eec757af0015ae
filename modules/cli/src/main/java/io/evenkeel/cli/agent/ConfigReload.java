package io.evenkeel.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.cli.config.ConfigException;
import io.evenkeel.cli.config.ConfigFile;
import io.evenkeel.cli.config.EvenkeelConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a changed configuration file while the process runs. A file is read once two checks in a row found the same
 * content, since half a file can be valid. A file with errors is refused: they are logged, and the old configuration
 * stays. Thread-safe.
 */
final class ConfigReload {

    static final Duration EVERY = Duration.ofSeconds(5);
    /** Time between the two checks of a changed file. */
    static final Duration SETTLED_AFTER = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ConfigReload.class);

    private final Path file;
    private final Consumer<EvenkeelConfig> change;
    private final InstantSource clock;
    private volatile ConfigStatus status;
    private String tried;
    private String seen;

    /**
     * @param change applies a valid configuration, or changes nothing and throws ConfigException or
     *     IllegalArgumentException
     */
    ConfigReload(Path file, EvenkeelConfig inForce, Consumer<EvenkeelConfig> change, InstantSource clock) {
        this.file = file;
        this.change = change;
        this.clock = clock;
        this.status = ConfigStatus.first(inForce.fingerprint(), clock.instant());
        this.tried = inForce.source();
        this.seen = tried;
    }

    ConfigStatus status() {
        return status;
    }

    /** Checks the file and returns how long to wait before the next check. */
    synchronized Duration check() {
        String before = seen;
        seen = content();
        if (seen.equals(tried)) {
            return EVERY;
        }
        if (!seen.equals(before)) {
            return SETTLED_AFTER;
        }
        load(seen);
        return EVERY;
    }

    /** Loads the file at once, because an operator says that it is complete. */
    synchronized void now() {
        seen = content();
        if (seen.equals(tried)) {
            LOG.atInfo()
                    .addKeyValue("file", file)
                    .addKeyValue("revision", status.revision())
                    .addKeyValue("lastRefusal", status.lastRefusal())
                    .log("configuration file has not changed since it was last read");
        } else {
            load(seen);
        }
    }

    private String content() {
        try {
            return Files.readString(file, UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private void load(String content) {
        tried = content;
        try {
            var next = content.isEmpty() ? ConfigFile.read(file) : ConfigFile.parse(file.toString(), content);
            change.accept(next);
            status = status.applied(next.fingerprint(), clock.instant());
            LOG.atInfo()
                    .addKeyValue("file", file)
                    .addKeyValue("revision", next.fingerprint())
                    .addKeyValue("clusters", next.clusters().size())
                    .log("configuration is in force");
        } catch (ConfigException | IllegalArgumentException refused) {
            status = status.refused(String.valueOf(refused.getMessage()), clock.instant());
            LOG.atError()
                    .addKeyValue("file", file)
                    .addKeyValue("stillInForce", status.revision())
                    .addKeyValue("complaints", refused.getMessage())
                    .log("configuration is refused, the old one stays");
        }
    }
}
