package io.evenkeel.events.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;

/**
 * Settings of Kafka's kind that contain <code>${file:PATH}</code>, which stands for the content of a file: a password
 * that may change.
 */
public final class FileReferences {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\{file:([^}]+)}");

    /** Before the keys of values as they were written, for classes that notice a change. */
    private static final String UNRESOLVED = "evenkeel.unresolved.";

    private FileReferences() {}

    /** Settings with the present content of all files. {@link #unresolved} still finds the references. */
    public static Map<String, Object> present(Map<String, ?> settings) {
        var present = new HashMap<String, Object>(settings);
        settings.forEach((key, value) -> {
            if (value instanceof String text && !in(text).isEmpty()) {
                present.put(UNRESOLVED + key, text);
                present.put(key, key.endsWith("sasl.jaas.config") ? quoted(text) : resolved(text));
            }
        });
        return present;
    }

    /** A setting as it was written, if it refers to a file. */
    public static Optional<String> unresolved(Map<String, ?> settings, String key) {
        return settings.get(UNRESOLVED + key) instanceof String text ? Optional.of(text) : Optional.empty();
    }

    /** The files that a text refers to. */
    public static List<Path> in(String text) {
        return REFERENCE.matcher(text).results().map(found -> Path.of(found.group(1).strip())).toList();
    }

    /**
     * Replaces each reference by the present content of its file, without white space at its ends.
     *
     * @throws ConfigException when a file can't be read
     */
    public static String resolved(String text) {
        return replaced(text, content -> content);
    }

    /** As above, for references between quotes, as in a JAAS configuration. */
    public static String quoted(String text) {
        return replaced(text, content -> content.replace("\\", "\\\\").replace("\"", "\\\""));
    }

    private static String replaced(String text, UnaryOperator<String> written) {
        return REFERENCE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(written.apply(content(Path.of(found.group(1).strip())))));
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, UTF_8).strip();
        } catch (IOException e) {
            // Without the cause, because the message of a decoder may quote the content.
            throw new ConfigException("file " + file + " can't be read: " + e.getClass().getSimpleName());
        }
    }
}
