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

/** {@code --config}, for every command that needs the configuration. */
public final class ConfigOption {

    private static final Path HERE = Path.of("evenkeel.yaml");
    private static final Path INSTALLED = Path.of("/etc/evenkeel/evenkeel.yaml");

    @Option(names = {"-c", "--config"}, paramLabel = "FILE", defaultValue = "${env:EVENKEEL_CONFIG}",
            description = "configuration file; default: $EVENKEEL_CONFIG, evenkeel.yaml, or /etc/evenkeel/evenkeel.yaml")
    private @Nullable Path file;
    @Spec
    private CommandSpec spec;

    /**
     * Reads the file.
     *
     * @throws ConfigException with every complaint
     */
    public EvenkeelConfig read() {
        var config = ConfigFile.read(file());
        config.drills().useSimulatedAws();
        return config;
    }

    /** For a process of a distributed installation. */
    public EvenkeelConfig readDistributed() {
        var config = read();
        if (config.standalone().isPresent()) {
            throw new ConfigException(List.of(file() + " has no kafka, schemaRegistry and vantages. Add them for '"
                    + spec.commandLine().getCommandSpec().qualifiedName()
                    + "', or run all parts in one process with 'evenkeel standalone'"));
        }
        return config;
    }

    /** For a command that works without a file. Empty if none is named, and none is in the usual places. */
    public Optional<EvenkeelConfig> readIfPresent() {
        return file == null && Files.notExists(file()) ? Optional.empty() : Optional.of(read());
    }

    /** The vantage that {@code --vantage} names. */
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
