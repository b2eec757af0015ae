package io.evenkeel.server.config;

import io.evenkeel.channels.Secret;
import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Permission;
import java.util.List;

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
}
