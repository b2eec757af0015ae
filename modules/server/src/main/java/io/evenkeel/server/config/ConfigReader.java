package io.evenkeel.server.config;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.action.ActionTimes;
import io.evenkeel.core.cluster.AwsPlace;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.NodeTarget;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.FallbackAlias;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.decision.policy.Placement;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.policy.PolicySet;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.events.Topics;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.registry.RegistrySettings;
import io.evenkeel.events.url.HttpUrl;
import io.evenkeel.probe.ProbePace;
import io.evenkeel.probe.endpoint.HealthEndpointSettings;
import io.evenkeel.probe.http.ClientCertificate;
import io.evenkeel.probe.reliability.Reference;
import io.evenkeel.server.config.EvenkeelConfig.Actions;
import io.evenkeel.server.config.EvenkeelConfig.Agent;
import io.evenkeel.server.config.EvenkeelConfig.Cluster;
import io.evenkeel.server.config.EvenkeelConfig.Kafka;
import io.evenkeel.server.config.EvenkeelConfig.Metrics;
import io.evenkeel.server.config.EvenkeelConfig.Registry;
import io.evenkeel.server.config.EvenkeelConfig.Service;
import io.evenkeel.server.config.EvenkeelConfig.StaticNode;
import io.evenkeel.topology.policy.PolicyJson;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds an {@link EvenkeelConfig} from the root section of the file. It applies the rules and defaults of each key,
 * and delegates the larger sections to their own readers.
 */
final class ConfigReader {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    /**
     * The default metrics port of the pipeline. Other Prometheus exporters, such as OpenTelemetry's, have the same
     * default.
     */
    private static final int METRICS_PORT = 9464;
    /**
     * The default metrics port of an agent. It differs from the pipeline's, because {@code run} and {@code agent} may
     * share a host and a configuration file.
     */
    private static final int AGENT_METRICS_PORT = 9465;

    private final ConfigErrors complaints;

    ConfigReader(ConfigErrors complaints) {
        this.complaints = complaints;
    }

    EvenkeelConfig read(Section root) {
        var standalone = Standalone.read(root);
        var kafkaSection = root.section("kafka");
        var embedded = standalone.filter(Standalone::isEmbedded);
        var kafka = embedded.map(Standalone::kafka).orElseGet(() -> kafka(kafkaSection));
        var registry = embedded.map(Standalone::registry)
                .orElseGet(() -> registry(root.section("schemaRegistry"), kafka.stateDirectory()));
        var vantages = VantagesReader.read(root, standalone);
        var signingKeys = SigningKeys.read(kafkaSection, VantagesReader.sectionsByName(root, standalone));
        var users = new DefaultUsers(root.optionalDirectory("passwordDirectory"));
        var decisionSection = root.section("decision");
        var replaceAfter = decisionSection.duration("replaceAfter", DecisionPolicy.REPLACE_AFTER, Duration.ZERO, DAY);
        var failovers = new FailoverReader(decisionSection);
        var clusterSections = root.sections("clusters");
        var clusters = clusters(root, users);
        var discoveryInterval = root.duration("discoveryInterval", Duration.ofSeconds(10), SECOND, HOUR);
        String pipelineRegion =
                DnsReader.region(kafkaSection, standalone.map(own -> regionOfHost(root, own, clusters)).orElse(null));
        var services = new ArrayList<Service>();
        var indices = new IndicesReader(new Topics(kafka.topicPrefix()), embedded.isPresent());
        for (var section : root.sections("services")) {
            services.add(service(section, clusters, pipelineRegion, indices));
            DnsReader.checkOwnSwitch(section, services.getLast(), services.subList(0, services.size() - 1));
            failovers.read(services.getLast().id(), section);
        }
        var writes = WritesReader.read(root.section("writer"), indices.finish(services), indices.keepDeleted(),
                indices.keepVersions(), clusters, users);
        var safety = new SafetyReader(decisionSection).read(standalone.isPresent(), vantages.size());
        var decision = decision(decisionSection, replaceAfter, services, writes, failovers, safety);
        var health = health(clusterSections, clusters, services, replaceAfter, failovers);
        health.replaceAll((_, policy) -> policy.with(safety.quorum()));
        var actions = actions(root.section("actions"));
        var alertsReader = new AlertsReader(decision.services(), kafka.topicPrefix());
        var alerts = root.has("alerts") ? alertsReader.read(root.section("alerts")) : alertsReader.none();
        var agent = agent(root.section("agent"), standalone.isPresent());
        var metrics = metrics(root.section("metrics"), METRICS_PORT);
        var api = new ApiReader().read(root.section("api"));
        var drills = Drills.read(root.section("drills"), clusters, services, users);
        root.checkKeys();
        complaints.throwIfAny();
        var policies =
                PolicyJson.revised(new PolicySet(HealthPolicy.defaults(PolicySet.NO_REVISION), health, decision));
        return new EvenkeelConfig(kafka, registry, vantages, clusters, discoveryInterval, services, policies, actions,
                alerts, agent, metrics, api, writes, drills, signingKeys, standalone);
    }

