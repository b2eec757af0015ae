package io.evenkeel.lab;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.server.access.ClusterRole;
import io.evenkeel.server.access.Preparation;
import io.evenkeel.server.access.PreparationResult;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import io.evenkeel.testkit.elasticsearch.NodeCredentials;
import io.evenkeel.testkit.process.LabException;
import java.nio.file.Path;
import java.util.List;

/**
 * The credentials with which Evenkeel's processes authenticate to the lab's clusters: API keys, or passwords on
 * OpenSearch. If the engine is not secured, there are no credentials and no settings.
 *
 * @param directory the directory for the secret files
 */
record ClusterAccess(ElasticsearchDistribution distribution, Path directory) {

    boolean isSecured() {
        return distribution.engine().isSecured();
    }

    /** Creates the users and API keys as {@code evenkeel prepare} does, so they have the least privileges. */
    void createCredentials(Path file) {
        var config = ConfigFile.read(file);
        new Preparation(config, config.clusters(), List.of())
                .create(cluster -> cluster.credentials(RequestCredentials.of(NodeCredentials.HEADER)), item -> {
                    if (item.outcome() == PreparationResult.FAILED) {
                        throw new LabException("can't prepare the clusters: " + item);
                    }
                });
    }

    /** Lines for the cluster's item in the configuration. */
    String clusterSettings(ClusterId cluster) {
        return isSecured()
                ? "\n    caCertificate: %s\n    %s\n    admin: {%s}".formatted(distribution.certificate(),
                        auth(cluster, ClusterRole.AGENT, "\n    "), auth(cluster, ClusterRole.ADMIN, ", "))
                : "";
    }

    /** The value of {@code writer.clusters}. */
    String writerSettings() {
        return isSecured()
                ? "{%s, %s}".formatted(writerCredentials(LabPlan.PRIMARY), writerCredentials(LabPlan.STANDBY))
                : "{}";
    }

    private String writerCredentials(ClusterId cluster) {
        return "%s: {%s, manage: {%s}}".formatted(cluster, auth(cluster, ClusterRole.WRITER, ", "),
                auth(cluster, ClusterRole.MANAGE, ", "));
    }

    private String auth(ClusterId cluster, ClusterRole role, String separator) {
        String secret = "{file: " + directory.resolve(cluster + "-" + role.roleName() + ".secret") + "}";
        return distribution.engine().isOpenSearch()
                ? "user: " + role.roleName() + separator + "password: " + secret
                : "apiKey: " + secret;
    }
}
