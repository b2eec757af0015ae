package io.evenkeel.cli.agent;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that a process uses, and what happened to later versions of its file.
 *
 * @param revision of the file in use
 * @param since when it was loaded, by this machine's clock
 * @param reloads how many files were loaded after the first
 * @param refusals how many files were refused
 * @param lastRefusal null when there was none
 */
public record ConfigStatus(String revision, Instant since, long reloads, long refusals, @Nullable Refusal lastRefusal) {

    /** @param message all errors, one per line, with file, line and key where known */
    record Refusal(Instant at, String message) {}

    public static ConfigStatus first(String revision, Instant now) {
        return new ConfigStatus(revision, now, 0, 0, null);
    }

    ConfigStatus applied(String next, Instant now) {
        return new ConfigStatus(next, now, reloads + 1, refusals, lastRefusal);
    }

    ConfigStatus refused(String message, Instant now) {
        return new ConfigStatus(revision, since, reloads, refusals + 1, new Refusal(now, message));
    }
}
