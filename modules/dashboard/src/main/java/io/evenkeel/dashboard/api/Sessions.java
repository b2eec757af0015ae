package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The cookie of a browser: an expiry time, signed with the token. The server stores nothing, so a session works on
 * every {@code serve} process and after a restart. It ends when its token is replaced.
 */
record Sessions(Tokens tokens, InstantSource clock) {

    /** One shift on call. */
    static final Duration LIFETIME = Duration.ofHours(12);

    private static final String NAME = "evenkeel-session";
    private static final Pattern COOKIE = Pattern.compile("(?:^|; *)" + NAME + "=(\\d{1,12})\\.([0-9a-f]{64})(?:;|$)");
    private static final String ALGORITHM = "HmacSHA256";

    /** Returns the value of {@code Set-Cookie}. */
    String open(String token, boolean secure) {
        long expiry = clock.instant().plus(LIFETIME).getEpochSecond();
        String signature = HexFormat.of().formatHex(sign(TokenText.digest(token), expiry));
        return cookie(expiry + "." + signature, LIFETIME) + (secure ? "; Secure" : "");
    }

    /** Returns the value of {@code Set-Cookie}. */
    static String end() {
        return cookie("", Duration.ZERO);
    }

    /** @param cookies the value of the header {@code Cookie} */
    Optional<Token> owner(String cookies) {
        var cookie = COOKIE.matcher(cookies);
        if (!cookie.find()) {
            return Optional.empty();
        }
        long expiry = Long.parseLong(cookie.group(1));
        byte[] signature = HexFormat.of().parseHex(cookie.group(2));
        return expiry > clock.instant().getEpochSecond()
                ? tokens.find(digest -> MessageDigest.isEqual(signature, sign(digest, expiry)))
                : Optional.empty();
    }

    private static String cookie(String value, Duration lifetime) {
        return NAME + "=" + value + "; Max-Age=" + lifetime.toSeconds() + "; Path=/api/v1; HttpOnly; SameSite=Strict";
    }

    private static byte[] sign(byte[] key, long expiry) {
        try {
            var mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal((NAME + expiry).getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, missing);
        }
    }
}
