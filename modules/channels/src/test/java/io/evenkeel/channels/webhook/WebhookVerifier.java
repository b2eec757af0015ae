package io.evenkeel.channels.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.channels.Secret;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * Verifies signed notifications on the receiver's side. Within the time window, an attacker can replay a recorded
 * notification unless the receiver remembers ids for that long.
 */
public final class WebhookVerifier {

    /** The largest difference between the timestamp and the receiver's clock. */
    public static final Duration WINDOW = Duration.ofMinutes(5);

    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,12}");

    private final Secret key;

    public WebhookVerifier(Secret key) {
        this.key = key;
    }

    public enum Verdict {
        GENUINE,
        /** The notification was signed with another key, or was modified. */
        FORGED,
        /** The signature is valid, but the timestamp is outside the window: a replay, or a wrong clock. */
        STALE
    }

    /**
     * Checks that a received notification has a valid signature, and that its timestamp is within the time window.
     *
     * @param timestamp header {@code Evenkeel-Timestamp}, seconds since 1970
     * @param signature header {@code Evenkeel-Signature}
     * @param body the received bytes, unparsed
     * @param now the receiver's clock
     */
    public Verdict verdict(String timestamp, String signature, byte[] body, Instant now) {
        if (!SECONDS.matcher(timestamp).matches()) {
            return Verdict.FORGED;
        }
        String expected = Signature.of(key.value(), timestamp, body);
        if (!MessageDigest.isEqual(expected.getBytes(UTF_8), signature.getBytes(UTF_8))) {
            return Verdict.FORGED;
        }
        var age = Duration.between(Instant.ofEpochSecond(Long.parseLong(timestamp)), now).abs();
        return age.compareTo(WINDOW) > 0 ? Verdict.STALE : Verdict.GENUINE;
    }
}
