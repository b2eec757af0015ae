package io.evenkeel.server.api;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.dashboard.api.ApiPorts;
import io.evenkeel.dashboard.api.ApiServer;
import io.evenkeel.dashboard.api.Tokens;
import io.evenkeel.drills.report.IncidentReports;
import io.evenkeel.drills.report.ReportPage;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.CompressionLibraries;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.probe.ProbePace;
import io.evenkeel.server.config.Api;
import io.evenkeel.server.config.ConfigException;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.process.AccessWatch;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.server.process.ShutdownSignal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.LoggerFactory;

/** The process of {@code evenkeel serve}: the dashboard and the HTTP API, with their tokens and readiness checks. */
public final class ApiProcess {

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(10);

    private ApiProcess() {}

    /**
     * Serves until the signal is raised.
     *
     * @param api used instead of the {@code api} section of the configuration
     * @param file the configuration file, for error messages
     * @throws ConfigException if there is no usable token
     */
    public static void run(EvenkeelConfig config, Api api, Path file, ShutdownSignal signal)
            throws InterruptedException {
        var tokens = tokens(api, file);
        var topics = new Topics(config.kafka().topicPrefix());
        var kafka = new KafkaSettings(config.kafka().clientSettings());

        CompressionLibraries.load();
        var readiness = new ProcessReadiness();
        // Report ready without waiting for Kafka, because each API response states which data is unknown.
        readiness.started();
        try (var session = AdminSessions.open(config, READ_TIMEOUT);
                var _ = new AccessWatch(kafka, RequiredAcls.of(Role.SERVE, topics), names(topics, ResourceType.TOPIC),
                        names(topics, ResourceType.GROUP), readiness).start();
                var _ = ApiServer.start(api.settings(), tokens, ports(config, session, readiness::reasons, Map::of))) {
            while (!signal.await(FOLLOW_INTERVAL)) {
                follow(session.fleet());
            }
            LoggerFactory.getLogger(ApiProcess.class).info("api stops");
        }
    }

    /** Connects the API to the read model of this session. See {@link ApiPorts}. */
    public static ApiPorts ports(EvenkeelConfig config, AdminSession session, Supplier<List<String>> problems,
            Supplier<Map<String, Map<String, List<String>>>> findings) {
        return new ApiPorts(session.fleet(), session.history(), session.operatorActions(),
                cluster -> probeInterval(config, cluster), problems,
                id -> IncidentReports.read(session, config.policies().decision().services(), id)
                        .map(report -> new ReportPage(report).html()),
                findings);
    }

    /** Returns the topics or groups that this process uses, taken from the ACLs of its role. */
    private static List<String> names(Topics topics, ResourceType type) {
        return RequiredAcls.of(Role.SERVE, topics)
                .stream()
                .filter(grant -> grant.resource() == type)
                .flatMap(grant -> grant.names().stream())
                .distinct()
                .toList();
    }

    private static Duration probeInterval(EvenkeelConfig config, ClusterId id) {
        return config.clusters()
                .stream()
                .filter(cluster -> cluster.id().equals(id))
                .findFirst()
                .map(known -> known.pace().interval())
                .orElse(ProbePace.USUAL.interval());
    }

    /**
     * Reads the alerts and the probe targets even if no HTTP request asks for them, so that their Avro schemas are
     * already cached if the schema registry fails later.
     */
    private static void follow(FleetView fleet) {
        try {
            var _ = fleet.rankedAlerts();
            var _ = fleet.nodeTargets();
        } catch (ReadFailedException failed) {
            LoggerFactory.getLogger(ApiProcess.class)
                    .atWarn()
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to read the topics");
        }
    }

    private static Tokens tokens(Api api, Path file) {
        if (api.tokens().isEmpty() && api.settings().proxy().isEmpty()) {
            throw new ConfigException(List.of(file + ": api.tokens: must list at least one"
                    + " {name: NAME, token: {file: PATH}} before anything is served"));
        }
        var tokens = api.authenticator(_ -> true);
        var faults = api.faults(tokens, _ -> true);
        if (!faults.isEmpty()) {
            throw new ConfigException(faults.stream().map(fault -> file + ": " + fault).toList());
        }
        return tokens;
    }
}