    private static List<Cluster> clusters(Section root, DefaultUsers users) {
        var clusters = root.sections("clusters").stream().map(section -> cluster(section, users)).toList();
        if (clusters.isEmpty()) {
            root.reportError("clusters", "must list at least one cluster");
        }
        if (clusters.stream().map(Cluster::id).distinct().count() != clusters.size()) {
            root.reportError("clusters", "must have different ids");
        }
        return clusters;
    }

    /**
     * Returns the Region of a standalone host. The {@code witness} gate needs it to know that the host observes a
     * cluster from another Region.
     */
    private static @Nullable String regionOfHost(Section root, Standalone standalone, List<Cluster> clusters) {
        if (standalone.region() == null && clusters.stream().anyMatch(cluster -> cluster.aws().region() != null)) {
            root.section("standalone")
                    .reportError("zone",
                            "must name the Availability Zone of this host, because a cluster has aws.region");
        }
        return standalone.region();
    }

    private static Kafka kafka(Section section) {
        return new Kafka(section.text("bootstrapServers"),
                section.parsed("topicPrefix", Topics.DEFAULT_PREFIX,
                        "must be at most 100 letters, digits, '.', '_' and '-'", ConfigReader::topicPrefix),

                replicationFactor(section), section.textMap("properties"),
                Path.of(section.text("stateDirectory", defaultStateDirectory())));
    }

    /**
     * Prefers {@code STATE_DIRECTORY}, the persistent directory that systemd provides. systemd empties a service's
     * temporary directory when the service stops.
     */
    private static String defaultStateDirectory() {
        return System.getenv().getOrDefault("STATE_DIRECTORY", System.getProperty("java.io.tmpdir"))
                + "/evenkeel-state";
    }

    /** Reads the replication factor, where -1 means the brokers' default. */
    private static int replicationFactor(Section section) {
        return section.parsed("replicationFactor", 3, "must be a whole number from 1 to 9, or -1",
                text -> text.matches("-1|[1-9]") ? Optional.of(Integer.valueOf(text)) : Optional.empty());
    }

