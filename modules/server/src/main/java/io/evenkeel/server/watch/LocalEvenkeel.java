package io.evenkeel.server.watch;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.CommandRejectedException;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.status.ClusterRow;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.NodeStatus;
import io.evenkeel.dashboard.api.ApiServer;
import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Permission;
import io.evenkeel.dashboard.api.Token;
import io.evenkeel.dashboard.api.Tokens;
import io.evenkeel.events.Topics;
import io.evenkeel.events.json.Json;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.probe.ProbeAgent;
import io.evenkeel.probe.facts.ClusterLayout;
import io.evenkeel.probe.http.Credentials;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import io.evenkeel.server.api.ApiProcess;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.server.process.AgentSetup;
import io.evenkeel.server.process.AwsScalingGroups;
import io.evenkeel.server.process.EmbeddedServers;
import io.evenkeel.server.process.ShutdownSignal;
import io.evenkeel.server.run.Pipeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The temporary installation behind {@code evenkeel watch}: a broker, a schema registry, the pipeline without actions,
 * one agent and the dashboard.
 *
 * <p>
 * All of them are threads of this process, so none can outlive it. Their files are in a temporary directory that only
 * this account can open, and that {@link #close} removes. Other accounts can connect to loopback, so each port requires
 * a random secret, which is never written to a file.
 */
public final class LocalEvenkeel implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalEvenkeel.class);
    private static final int OTHERS_ASKED = 2;

    private final ShutdownSignal signal;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Map<String, Map<String, List<String>>> shown = new ConcurrentHashMap<>();
    /**
     * The agent's credentials, by cluster. They are reused for reading the shard layout, because only these objects
     * know which nodes may receive the password or API key.
     */
    private final Map<String, Credentials> credentials = new HashMap<>();
    private @Nullable Running running;

    record Running(EvenkeelConfig config, Pipeline pipeline, AdminSession session) {}

    /**
     * Creates an instance that is not started yet.
     *
     * @param signal raised if the pipeline fails
     */
    public LocalEvenkeel(ShutdownSignal signal) {
        this.signal = signal;
    }

    public void start(List<NamedCluster> clusters, Optional<NotifyUrl> notify,
            Function<String, Optional<String>> environment) throws IOException, InterruptedException {
        var directory = Files.createTempDirectory("evenkeel-watch-");
        started.push(() -> Utils.delete(directory.toFile()));
        var servers = started(new EmbeddedServers(directory, Map.of()));
        String text = ConfigText.forWatch(clusters, directory) + notify.map(NotifyUrl::section).orElse("");
        var file = Files.writeString(directory.resolve("evenkeel.yaml"), text);
        var config = ConfigFile
                .parse(file.toString(), text,
                        name -> notify.flatMap(url -> url.variable(name)).or(() -> environment.apply(name)))
                .with(servers.access());
        var pipeline = started(new Pipeline(config, file, signal));
        pipeline.startWithoutActions();
        var kafka = new KafkaSettings(config.kafka().clientSettings());
        var serdes = started(new EventSerdes(config.registry().settings()));
        var topics = new Topics();
        var agent = AgentSetup.agent(config, config.vantages().getFirst(), null);
        agent.clusters().forEach(cluster -> credentials.put(cluster.cluster().value(), cluster.credentials()));
        started(new ProbeAgent(agent, kafka, serdes, topics, started(AwsScalingGroups.of(config)))).start();
        for (var service : config.services()) {
            started(new AssumedTraffic(service,
                    started(new EventPublisher(kafka, "evenkeel-watch", serdes.serializer())), topics));
        }
        running = new Running(config, pipeline, started(AdminSessions.open(config)));
    }

    private <T extends AutoCloseable> T started(T part) {
        started.push(part);
        return part;
    }

    Running running() {
        return Objects.requireNonNull(running, "it was not started");
    }

    /** Starts the dashboard, and returns a link that signs in with read-only access. */
    public String serve(int port) {
        String token = UUID.randomUUID().toString();
        try {
            var server = started(ApiServer.start(new ApiSettings("127.0.0.1", port, Optional.empty()),
                    new Tokens(List.of(new Token("watch", "this process", Permission.READ, () -> token))),
                    ApiProcess.ports(running().config(), running().session(), List::of, () -> new TreeMap<>(shown))));
            return "http://127.0.0.1:" + server.port() + "/ui/#token=" + token;
        } catch (UncheckedIOException | IllegalArgumentException taken) {
            throw NamedCluster.refused("The dashboard cannot listen on port " + port + ": choose another with --port.");
        }
    }

    public FleetView fleet() {
        return running().session().fleet();
    }

    /** Returns the current findings about this cluster. The dashboard shows them until the next call. */
    public Findings examine(NamedCluster cluster, Optional<ClusterLayout> layout) {
        var row = ClusterRow.list(fleet())
                .stream()
                .filter(each -> each.name().equals(cluster.id()))
                .findFirst()
                .orElseThrow();
        var findings = Findings.of(cluster, row, fleet().nodeTargets(), layout);
        shown.put(cluster.id(), findings.sections());
        return findings;
    }

    /** Retires the dead nodes that this cluster no longer needs, so that their alerts are resolved. */
    public void retireDeparted(NamedCluster cluster, ClusterLayout layout) throws InterruptedException {
        for (var node : DepartedNodes.of(nodesOf(cluster).toList(), layout, fleet().now())) {
            try {
                running().session().targetOperations().retire(Subject.of(node), Author.EVENKEEL);
            } catch (CommandRejectedException | NotAcknowledgedException notNow) {
                LOG.atWarn()
                        .addKeyValue("node", node)
                        .addKeyValue("error", notNow.getMessage())
                        .log("failed to retire a node, will try again");
            }
        }
    }

    /**
     * Reads the shard layout, or returns empty if the cluster does not respond. The cluster's URL may belong to a dead
     * node, so other nodes are tried next.
     */
    public Optional<ClusterLayout> readLayout(NamedCluster cluster) {
        try (var http = new ProbeHttp(Objects.requireNonNull(credentials.get(cluster.id())), 0)) {
            return readLayout(http, cluster.url().toString())
                    .or(() -> nodesOf(cluster).filter(node -> node.state() == NodeState.UP)
                            .flatMap(node -> Stream.ofNullable(node.target().url()))
                            .limit(OTHERS_ASKED)
                            .flatMap(url -> readLayout(http, url).stream())
                            .findFirst());
        }
    }

    private static Optional<ClusterLayout> readLayout(ProbeHttp http, String url) {
        return http.get(url, ClusterLayout.PATH, NamedCluster.TIMEOUT) instanceof ProbeResponse.Response answer
                && answer.status() == 200 ? Optional.of(ClusterLayout.of(Json.tree(answer.body()))) : Optional.empty();
    }

    private Stream<NodeStatus> nodesOf(NamedCluster cluster) {
        return fleet().nodes().stream().filter(node -> node.target().node().cluster().value().equals(cluster.id()));
    }

    /** Returns 1 if the pipeline has failed, otherwise 0. */
    public int exitCode() {
        return running().pipeline().exitCode();
    }

    @Override
    public void close() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception failed) {
                LOG.atError().setCause(failed).log("failed to stop a part");
            }
        }
    }
}
