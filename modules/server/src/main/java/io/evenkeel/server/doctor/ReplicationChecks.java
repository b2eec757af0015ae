package io.evenkeel.server.doctor;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Concurrently;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.definition.AccessComparison;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import io.evenkeel.replication.cluster.ApiCheck;
import io.evenkeel.replication.definition.DefinitionCopy;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.service.RefusalForecast;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.ClusterPair;
import io.evenkeel.server.writer.WriterSetup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Checks what replication needs in both clusters of a service, and what it does not copy. */
record ReplicationChecks(EvenkeelConfig config) {

    private static final int DIFFERENCES_NAMED = 5;
    /** The comparison of one service already reads several indices at a time. */
    private static final int SERVICES_COMPARED_AT_ONCE = 4;

    List<Finding> apis() {
        return WriterSetup.replicated(config)
                .stream()
                .flatMap(service -> Stream.of(service.primary(), service.standby()))
                .distinct()
                .map(this::apis)
                .toList();
    }

    /** Uses the agents' credentials, because every host has them. An IAM policy may restrict them to GET requests. */
    private Finding apis(ClusterId id) {
        try (var client = new ClusterClient(WriterSetup.readAccess(config, id), id.value())) {
            new ApiCheck(client).requireApis();
            return Finding.OK;
        } catch (ClusterException failed) {
            if (Failure.of(failed).code() == FailureCode.UNSUPPORTED_CLUSTER) {
                return Finding.failed(failed.getMessage(), "upgrade " + id + ", or set syncedBy to queue or external");
            }
            String text = "the APIs of " + id + " are not checked: " + failed.getMessage();
            return failed.kind() == ClusterException.Kind.REFUSED ? Finding.skipped(text) : Finding.unknown(text);
        }
    }

    /** Predicts which indices replication refuses, and which copies may answer differently. */
    List<Finding> refusals() {
        var findings = WriterSetup.replicated(config)
                .stream()
                .gather(Gatherers.mapConcurrent(Concurrently.READS, (Service service) -> refusals(service)))
                .flatMap(List::stream)
                .toList();
        return findings.isEmpty() ? List.of(Finding.OK) : findings;
    }

    /** Only the manage user can ask the target whether it accepts an index, but not every host has its credentials. */
    private List<Finding> refusals(Service service) {
        try (var replicated = WriterSetup.forReplication(config, service)) {
            return describe(RefusalForecast.read(replicated));
        } catch (ClusterException failed) {
            return failed.kind() == ClusterException.Kind.REFUSED
                    ? refusalsAsAgent(service, failed.getMessage())
                    : List.of(notChecked(service, failed));
        } catch (ConfigException | IllegalArgumentException | IllegalStateException unusable) {
            return refusalsAsAgent(service, String.valueOf(unusable.getMessage()));
        }
    }

    private List<Finding> refusalsAsAgent(Service service, String reason) {
        try (var replicated = WriterSetup.forReading(config, service)) {
            var findings = describe(RefusalForecast.read(replicated));
            findings.add(Finding.skipped("not checked: the refusals that only the manage user can see. " + reason));
            return findings;
        } catch (ClusterException failed) {
            return List.of(notChecked(service, failed));
        }
    }

    private static List<Finding> describe(RefusalForecast forecast) {
        var findings = new ArrayList<Finding>();
        forecast.refused()
                .forEach((index, reason) -> findings.add(Finding.warning("replication refuses " + index + ": " + reason,
                        "remove the cause, or exclude the index. Once it has documents, it blocks a failover")));
        forecast.caveats().forEach(caveat -> findings.add(new Finding(Finding.Level.WARNING, caveat, null)));
        return findings;
    }

    /** Other checks report a cluster that does not respond. */
    private static Finding notChecked(Service service, ClusterException failed) {
        return Finding.skipped("the indices of " + service.id() + " are not checked: " + failed.getMessage());
    }

