package io.evenkeel.cli;

import io.evenkeel.cli.config.ConfigFile;
import io.evenkeel.cli.config.EvenkeelConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** {@code --config}, for every command that needs the configuration. */
public final class ConfigOption {

    private static final Path HERE = Path.of("evenkeel.yaml");
    private static final Path INSTALLED = Path.of("/etc/evenkeel/evenkeel.yaml");

    @Option(names = {"-c", "--config"}, paramLabel = "FILE", defaultValue = "${env:EVENKEEL_CONFIG}",
            scope = ScopeType.INHERIT,
            description = "configuration file; default: $EVENKEEL_CONFIG, evenkeel.yaml, or /etc/evenkeel/evenkeel.yaml")
    private @Nullable Path file;

    /**
     * Reads the file.
     *
     * @throws io.evenkeel.cli.config.ConfigException with every complaint
     */
    public EvenkeelConfig read() {
        return ConfigFile.read(file());
    }

    public Path file() {
        return file(INSTALLED);
    }

    Path file(Path installed) {
        if (file != null) {
            return file;
        }
        return Files.notExists(HERE) && Files.exists(installed) ? installed : HERE;
    }
}
