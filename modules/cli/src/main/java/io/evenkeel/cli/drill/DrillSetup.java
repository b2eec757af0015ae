package io.evenkeel.cli.drill;

import io.evenkeel.actions.RoutingCheck;
import io.evenkeel.client.KafkaService;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.drills.Drill;
import io.evenkeel.drills.DrillEnvironment;
import io.evenkeel.drills.DrillFault;
import io.evenkeel.drills.load.DrillClient;
import io.evenkeel.drills.load.ServiceAccess;
import io.evenkeel.drills.load.WriteKind;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.auth.RequestCredentials;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.probe.http.TlsTrust;
import io.evenkeel.server.config.ClusterCredentials;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.run.Rehearsals;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import java.net.URI;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link DrillEnvironment} of a drill from the configuration. It creates AWS clients only if a fault needs
 * them.
 */
final class DrillSetup implements AutoCloseable {

    private static final String INDEX = DrillRun.INDEX;
    /** The drill's index for external replication, used only if the service also has replicated indices. */
    private static final String EXTERNAL_INDEX = INDEX + "-external";

    private final EvenkeelConfig config;
    private final EvenkeelConfig.Service service;
    private @Nullable Rehearsals aws;

    /** @param name the name of the service; may be null if only one service is configured */
    DrillSetup(EvenkeelConfig config, @Nullable String name) {
        this.config = config;
        var found = config.services().stream().filter(each -> name == null || each.id().value().equals(name)).toList();
        if (found.size() != 1) {
            throw refused(config.services().isEmpty()
                    ? "a drill needs a service in the configuration"
                    : "name a service with --service. There are: " + config.services()
                            .stream()
                            .map(each -> each.id().value())
                            .collect(Collectors.joining(", ")));
        }
        service = found.getFirst();
    }

    DrillFault fault(Drill drill) {
        var fault = config.drills().faults().get(drill.fault());
        if (fault == null) {
            throw refused("the configuration has no drills.faults." + drill.fault()
                    + ". docs/operate/drills.md shows such commands. It has: "
                    + String.join(", ", config.drills().faults().keySet()));
        }
        if (drill.lasts().isPresent() && !(fault instanceof DrillFault.Shell)) {
            throw refused("fault.lasts needs a fault with an undo command, and " + drill.fault() + " has none");
        }
        return fault;
    }

    /**
     * Builds the environment in which a drill of this service runs, including the plans of the simulated clients.
     *
     * @param compared another DNS name for the same clusters, to be measured too; null for none
     */
    DrillEnvironment site(@Nullable String compared) {
        var policy = config.policies().decision().service(service.id().value()).orElseThrow();
        var queue = config.writes()
                .indices()
                .stream()
                .filter(index -> index.service().equals(service.id()) && index.name().startsWith(INDEX + "-"))
                .findFirst();
        var indices = findIndices(policy, queue);
        var url = url(recordName());
        var clients = new ArrayList<DrillClient.Plan>();
        var first = indices.entrySet().iterator().next();
        clients.add(new DrillClient.Plan("plain", url, false, first.getKey(), first.getValue(), false));
        indices.forEach((kind, index) -> clients
                .add(new DrillClient.Plan("Evenkeel, " + kind.label(), url, true, kind, index, true)));
        if (compared != null) {
            clients.add(new DrillClient.Plan(compared, url(compared), false, WriteKind.EXTERNAL, INDEX + ".compared",
                    false));
        }
        var unmeasured = Optional
                .of("The drill does not measure the external replication. For that, let it copy " + EXTERNAL_INDEX
                        + ", and add that index with syncedBy: external.")
                .filter(_ -> hasExternal() && !indices.containsKey(WriteKind.EXTERNAL));
        return new DrillEnvironment(policy, access(), clients, unmeasured, queue.map(QueuedIndex::topic),
                config.drills().clusters(), config.drills().simulatedAws().isPresent(),
                config.drills().staleDnsWindow(), id -> cluster(id).pace().interval(),
                (id, instance) -> aws().adapters().in(cluster(id).aws()).terminate(instance),
                () -> aws().of(service).traffic(), () -> discardUnreplicated(policy));
    }

