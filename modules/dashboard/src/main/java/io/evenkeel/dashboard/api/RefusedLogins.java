package io.evenkeel.dashboard.api;

import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the first refused logins of each minute, and then only the 100th, the 1,000th and so on. So a flood shows in the
 * log, but cannot fill it. Thread-safe.
 */
final class RefusedLogins {

    /**
     * Of the response to each refused login. No address and no name is locked, because an attacker could use that to
     * lock out the person on call.
     */
    static final Duration DELAY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(RefusedLogins.class);
    private static final int LOGGED_EACH = 10;

    private final InstantSource clock;
    private final Duration delay;
    private long minute;
    private long count;
    private long nextLogged;

    RefusedLogins(InstantSource clock, Duration delay) {
        this.clock = clock;
        this.delay = delay;
    }

    /** Returns how long the response must wait. */
    synchronized Duration add(String remote, LoginRefusedException refusal) {
        long now = clock.instant().getEpochSecond() / 60;
        if (now != minute || count == 0) {
            minute = now;
            count = 0;
            nextLogged = 1;
        }
        count++;
        if (count == nextLogged) {
            nextLogged = count <= LOGGED_EACH ? count + 1 : count / 10 * 100;
            LOG.atWarn()
                    .addKeyValue("remote", remote)
                    .addKeyValue("reason", refusal.getMessage())
                    .addKeyValue("refusedThisMinute", count)
                    .log(count == LOGGED_EACH + 1
                            ? "login refused, more of this minute are left out of the log"
                            : "login refused");
        }
        return delay;
    }
}
