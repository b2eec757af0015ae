package io.evenkeel.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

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
        return config.standalone()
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
        String source;
        try {
            source = Files.readString(file, UTF_8);
        } catch (AccessDeniedException _) {
            throw new ConfigException(List.of(
                    file + ": permission denied. Run the command with sudo, or check the owner and mode of the file"));
        } catch (IOException unreadable) {
            String why = unreadable instanceof NoSuchFileException
                    ? "there is no such file"
                    : "cannot be read: " + unreadable.getClass().getSimpleName() + " " + unreadable.getMessage();
            throw new ConfigException(
                    List.of(file + ": " + why + ". Name another file with --config or EVENKEEL_CONFIG"));
        }
        return parse(file.toString(), source, environment);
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
        var complaints = new ConfigErrors(file);
        try {
            var node = new Yaml(new LoaderOptions()).compose(new StringReader(source));
            if (node == null) {
                throw new ConfigException(List.of(file + ":1:1: is empty. " + keys + " lists the keys"));
            }
            var config = reader.apply(complaints, new Section(complaints, "", node, environment));
            complaints.throwIfAny();
            return config;
        } catch (MarkedYAMLException notYaml) {
            var mark = notYaml.getProblemMark();
            throw new ConfigException(List.of(file + ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1)
                    + ": is not valid YAML: " + notYaml.getProblem()));
        } catch (YAMLException notYaml) {
            throw new ConfigException(List.of(file + ": is not valid YAML: " + notYaml.getMessage()));
        }
    }
}