    /** Returns the drill's index for each way in which the service syncs its standby. There is at least one. */
    private Map<WriteKind, String> findIndices(DecisionPolicy.Service policy, Optional<QueuedIndex> queue) {
        var indices = new EnumMap<WriteKind, String>(WriteKind.class);
        if (!policy.replicated().isEmpty()) {
            if (policy.replicated().stream().noneMatch(index -> index.covers(INDEX))) {
                throw refused(service.id() + " has replicated indices, so a drill needs its own. Add " + INDEX
                        + " to its indices with syncedBy: replication, and create it with 'evenkeel prepare'");
            }
            indices.put(WriteKind.REPLICATED, INDEX);
            if (service.direct().stream().anyMatch(index -> !index.isReplicated() && index.covers(EXTERNAL_INDEX))) {
                indices.put(WriteKind.EXTERNAL, EXTERNAL_INDEX);
            }
        } else if (DrillEnvironment.hasDirectWrites(policy)) {
            indices.put(WriteKind.EXTERNAL, INDEX);
        }
        if (queue.isEmpty() && !policy.queues().isEmpty()) {
            throw refused(service.id() + " has queued writes, so a drill needs its own queued index. Add " + INDEX
                    + "-queued to its indices with syncedBy: queue, and create it with 'evenkeel prepare'");
        }
        queue.ifPresent(index -> indices.put(WriteKind.QUEUED, index.name()));
        return indices;
    }

    private boolean hasExternal() {
        return service.direct().stream().anyMatch(index -> !index.isReplicated());
    }

    private Optional<String> discardUnreplicated(DecisionPolicy.Service policy) {
        if (policy.replicated().isEmpty()) {
            return Optional.empty();
        }
        try (var replicated = WriterSetup.forReplication(config, policy)) {
            replicated.discardUnreplicated(INDEX);
            return Optional.empty();
        } catch (ClusterException failed) {
            return Optional.of(failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of("it was interrupted");
        }
    }

    private ServiceAccess access() {
        return new ServiceAccess(side(service.primary()), side(service.standby()), service.resolver(),
                () -> config.drills().auth().map(ClusterCredentials::authorization),
                new KafkaService(service.id().value(),
                        new KafkaSettings(config.kafka().clientSettings()).admin("evenkeel-drill"),
                        config.kafka().topicPrefix()),
                service.direct()
                        .stream()
                        .filter(index -> index.covers(INDEX) || index.covers(EXTERNAL_INDEX))
                        .flatMap(index -> Stream.ofNullable(index.timeField()))
                        .findFirst()
                        .orElse("at"),
                Optional.of(config.drills().staleDnsWindow()));
    }

    private ServiceAccess.ClusterUrl side(ClusterId id) {
        return new ServiceAccess.ClusterUrl(id.value(), endpoint(id).resolve("/"),
                TlsTrust.context(cluster(id).credentials(RequestCredentials.NONE)).get());
    }

    private String recordName() {
        String name = switch (service.dns()) {
            case EvenkeelConfig.Dns.HealthCheck dns -> dns.recordName();
            case EvenkeelConfig.Dns.CloudWatchAlarm dns -> dns.recordName();
        };
        if (name == null) {
            throw refused("the clients of a drill need the DNS name of " + service.id() + ". Set its dns.recordName");
        }
        return RoutingCheck.hostOf(name);
    }

    private URI url(String name) {
        var model = endpoint(service.primary());
        return URI.create(model.getScheme() + "://" + name + (model.getPort() < 0 ? "" : ":" + model.getPort()));
    }

    private URI endpoint(ClusterId id) {
        return cluster(id).clientUrl();
    }

    private EvenkeelConfig.Cluster cluster(ClusterId id) {
        return config.cluster(id);
    }

    private Rehearsals aws() {
        if (aws == null) {
            aws = new Rehearsals(config);
        }
        return aws;
    }

    private static ConfigException refused(String why) {
        return new ConfigException(List.of(why));
    }

    @Override
    public void close() {
        if (aws != null) {
            aws.close();
        }
    }
}
