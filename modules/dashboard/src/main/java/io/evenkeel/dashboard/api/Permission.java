package io.evenkeel.dashboard.api;

import java.util.Locale;

/** What a login allows. Each level includes those before it. */
public enum Permission {
    /** See everything. */
    READ,
    /** Also acknowledge and silence. */
    OPERATE,
    /** Also hold, release, approve and switch. */
    ACT;

    boolean includes(Permission needed) {
        return compareTo(needed) >= 0;
    }

    /** As in the configuration. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
