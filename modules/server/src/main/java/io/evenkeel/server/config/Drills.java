package io.evenkeel.server.config;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.drills.DrillFault;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The {@code drills} section.
 *
 * @param clusters the clusters that a drill may break; empty if drills are disabled
 * @param faults the faults by name, including the built-in ones
 * @param auth the credentials of the drill's clients, for both clusters. Like all of Evenkeel's clients, they do not
 *     support SigV4
 * @param staleDnsWindow the applications' client setting of the same name
 * @param simulatedAws the endpoint of the simulated AWS, which only the lab sets
 */
public record Drills(Set<ClusterId> clusters, SortedMap<String, DrillFault> faults, Optional<ClusterCredentials> auth,
        Duration staleDnsWindow, Optional<URI> simulatedAws) {

    static Drills read(Section section, List<Cluster> known, List<Service> services, DefaultUsers users) {
        var names = section.texts("clusters");
        var clusters = known.stream()
                .map(Cluster::id)
                .filter(id -> names.contains(id.value()))
                .collect(Collectors.toUnmodifiableSet());
        if (clusters.size() < Set.copyOf(names).size()) {
            section.reportError("clusters", "must list ids of clusters in this file, was " + names);
        }
        var faults = new TreeMap<>(DrillFault.BUILT_IN);
        section.sectionMap("faults").forEach((name, fault) -> {
            var scope = DrillRun.Scope
                    .valueOf(fault.choice("scope", "node", "node", "cluster", "region").toUpperCase(Locale.ROOT));
            if (faults.put(name, new DrillFault.Shell(scope, fault.text("run"), fault.text("undo"))) != null) {
                section.section("faults").reportError(name, "is built in. Choose another name");
            }
        });
        var auth = ClusterCredentials.readWithSecret(section).or(users::findForDrills);
        for (var service : services) {
            if (auth.isPresent() && clusters.stream().anyMatch(service::uses)) {
                ConfigReader.requireOneScheme(section, "clusters", clientUrls(service, known));
            }
        }
        return new Drills(clusters, faults, auth,
                section.duration("staleDnsWindow", Duration.ofMinutes(2), Duration.ZERO, Duration.ofMinutes(10)),
                section.optionalUrl("simulatedAws"));
    }

    /** The clients of a drill connect to both clusters of its service, even if it breaks only one. */
    private static List<URI> clientUrls(Service service, List<Cluster> known) {
        return known.stream()
                .filter(cluster -> service.uses(cluster.id()) && !cluster.urls().isEmpty())
                .map(Cluster::clientUrl)
                .toList();
    }

    /**
     * In the lab, redirects this process's AWS calls to the simulated AWS, regardless of the credentials in its
     * environment.
     */
    public void useSimulatedAws() {
        simulatedAws.map(URI::toString).ifPresent(endpoint -> {
            System.setProperty("aws.endpointUrl", endpoint);
            System.setProperty("aws.accessKeyId", "lab");
            System.setProperty("aws.secretAccessKey", "lab");
            // The lab's own processes already have this endpoint and their Region in the environment.
            if (!endpoint.equals(System.getenv("AWS_ENDPOINT_URL")) || System.getenv("AWS_REGION") == null) {
                System.setProperty("aws.region", "us-east-1");
            }
        });
    }
}
