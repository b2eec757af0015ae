package io.evenkeel.server.access;

import static io.evenkeel.elasticsearch.ClusterException.Kind.REFUSED;

import io.evenkeel.channels.Secret;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.server.config.ClusterLogin;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Makes one login work in one cluster. It never changes a secret that exists, because other machines may use it.
 */
record LoginSetup(SecurityApi api, ClusterLogin login, String role) {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int PASSWORD_BYTES = 24;
    /** Amazon OpenSearch Service requires each of these kinds of characters. */
    private static final String EACH_KIND = "Ek1-";

    /** The file that the secret must be in; empty if it exists, or the secret is not in a file. */
    static Optional<Path> missingFile(Secret secret) {
        return Optional.ofNullable(secret.file()).filter(file -> Files.notExists(file, LinkOption.NOFOLLOW_LINKS));
    }

    Outcome ensureUser(String user) throws ClusterException {
        var missing = missingFile(login.secret());
        var roles = missing.isPresent() ? Optional.<List<String>>empty() : api.findRolesOf(login);
        if (roles.isPresent()) {
            return !roles.get().contains(role) && api.assign(user, role) ? Outcome.EXTENDED : Outcome.EXISTS;
        }
        if (api.hasUser(user)) {
            throw withoutPassword(user);
        }
        if (missing.isPresent()) {
            SecretFile.write(missing.get(), LoginSetup::newPassword);
        }
        api.createUser(user, login.secret().value());
        api.assign(user, role);
        if (api.findRolesOf(login).isEmpty()) {
            throw REFUSED.exception(
                    "the cluster has created " + user + ", but refuses its login. Its name must have no colon");
        }
        return Outcome.CREATED;
    }

    ClusterException withoutPassword(String user) {
        return REFUSED.exception("the user " + user + " exists, but its password is not in " + login.secret().source()
                + ". Put the right one there, or delete the user. It may also be disabled");
    }

    Outcome ensureKey(Privileges wanted) throws ClusterException {
        if (!(api instanceof ElasticsearchSecurity keys)) {
            throw REFUSED.exception("OpenSearch has no API keys. Set user and password instead");
        }
        var missing = missingFile(login.secret());
        if (missing.isPresent()) {
            SecretFile.write(missing.get(), () -> keys.createKey(role, wanted));
            keys.requirePrivileges(login, wanted);
            return Outcome.CREATED;
        }
        if (api.findRolesOf(login).isEmpty()) {
            throw REFUSED.exception(
                    "the cluster refuses this key. Each cluster needs its own, so drills need a user. To get a new one, "
                            + "name a file that does not exist yet");
        }
        boolean hasChanged = keys.extendKey(login.secret().value(), role, wanted);
        keys.requirePrivileges(login, wanted);
        return hasChanged ? Outcome.EXTENDED : Outcome.EXISTS;
    }

    private static String newPassword() {
        var bytes = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(bytes);
        return EACH_KIND + Base64.getUrlEncoder().encodeToString(bytes);
    }
}
