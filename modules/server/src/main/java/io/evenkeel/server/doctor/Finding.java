package io.evenkeel.server.doctor;

import io.evenkeel.server.config.SecretCheck;
import io.evenkeel.core.text.Plural;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check.
 *
 * @param text what is wrong, or why the check was skipped. For a passed check, an optional detail
 * @param fix the command or the change that fixes the problem; may be null
 */
public record Finding(Level level, @Nullable String text, @Nullable String fix) {

    public enum Level {
        OK,
        /** The check does not apply, or this account is not allowed to run it. */
        SKIPPED,
        WARNING,
        /** The check could not run, because a component did not respond. */
        UNKNOWN,
        FAILED
    }

    static final Finding OK = new Finding(Level.OK, null, null);

    static Finding ok(String detail) {
        return new Finding(Level.OK, detail, null);
    }

    static Finding failed(String text, @Nullable String fix) {
        return new Finding(Level.FAILED, text, fix);
    }

    static Finding warning(String text, String fix) {
        return new Finding(Level.WARNING, text, fix);
    }

    static Finding skipped(String text) {
        return new Finding(Level.SKIPPED, text, null);
    }

    static Finding unknown(String text) {
        return new Finding(Level.UNKNOWN, text, null);
    }

    static List<Finding> of(SecretCheck check) {
        var findings = Stream.concat(
                check.faults()
                        .stream()
                        .map(fault -> failed(fault, "give each secret its own value: openssl rand -hex 32")),
                check.unchecked().stream().map(Finding::skipped)).toList();
        return findings.isEmpty() ? List.of(OK) : findings;
    }

    /** Joins the first names for the text of a finding, as in "a, b and 3 more". */
    static String list(Collection<String> names, int limit) {
        return Plural.list(names, limit);
    }

    /** Returns this finding if the condition is true, otherwise OK. */
    Finding when(boolean wrong) {
        return wrong ? this : OK;
    }
}
