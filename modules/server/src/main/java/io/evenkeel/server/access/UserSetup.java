package io.evenkeel.server.access;

import static io.evenkeel.elasticsearch.ClusterException.Kind.REFUSED;

import io.evenkeel.channels.Secret;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.server.config.ClusterCredentials;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Creates or verifies one user or API key in one cluster. It never changes an existing secret, because other hosts may
 * be using it.
 */
record UserSetup(SecurityApi api, ClusterCredentials auth, String role) {

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int PASSWORD_BYTES = 24;
    /**
     * The prefix of each generated password. Amazon OpenSearch Service requires an uppercase letter, a lowercase
     * letter, a digit and a special character.
     */
    private static final String EACH_KIND = "Ek1-";

    /**
     * Returns the file that must be created for the secret. Returns empty if the file exists, or if the secret is not
     * stored in a file.
     */
    static Optional<Path> missingFile(Secret secret) {
        return Optional.ofNullable(secret.file()).filter(file -> Files.notExists(file, LinkOption.NOFOLLOW_LINKS));
    }

    PreparationResult ensureUser(String user) throws ClusterException {
        var missing = missingFile(auth.secret());
        var roles = missing.isPresent() ? Optional.<List<String>>empty() : api.findRolesOf(auth);
        if (roles.isPresent()) {
            return !roles.get().contains(role) && api.assign(user, role)
                    ? PreparationResult.EXTENDED
                    : PreparationResult.EXISTS;
        }
        if (api.hasUser(user)) {
            throw withoutPassword(user);
        }
        if (missing.isPresent()) {
            SecretFile.write(missing.get(), UserSetup::newPassword);
        }
        api.createUser(user, auth.secret().value());
        api.assign(user, role);
        if (api.findRolesOf(auth).isEmpty()) {
            throw REFUSED.exception("the cluster has created " + user
                    + ", but rejects its credentials. The user name must not " + "contain a colon");
        }
        return PreparationResult.CREATED;
    }

    ClusterException withoutPassword(String user) {
        return REFUSED.exception("the user " + user + " exists, but its password is not in " + auth.secret().source()
                + ". Put the correct password there, or delete the user. The user may also be disabled");
    }

    PreparationResult ensureKey(Privileges wanted) throws ClusterException {
        if (!(api instanceof ElasticsearchSecurity keys)) {
            throw REFUSED.exception("OpenSearch has no API keys. Set user and password instead");
        }
        var missing = missingFile(auth.secret());
        if (missing.isPresent()) {
            SecretFile.write(missing.get(), () -> keys.createKey(role, wanted));
            keys.requirePrivileges(auth, wanted);
            return PreparationResult.CREATED;
        }
        if (api.findRolesOf(auth).isEmpty()) {
            throw REFUSED.exception(
                    "the cluster refuses this key. Each cluster needs its own, so drills need a user. To get a new one, "
                            + "name a file that does not exist yet");
        }
        boolean hasChanged = keys.extendKey(auth.secret().value(), role, wanted);
        keys.requirePrivileges(auth, wanted);
        return hasChanged ? PreparationResult.EXTENDED : PreparationResult.EXISTS;
    }

    private static String newPassword() {
        var bytes = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(bytes);
        return EACH_KIND + Base64.getUrlEncoder().encodeToString(bytes);
    }
}
