package io.evenkeel.core.decision.policy;

import com.google.re2j.Pattern;
import java.time.Duration;

/**
 * An entry of {@code indices} that another program copies to the other cluster. Evenkeel only compares it.
 *
 * @param name of an index, alias or data stream, or a pattern with {@code *}
 * @param timeField a date field that holds the time at which a document was written
 * @param maxLag how far a cluster may be behind and still take the traffic
 */
public record ExternalIndex(String name, String timeField, Duration maxLag) {

    /** Whether it names this index, or is a pattern that matches it. */
    public boolean covers(String index) {
        return matches(name, index);
    }

    /** @param pattern a name, in which {@code *} stands for any text */
    public static boolean matches(String pattern, String index) {
        return Pattern.matches(Pattern.quote(pattern).replace("\\*", ".*"), index);
    }
}
