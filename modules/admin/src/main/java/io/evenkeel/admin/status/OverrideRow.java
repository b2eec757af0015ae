package io.evenkeel.admin.status;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An override, as commands and the API show it.
 *
 * @param id null if another program published the override without an id
 * @param silencing whether it is a hold that also suppresses alerts
 * @param verified whether the name in {@code by} is verified, so that programs need not parse that text
 * @param until null if the override never expires
 */
public record OverrideRow(@Nullable String id, OperatorOverride.Kind kind, boolean silencing, Subject subject,
        Author by, boolean verified, String reason, Instant setAt, @Nullable Instant until, String releaseCommand) {

    public static OverrideRow of(OperatorOverride override) {
        return new OverrideRow(override.id(), override.kind(),
                override instanceof OperatorOverride.Hold hold && hold.silencing(), override.subject(), override.by(),
                override.by().verified(), override.reason(), override.setAt(), override.expiresAt().orElse(null),
                CommandLine.of(Remedy.ending(override)));
    }

    /** Returns the command that created the override, such as {@code hold --silence}. */
    public String label() {
        return kind.label() + (silencing ? " --silence" : "");
    }

    /** Returns whether this is a later arming of the subject of that disarm, for at least one of its actions. */
    public boolean outranks(OverrideRow disarm) {
        return kind == OperatorOverride.Kind.ARM && disarm.kind == OperatorOverride.Kind.DISARM
                && subject.sharesAnActionWith(disarm.subject) && setAt.isAfter(disarm.setAt);
    }
}
