package io.evenkeel.lab;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.login.Login;
import io.evenkeel.server.access.ClusterRole;
import io.evenkeel.server.access.Outcome;
import io.evenkeel.server.access.Preparation;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.NodeLogin;
import io.evenkeel.testkit.process.LabException;
import java.nio.file.Path;
import java.util.List;

/**
 * How Evenkeel's processes log in to the lab's clusters: with API keys, or on OpenSearch with passwords. If the engine
 * is not secured, there are no logins and no settings.
 *
 * @param folder for the files with the secrets
 */
record ClusterAccess(ElasticsearchDistribution distribution, Path folder) {

    boolean isSecured() {
        return distribution.engine().isSecured();
    }

    /** As {@code evenkeel prepare} does, so they have the least privileges. */
    void createLogins(Path file) {
        var config = ConfigFile.read(file);
        new Preparation(config, config.clusters(), List.of())
                .create(cluster -> cluster.credentials(Login.of(NodeLogin.HEADER)), item -> {
                    if (item.outcome() == Outcome.FAILED) {
                        throw new LabException("can't prepare the clusters: " + item);
                    }
                });
    }

    /** Lines for the cluster's item in the configuration. */
    String clusterSettings(ClusterId cluster) {
        return isSecured()
                ? "\n    caCertificate: %s\n    %s\n    admin: {%s}".formatted(distribution.certificate(),
                        login(cluster, ClusterRole.AGENT, "\n    "), login(cluster, ClusterRole.ADMIN, ", "))
                : "";
    }

    /** The value of {@code writer.clusters}. */
    String writerSettings() {
        return isSecured() ? "{%s, %s}".formatted(writerLogins(LabPlan.PRIMARY), writerLogins(LabPlan.STANDBY)) : "{}";
    }

    private String writerLogins(ClusterId cluster) {
        return "%s: {%s, manage: {%s}}".formatted(cluster, login(cluster, ClusterRole.WRITER, ", "),
                login(cluster, ClusterRole.MANAGE, ", "));
    }

    private String login(ClusterId cluster, ClusterRole role, String separator) {
        String secret = "{file: " + folder.resolve(cluster + "-" + role.roleName() + ".secret") + "}";
        return distribution.engine().isOpenSearch()
                ? "user: " + role.roleName() + separator + "password: " + secret
                : "apiKey: " + secret;
    }
}
