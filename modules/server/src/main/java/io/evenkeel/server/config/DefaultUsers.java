package io.evenkeel.server.config;

import io.evenkeel.channels.secret.Secrets;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.login.Login;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The users for the roles that have no credentials in the configuration. Each user has the name of its role, such as
 * {@code evenkeel-agent}. {@code evenkeel prepare} creates the users and their password files.
 *
 * @param directory the value of {@code passwordDirectory}. Without it, such roles do not authenticate
 */
record DefaultUsers(Optional<Path> directory) {

    /**
     * Reads the credentials of one role in one cluster. Each cluster has its own password files, so that a password
     * that leaks from one cluster does not work in the other.
     *
     * @param hasOneHost see {@link ClusterLogin#read}
     */
    Login read(Section section, boolean hasOneHost, ClusterId cluster, String role) {
        var configured = ClusterLogin.read(section, hasOneHost);
        return configured.equals(Login.NONE)
                ? find(role, cluster + "-" + role).map(Login.class::cast).orElse(Login.NONE)
                : configured;
    }

    /** The clients of a drill follow the DNS name, so they need the same password in both clusters. */
    Optional<ClusterLogin> findForDrills() {
        return find("drill", "drill");
    }

    private Optional<ClusterLogin> find(String role, String file) {
        return directory
                .map(found -> new ClusterLogin("evenkeel-" + role, Secrets.ofFile(found.resolve(file + ".password"))));
    }
}
