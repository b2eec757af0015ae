package io.evenkeel.server.config;

import io.evenkeel.channels.Secret;
import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Permission;
import io.evenkeel.dashboard.api.ProxySettings;
import io.evenkeel.dashboard.api.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Settings of {@code evenkeel serve}.
 *
 * @param tokens with different names; without a proxy, at least one is needed to serve
 */
public record Api(ApiSettings settings, List<Token> tokens) {

    /** @param name is recorded with every order that is given with this token */
    public record Token(String name, Secret secret, Permission access) {}

    public Api {
        tokens = List.copyOf(tokens);
    }

    /**
     * Why {@code serve} must not start with these tokens and this proxy secret.
     *
     * @param selected whether to read the proxy secret
     */
    public List<String> faults(Tokens logins, Predicate<Secret> selected) {
        var faults = new ArrayList<String>();
        logins.faults().forEach(fault -> faults.add("api.tokens: " + fault));
        if (settings.proxy().map(ProxySettings::evidence).orElse(null) instanceof ProxySettings.SharedSecret shared
                && selected.test(new Secret(shared.source(), shared.text()))) {
            shared.fault().ifPresent(faults::add);
        }
        return faults;
    }

    /** The selected tokens, as the server uses them. */
    public Tokens logins(Predicate<Secret> selected) {
        return new Tokens(tokens.stream()
                .filter(token -> selected.test(token.secret()))
                .map(token -> new io.evenkeel.dashboard.api.Token(token.name(), token.secret().source(), token.access(),
                        token.secret()::value))
                .toList());
    }
}
