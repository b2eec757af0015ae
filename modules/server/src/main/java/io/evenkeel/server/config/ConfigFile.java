package io.evenkeel.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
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

/** Reads a configuration file. */
public final class ConfigFile {

    private ConfigFile() {}

    /**
     * Reads and checks the file. For a standalone configuration, it also finds the process that is running.
     *
     * @throws ConfigException with all errors, each with file, line, column and key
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
     * Checks the content of a file.
     *
     * @param file its name for errors
     * @throws ConfigException with all errors, each with file, line, column and key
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
        } catch (IOException unreadable) {
            String why = unreadable instanceof NoSuchFileException
                    ? "there is no such file"
                    : "can't be read: " + unreadable.getClass().getSimpleName() + " " + unreadable.getMessage();
            throw new ConfigException(
                    List.of(file + ": " + why + ". Name another file with --config or EVENKEEL_CONFIG"));
        }
        return parse(file.toString(), source, environment);
    }

    /** @param environment has the value of each variable */
    public static EvenkeelConfig parse(String file, String source, Function<String, Optional<String>> environment) {
        return parse(file, source, environment, "docs/reference/configuration.md",
                (complaints, root) -> new ConfigReader(complaints).read(root));
    }

    /** @param keys the page of the documentation that lists them */
    static <T> T parse(String file, String source, Function<String, Optional<String>> environment, String keys,
            BiFunction<Complaints, Section, T> reader) {
        var complaints = new Complaints(file);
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
