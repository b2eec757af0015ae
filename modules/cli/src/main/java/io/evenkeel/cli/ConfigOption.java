package io.evenkeel.cli;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code --config} option, shared by all commands that need the configuration file. */
public final class ConfigOption {

    private static final Path HERE = Path.of("evenkeel.yaml");
    private static final Path INSTALLED = Path.of("/etc/evenkeel/evenkeel.yaml");

    @Option(names = {"-c", "--config"}, paramLabel = "FILE", defaultValue = "${env:EVENKEEL_CONFIG}",
            description = "configuration file; default: $EVENKEEL_CONFIG, evenkeel.yaml, or /etc/evenkeel/evenkeel.yaml")
    private @Nullable Path file;
    @Spec
    private CommandSpec spec;

    /**
     * Reads and validates the configuration file.
     *
     * @throws ConfigException listing all errors in the file
     */
    public EvenkeelConfig read() {
        var config = ConfigFile.read(file());
        config.drills().useSimulatedAws();
        return config;
    }

    /** Reads the configuration for a process of a distributed installation, and rejects a standalone configuration. */
    public EvenkeelConfig readDistributed() {
        var config = read();
        if (config.standalone().isPresent()) {
            throw new ConfigException(
                    List.of(file() + " is for 'evenkeel standalone', which runs all parts in one process. For '"
                            + spec.commandLine().getCommandSpec().qualifiedName() + "', "
                            + (config.embedded().isPresent() ? "add kafka, schemaRegistry and vantages, and " : "")
                            + "leave out the section standalone"));
        }
        return config;
    }

    /**
     * Reads the configuration for a command that also works without one. Returns empty if no file is specified and none
     * exists in the default locations, or if this user cannot read the installed one.
     */
    public Optional<EvenkeelConfig> readIfPresent() {
        // The launcher of the Debian package always names the installed file, even before that file exists.
        boolean isAbsent =
                file().equals(INSTALLED) ? !Files.isReadable(INSTALLED) : file == null && Files.notExists(file());
        return isAbsent ? Optional.empty() : Optional.of(read());
    }

    /** Returns the vantage point with this name, or throws a usage error that lists the configured ones. */
    public Vantage vantage(EvenkeelConfig config, String name) {
        return config.vantages()
                .stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ParameterException(spec.commandLine(),
                        "there is no vantage '" + name + "' in " + file() + ". There are: "
                                + String.join(", ", config.vantages().stream().map(Vantage::name).toList())));
    }

    /** Connects to the installation. The caller closes the session. */
    public AdminSession openSession(EvenkeelConfig config) {
        return ((Evenkeel) spec.commandLine().getCommandSpec().root().userObject()).openSession(config);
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