    private static Optional<String> topicPrefix(String text) {
        try {
            return Optional.of(new Topics(text).prefix());
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private static Registry registry(Section section, Path stateDirectory) {
        var settings = new HashMap<>(section.textMap("properties"));
        if (!section.has("serializer") && !section.has("deserializer")) {
            settings.keySet()
                    .stream()
                    .filter(key -> !RegistrySettings.knows(key))
                    .sorted()
                    .forEach(key -> section.section("properties")
                            .reportError(key, "is not a setting of the registry here"));
        }
        settings.put("schema.registry.url", section.url("url").toString());
        settings.put(RegistryClient.DIRECTORY, stateDirectory.toString());
        settings.put("auto.register.schemas", Boolean.toString(section.flag("autoRegister", false)));
        section.optionalText("serializer").ifPresent(name -> settings.put("evenkeel.avro.serializer", name));
        section.optionalText("deserializer").ifPresent(name -> settings.put("evenkeel.avro.deserializer", name));
        return new Registry(Map.copyOf(settings));
    }

    /**
     * Converts the text to a validated type, such as {@link ClusterId}. If the constructor rejects the text, it reports
     * a configuration error and returns the default.
     */
    static <T> T checked(Section section, String key, String text, Function<String, T> constructor, T defaultValue) {
        try {
            return constructor.apply(text);
        } catch (IllegalArgumentException refused) {
            section.reportError(key, String.valueOf(refused.getMessage()));
            return defaultValue;
        }
    }

    private static SortedMap<String, HealthPolicy> health(List<Section> sections, List<Cluster> clusters,
            List<Service> services, Duration replaceAfter, FailoverReader failovers) {
        var policies = new TreeMap<String, HealthPolicy>();
        for (int i = 0; i < clusters.size(); i++) {
            var id = clusters.get(i).id();
            var section = sections.get(i).section("health");
            var policy = new HealthReader(clusters.get(i).pace(), replaceAfter, failovers.shortestDelay(id, services))
                    .read(section);
            failovers.checkShares(id, services, section, policy.cluster().searches().maxBadPercent());
            policies.put(id.value(), policy);
        }
        return policies;
    }

    private static PerClusterSettings indexSettings(Section cluster) {
        var entries = new ArrayList<PerClusterSettings.Entry>();
        var patterns = cluster.section("indexSettings");
        for (String pattern : patterns.keys()) {
            var settings = patterns.section(pattern);
            for (String name : settings.keys()) {
                if (settings.isMapping(name)) {
                    settings.reportError(name,
                            "must be a single value. Write a nested name with dots, as in analysis.filter.synonyms.synonyms_path");
                    settings.acceptAllKeys();
                } else {
                    entries.addAll(checked(settings, name, settings.text(name, ""),
                            text -> List.of(new PerClusterSettings.Entry(pattern, name, text)), List.of()));
                }
            }
        }
        var ignored = cluster.texts("ignoreDefinitions")
                .stream()
                .map(text -> checked(cluster, "ignoreDefinitions", text, PerClusterSettings::checkIgnored, text))
                .toList();
        var own = new PerClusterSettings(entries, ignored);
        String repository = cluster.textOrNull("snapshotRepository");
        return repository == null
                ? own
                : checked(cluster, "snapshotRepository", repository, own::withSnapshotRepository, own);
    }

    private static Cluster cluster(Section section, DefaultUsers users) {
        var id = checked(section, "id", section.text("id"), ClusterId::new, new ClusterId("missing"));
        var pace = pace(section.section("probe"));
        var seeds = urls(section, "seeds");
        var nodes = section.sections("nodes").stream().map(ConfigReader::staticNode).toList();
        boolean endpointOnly = seeds.isEmpty() && nodes.isEmpty();
        var cluster = new Cluster(id, section.textOrNull("clusterName"), seeds, nodes, groups(section),
                aws(section.section("aws")), section.text("canaryIndex", FallbackAlias.CANARY_INDEX), pace,
                users.read(section, endpointOnly, id, "agent"),
                users.read(section.section("admin"), endpointOnly, id, "admin"),
                section.optionalText("caCertificate").map(Path::of), clientCertificate(section),
                section.optionalUrl("endpoint"), indexSettings(section));
        if (cluster.urls().isEmpty()) {
            section.reportError("seeds", "must list at least one address, unless 'nodes' or 'endpoint' is set");
        } else if (endpointOnly && !cluster.autoScalingGroups().isEmpty()) {
            section.reportError("autoScalingGroups",
                    "needs seeds or nodes. With only an endpoint, no node is watched or replaced");
        }
        checkSchemes(section, cluster);
        return cluster;
    }

    /**
     * Rejects a mix of http and https, because all URLs of a cluster receive its credentials. The only exception is a
     * load balancer that adds TLS in front of nodes without it.
     */
    private static void checkSchemes(Section section, Cluster cluster) {
        var ofNodes = Stream.concat(cluster.seeds().stream(), cluster.nodes().stream().map(StaticNode::url)).toList();
        var plainEndpoint = cluster.endpoint().filter(url -> url.getScheme().equals("http"));
        if (HttpUrl.mixesSchemes(ofNodes)) {
            requireOneScheme(section, HttpUrl.mixesSchemes(cluster.seeds()) ? "seeds" : "nodes", ofNodes);
        } else {
            requireOneScheme(section, "endpoint", Stream.concat(ofNodes.stream(), plainEndpoint.stream()).toList());
        }
    }

    /** Reports an error unless these URLs, which receive the same credentials, all use the same scheme. */
    static void requireOneScheme(Section section, String key, List<URI> urls) {
        if (HttpUrl.mixesSchemes(urls)) {
            section.reportError(key, "would send the credentials of an https URL in clear text to an http URL. "
                    + "Use the same scheme in all of " + urls);
        }
    }

    private static Optional<ClientCertificate> clientCertificate(Section section) {
        boolean hasChain = section.has("clientCertificate");
        return section.has("clientKey") || hasChain
                ? Optional.of(new ClientCertificate(Path.of(section.text("clientCertificate")),
                        Path.of(section.text("clientKey"))))
                : Optional.empty();
    }

    private static AwsPlace aws(Section section) {
        return new AwsPlace(section.textOrNull("region"), section.textOrNull("role"));
    }

    /**
     * Reads the Auto Scaling groups. A group name never contains a colon, so an entry with one must be
     * {@code tag:KEY=VALUE}.
     */
    private static List<String> groups(Section section) {
        var groups = section.texts("autoScalingGroups");
        groups.stream()
                .filter(group -> group.contains(":") && !group.matches("tag:[^=]+=.*"))
                .forEach(group -> section.reportError("autoScalingGroups",
                        "must list names or tag:KEY=VALUE, was '" + group + "'"));
        return groups;
    }

    private static ProbePace pace(Section section) {
        var usual = ProbePace.USUAL;
        var interval = section.duration("interval", usual.interval(), Duration.ofMillis(100), HOUR);
        var timeout = section.duration("timeout", usual.timeout(), Duration.ofMillis(50), HOUR);
        if (timeout.compareTo(interval) >= 0) {
            section.reportError("timeout",
                    "must be shorter than interval (" + Durations.text(interval) + "), was " + Durations.text(timeout));
            return usual;
        }
        return new ProbePace(interval, timeout);
    }

    static List<URI> urls(Section section, String key) {
        var urls = new ArrayList<URI>();
        for (String text : section.texts(key)) {
            HttpUrl.parse(text)
                    .ifPresentOrElse(urls::add,
                            () -> section.reportError(key, "each " + HttpUrl.rule(text) + ", was '" + text + "'"));
        }
        return urls;
    }

    private static StaticNode staticNode(Section section) {
        return new StaticNode(section.text("name"), section.url("url"), section.text("zone", NodeTarget.UNKNOWN_ZONE),
                section.texts("roles"));
    }

    private static Service service(Section section, List<Cluster> clusters, @Nullable String pipelineRegion,
            IndicesReader indices) {
        var id = checked(section, "name", section.text("name"), ServiceId::new, new ServiceId("missing"));
        var primary = clusterOf(section, "primary", clusters);
        var standby = clusterOf(section, "standby", clusters);
        if (primary.equals(standby)) {
            section.reportError("standby", "must not be the same cluster as primary");
        }
        indexSettingsOf(primary, clusters).findMismatch(indexSettingsOf(standby, clusters))
                .ifPresent(mismatch -> section.reportError("standby",
                        "the indexSettings of both clusters do not fit: " + mismatch));
        var dns = section.section("dns");
        String resolver = dns.textOrNull("resolver");
        if (resolver != null && !resolver.matches("[A-Za-z0-9.-]+:[0-9]{1,5}")) {
            dns.reportError("resolver", "must be the host:port of a name server, was '" + resolver + "'");
        }
        var placement = new Placement(regionOf(primary, clusters).orElse(pipelineRegion),
                regionOf(standby, clusters).orElse(pipelineRegion), pipelineRegion);
        return new Service(id, primary, standby, new DnsReader(dns, primary, standby).read(placement),
                dns.textOrNull("role"), resolver, indices.read(section, id, primary, standby), placement);
    }

    private static PerClusterSettings indexSettingsOf(ClusterId id, List<Cluster> clusters) {
        return clusters.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .map(Cluster::indexSettings)
                .orElse(PerClusterSettings.NONE);
    }

    /** Returns the configured Region of a cluster, or empty if it is in the same Region as the pipeline. */
    private static Optional<String> regionOf(ClusterId id, List<Cluster> clusters) {
        return clusters.stream()
                .filter(it -> it.id().equals(id))
                .flatMap(it -> Stream.ofNullable(it.aws().region()))
                .findFirst();
    }

    private static ClusterId clusterOf(Section section, String key, List<Cluster> clusters) {
        var ids = clusters.stream().map(cluster -> cluster.id().value()).toList();
        String text = section.text(key);
        if (!ids.contains(text)) {
            section.reportError(key,
                    "must be the id of a cluster in this file (" + String.join(", ", ids) + "), was '" + text + "'");
        }
        return checked(section, key, text, ClusterId::new, new ClusterId("missing"));
    }

    private static DecisionPolicy decision(Section section, Duration replaceAfter, List<Service> services,
            Writes writes, FailoverReader failovers, SafetyPolicy safety) {
        return new DecisionPolicy(PolicySet.NO_REVISION, section.flag("armed", false), replaceAfter,
                section.duration("standbyHealthyFor", Duration.ofSeconds(60), Duration.ZERO, DAY),
                section.duration("failOverCoolDown", Duration.ofMinutes(30), Duration.ZERO, Duration.ofDays(7)),
                section.duration("replaceWithin", Duration.ofMinutes(15), SECOND, DAY),
                section.integer("maxAttempts", 3, 1, 100), failovers.general(),
                services.stream()
                        .filter(service -> !service.primary().equals(service.standby()))
                        .map(service -> service.policy().with(writes.queuesOf(service.id())))
                        .map(failovers::applyTo)
                        .toList(),
                safety);
    }

    private static Actions actions(Section section) {
        return new Actions(Path.of(section.text("home", ".")), times(section));
    }

    private static ActionTimes times(Section section) {
        var usual = ActionTimes.DEFAULT;
        var lease = section.duration("lease", usual.lease(), Duration.ofSeconds(9), ActionRequest.LONGEST_LEASE);
        var call = section.duration("callTimeout", usual.callTimeout(), SECOND, Duration.ofMinutes(1));
        if (!ActionTimes.fits(lease, call)) {
            section.reportError("callTimeout", "must be at most a third of lease (" + Durations.text(lease)
                    + "), so that a claim outlasts a call and its checks; was " + Durations.text(call));
            return usual;
        }
        return new ActionTimes(lease, call, usual.stopWithin());
    }

    /**
     * Reads the {@code agent} section. A standalone process rarely shares its host with a node, so it serves
     * {@code /health} only if that is enabled explicitly.
     */
    private static Agent agent(Section section, boolean isStandalone) {
        var health = section.section("health");
        return new Agent(health.flag("enabled", !isStandalone), health.text("host", HealthEndpointSettings.HOST),
                health.integer("port", HealthEndpointSettings.PORT, 0, 65_535), health.optionalUrl("localNode"),
                references(section), metrics(section.section("metrics"), AGENT_METRICS_PORT));
    }

    private static List<URI> references(Section section) {
        var references = new ArrayList<URI>();
        for (String text : section.texts("references")) {
            try {
                references.add(Reference.address(text));
            } catch (IllegalArgumentException refused) {
                section.reportError("references",
                        "must list http://host, https://host or tcp://host:port addresses, was '" + text + "'");
            }
        }
        return references;
    }

    static Metrics metrics(Section section, int port) {
        return new Metrics(section.flag("enabled", true), section.text("host", "127.0.0.1"),
                section.integer("port", port, 0, 65_535));
    }
}