    /**
     * Reports the differences that block a failover, and the pipelines, stored scripts, synonym sets, users and roles
     * that differ. It reads only the clusters, so it works with any running version, or none.
     */
    List<Finding> definitions() {
        var services = config.policies().decision().services().stream().filter(Service::checksData).toList();
        var byService = new HashMap<Service, List<Finding>>();
        services.stream()
                .collect(Collectors.groupingBy(service -> List.of(service.primary(), service.standby())))
                .values()
                .forEach(sharing -> byService.putAll(definitions(sharing)));
        var findings = services.stream()
                .flatMap(service -> byService.getOrDefault(service, List.of()).stream())
                .distinct()
                .toList();
        return findings.isEmpty() ? List.of(Finding.OK) : findings;
    }

    /** Checks services with the same primary and standby. It reads what belongs to a whole cluster only once. */
    private Map<Service, List<Finding>> definitions(List<Service> services) {
        var first = services.getFirst();
        try (var clusters =
                ClusterPair.of(first.primary(), first.standby(), id -> WriterSetup.readAccess(config, id))) {
            var uncopied = clusters.findUncopied(id -> config.cluster(id).indexSettings());
            var access = compareAccess(first, clusters);
            return services.stream().gather(Gatherers.mapConcurrent(SERVICES_COMPARED_AT_ONCE, (Service service) -> {
                var findings = new ArrayList<>(findBrokenSearches(service, clusters));
                findings.addAll(describeUncopied(service, uncopied));
                findings.addAll(access);
                return Map.entry(service, List.copyOf(findings));
            })).collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        }
    }

    private static List<Finding> describeUncopied(Service service, UncopiedDefinitions uncopied) {
        var findings = new ArrayList<Finding>();
        for (var found : uncopied.found()) {
            findings.add(Finding.warning(
                    found.describe(service.standby().value())
                            + ". If no application needs it, list it in ignoreDefinitions of that cluster",
                    describeFix(service, found)));
        }
        uncopied.notCompared().forEach(what -> findings.add(Finding.skipped("not compared: " + what)));
        return findings;
    }

    private List<Finding> compareAccess(Service service, ClusterPair clusters) {
        AccessComparison access;
        try {
            access = clusters.compareAccess(id -> config.cluster(id).indexSettings());
        } catch (ClusterException failed) {
            return List.of(Finding.skipped("not compared: users and roles. " + failed.getMessage()));
        }
        var findings = new ArrayList<Finding>();
        access.notCompared()
                .forEach(what -> findings.add(new Finding(Finding.Level.WARNING, "not compared: " + what, null)));
        var differences = access.differences()
                .stream()
                .map(found -> found.describe(service.primary(), service.standby()))
                .toList();
        if (!differences.isEmpty()) {
            findings.add(Finding.warning("users or roles differ: " + Finding.list(differences, DIFFERENCES_NAMED),
                    "make the clusters match. If they differ on purpose, list the user or role in ignoreDefinitions"));
        }
        return findings;
    }

    private static String describeFix(Service service, UncopiedDefinitions.Definition found) {
        if (service.replicated().isEmpty()) {
            return found.command();
        }
        return found.isMissing()
                ? "replication copies it. If this lasts, the log of the writer says why"
                : "if this lasts, hand it over to replication: "
                        + CommandLine.of(new Remedy.Adopt(service.id(), DefinitionCopy.patternFor(found.path())));
    }

    /** These are only warnings, because a deployment may be in progress. */
    private List<Finding> findBrokenSearches(Service service, ClusterPair clusters) {
        DefinitionComparison.Result result;
        try {
            result = clusters.compareDefinitions(service.indexNames(), id -> config.cluster(id).indexSettings());
        } catch (ClusterException failed) {
            return List.of(Finding.skipped("not compared: aliases and field types. " + failed.getMessage()));
        }
        // Before its initial sync, a standby lacks everything.
        if (result.indices().stream().allMatch(match -> match.standby() == null)) {
            return List.of();
        }
        var findings = new ArrayList<Finding>();
        for (var cluster : List.of(service.standby(), service.primary())) {
            var broken = result.differences()
                    .stream()
                    .filter(found -> found.breaks(service, cluster))
                    .map(found -> found.describe(service.primary(), service.standby()))
                    .toList();
            if (!broken.isEmpty()) {
                findings.add(Finding.warning(
                        "if this lasts, " + service.id() + " does not fail over to " + cluster + ": "
                                + Finding.list(broken, DIFFERENCES_NAMED),
                        "make the clusters match. If they differ on purpose, list the definition in ignoreDefinitions"));
            }
        }
        return findings;
    }
}
