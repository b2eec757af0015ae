package io.evenkeel.server.config;

import io.evenkeel.events.file.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads and validates a YAML configuration file. This is the entry point of the package. Validation continues after an
 * error, so that one {@link ConfigException} lists all errors.
 */
public final class ConfigFile {

    private ConfigFile() {}

    /**
     * Reads and validates the file. For a standalone configuration, it also looks up how to reach the running process.
     *
     * @throws ConfigException listing all errors, each with file, line, column and key
     */
    public static EvenkeelConfig read(Path file) {
        var config = read(file, ConfigFile::variable);
        return config.embedded()
                .map(Standalone::accessFile)
                .flatMap(LocalAccess::read)
                .map(config::with)
                .orElse(config);
    }

    /**
     * Parses and validates the content of a file.
     *
     * @param file the name of the file, for error messages
     * @throws ConfigException listing all errors, each with file, line, column and key
     */
    public static EvenkeelConfig parse(String file, String source) {
        return parse(file, source, ConfigFile::variable);
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name));
    }

    static EvenkeelConfig read(Path file, Function<String, Optional<String>> environment) {
        try {
            return parse(file.toString(), TextFile.read(file), environment);
        } catch (TextFile.UnreadableException unreadable) {
            throw new ConfigException(List.of(file + ": " + unreadable.getMessage()
                    + (Files.notExists(file) ? ". Name another file with --config or EVENKEEL_CONFIG" : "")));
        }
    }

    /** Like {@link #parse(String, String)}, but looks up environment variables with the given function. */
    public static EvenkeelConfig parse(String file, String source, Function<String, Optional<String>> environment) {
        return parse(file, source, environment, "docs/reference/configuration.md",
                (complaints, root) -> new ConfigReader(complaints).read(root));
    }

    /**
     * Parses YAML text with the given reader, and reports all errors together in one {@link ConfigException}.
     *
     * @param keys the documentation page that lists the keys, for error messages
     */
    static <T> T parse(String file, String source, Function<String, Optional<String>> environment, String keys,
            BiFunction<ConfigErrors, Section, T> reader) {
        var root = YamlTree.parse(file, source)
                .orElseThrow(() -> new ConfigException(List.of(file + ":1:1: is empty. " + keys + " lists the keys")));
        var complaints = new ConfigErrors(file);
        var config = reader.apply(complaints, new Section(complaints, "", root,
                name -> environment.apply(name).map(TextFile::withoutByteOrderMarks)));
        complaints.throwIfAny();
        return config;
    }
}
