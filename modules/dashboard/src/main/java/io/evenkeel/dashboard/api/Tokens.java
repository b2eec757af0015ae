package io.evenkeel.dashboard.api;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All tokens. Thread-safe. */
public final class Tokens {

    private static final Logger LOG = LoggerFactory.getLogger(Tokens.class);

    private final List<TokenText> texts;

    /** @param tokens with different names */
    public Tokens(List<Token> tokens) {
        this(tokens, System::nanoTime);
    }

    Tokens(List<Token> tokens, LongSupplier nanos) {
        texts = tokens.stream().map(token -> new TokenText(token, nanos)).toList();
    }

    /**
     * Finds tokens that are too short or equal to another one. The API must not start with them. A token that cannot be
     * read is not among them, because that may change.
     */
    public List<String> faults() {
        var faults = new ArrayList<String>();
        var names = new HashMap<String, String>();
        for (var text : texts) {
            var token = text.token();
            String name = "the token of " + token.name() + " (" + token.source() + ")";
            if (text.isTooShort()) {
                faults.add(name + " must have at least " + TokenText.MIN_LENGTH + " characters");
            } else {
                text.digest()
                        .map(digest -> names.put(HexFormat.of().formatHex(digest), token.name()))
                        .ifPresent(other -> faults.add(name + " must differ from that of " + other));
            }
        }
        return faults;
    }

    /** Compares all tokens in constant time. */
    Optional<Token> owner(String presented) {
        byte[] digest = TokenText.digest(presented);
        var owners = new ArrayList<Token>();
        for (var text : texts) {
            if (text.digest().filter(known -> MessageDigest.isEqual(digest, known)).isPresent()) {
                owners.add(text.token());
            }
        }
        if (owners.size() > 1) {
            LOG.atWarn().addKeyValue("tokens", owners.stream().map(Token::name).toList()).log("equal tokens rejected");
        }
        return owners.size() == 1 ? Optional.of(owners.getFirst()) : Optional.empty();
    }
}
