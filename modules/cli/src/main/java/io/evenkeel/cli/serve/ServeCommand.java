package io.evenkeel.cli.serve;

import io.evenkeel.admin.FleetView;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.cli.AdminSessions;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.ShutdownSignal;
import io.evenkeel.cli.config.Api;
import io.evenkeel.cli.config.ConfigException;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.cli.process.AccessWatch;
import io.evenkeel.cli.process.Readiness;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.dashboard.api.ApiPorts;
import io.evenkeel.dashboard.api.ApiServer;
import io.evenkeel.dashboard.api.Token;
import io.evenkeel.dashboard.api.Tokens;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.rights.Rights;
import io.evenkeel.events.rights.Role;
import io.evenkeel.probe.ProbePace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.kafka.common.resource.ResourceType;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "serve", header = "Serve the dashboard and the HTTP API", description = """
        Address, tokens and TLS are set under 'api' in the configuration. By default, the dashboard is at \
        http://127.0.0.1:9467.""", footer = """
        evenkeel serve --config evenkeel.yaml
        curl -H @token.header http://127.0.0.1:9467/api/v1/alerts""")
public final class ServeCommand implements Callable<Integer> {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration FOLLOW_INTERVAL = Duration.ofSeconds(10);

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        var tokens = tokens(read.api());
        var topics = new Topics(read.kafka().topicPrefix());
        var kafka = new KafkaSettings(read.kafka().clientSettings());

        var readiness = new Readiness();
        // It serves at once, and each answer says what is unknown.
        readiness.started();
        try (var signal = new ShutdownSignal();
                var session = AdminSessions.open(read, READ_TIMEOUT);
                var _ = new AccessWatch(kafka, Rights.of(Role.SERVE, topics), names(topics, ResourceType.TOPIC),
                        names(topics, ResourceType.GROUP), readiness).start();
                var _ = ApiServer.start(read.api().settings(), tokens, new ApiPorts(session.fleet(), session.history(),
                        session.orders(), cluster -> probeInterval(read, cluster), readiness::reasons))) {
            while (!signal.await(FOLLOW_INTERVAL)) {
                follow(session.fleet());
            }
            LoggerFactory.getLogger(ServeCommand.class).info("api stops");
        }
        return 0;
    }

    /** The rights of this role name each topic and group that it uses. */
    private static List<String> names(Topics topics, ResourceType type) {
        return Rights.of(Role.SERVE, topics)
                .stream()
                .filter(right -> right.resource() == type)
                .flatMap(right -> right.names().stream())
                .distinct()
                .toList();
    }

    private static Duration probeInterval(EvenkeelConfig read, ClusterId id) {
        return read.clusters()
                .stream()
                .filter(cluster -> cluster.id().equals(id))
                .findFirst()
                .map(known -> known.pace().interval())
                .orElse(ProbePace.USUAL.interval());
    }

    /** Reads between requests too, so that the schemas are known if the registry fails later. */
    private static void follow(FleetView fleet) {
        try {
            var _ = fleet.rankedAlerts();
            var _ = fleet.nodeTargets();
        } catch (ReadFailedException failed) {
            LoggerFactory.getLogger(ServeCommand.class)
                    .atWarn()
                    .addKeyValue("error", failed.getMessage())
                    .log("failed to read the topics");
        }
    }

    private Tokens tokens(Api api) {
        if (api.tokens().isEmpty()) {
            throw new ConfigException(List.of(config.file() + ": api.tokens: must list at least one"
                    + " {name: NAME, token: {file: PATH}} before anything is served"));
        }
        var tokens = new Tokens(api.tokens()
                .stream()
                .map(token -> new Token(token.name(), token.secret().source(), token.access(), token.secret()::value))
                .toList());
        var faults = tokens.faults();
        if (!faults.isEmpty()) {
            throw new ConfigException(faults.stream().map(fault -> config.file() + ": api.tokens: " + fault).toList());
        }
        return tokens;
    }
}
