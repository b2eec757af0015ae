package io.evenkeel.admin;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The overrides (holds, silences, armings and disarmings) that have not expired.
 *
 * @param now the broker's time, because the clock of this host may be wrong
 * @param all the overrides, sorted by kind and subject
 */
public record ActiveOverrides(Instant now, List<OperatorOverride> all) {
    public List<OperatorOverride> of(Kind kind) {
        return all.stream().filter(override -> override.kind() == kind).toList();
    }

    List<OperatorOverride> of(Kind kind, Subject subject) {
        return of(kind).stream().filter(override -> override.subject().equals(subject)).toList();
    }

    /**
     * Returns the error for an override that does not exist. It lists the active overrides, with the command that ends
     * each.
     */
    CommandRejectedException missing(Kind kind, Subject subject) {
        // Ending an arming means disarming the subject. That stops failovers, so it is not suggested here.
        var others = all.stream().filter(override -> override.kind() != Kind.ARM).toList();
        return new CommandRejectedException("there is no " + name(kind, subject)
                + (others.isEmpty()
                        ? ", and nothing else to release"
                        : ". To end what is in force:" + releaseCommands(others)));
    }

    /** Returns one line per override, with the command that ends it and its author. */
    public static String releaseCommands(List<OperatorOverride> overrides) {
        return overrides.stream()
                .map(override -> "%n  %s  # %s of %s by %s%s".formatted(CommandLine.of(Remedy.ending(override)),
                        override.kind().label(), override.subject(), override.by(),
                        override.reason().isEmpty() ? "" : ": " + override.reason()))
                .collect(Collectors.joining());
    }

    /** Returns a name such as {@code hold of primary}. */
    public static String name(Kind kind, Subject subject) {
        return kind.label() + " of " + subject;
    }
}
