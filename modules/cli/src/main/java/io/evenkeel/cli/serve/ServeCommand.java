package io.evenkeel.cli.serve;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.ShutdownSignal;
import io.evenkeel.cli.config.Api;
import io.evenkeel.cli.config.ConfigException;
import io.evenkeel.cli.process.AccessWatch;
import io.evenkeel.cli.process.Readiness;
import io.evenkeel.dashboard.api.ApiPorts;
import io.evenkeel.dashboard.api.ApiServer;
import io.evenkeel.dashboard.api.Token;
import io.evenkeel.dashboard.api.Tokens;
import io.evenkeel.dashboard.model.KafkaAlertsView;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.KafkaOperatorLog;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.rights.Rights;
import io.evenkeel.events.rights.Role;
import io.evenkeel.events.serde.EventSerdes;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "serve", header = "Serve the HTTP API: list, acknowledge and silence alerts", description = """
        Address, tokens and TLS are set under 'api' in the configuration.""", footer = """
        evenkeel serve --config evenkeel.yaml
        curl -H @token.header http://127.0.0.1:9467/api/v1/alerts""")
public final class ServeCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();

    @Override
    public Integer call() throws InterruptedException {
        var read = config.read();
        var tokens = tokens(read.api());
        var topics = new Topics(read.kafka().topicPrefix());
        var kafka = new KafkaSettings(read.kafka().clientSettings());
        var clock = InstantSource.system();
        var readiness = new Readiness();
        // It serves at once, and each answer says what is unknown.
        readiness.started();
        try (var signal = new ShutdownSignal();
                var serdes = new EventSerdes(read.registry().settings());
                var alerts = KafkaAlertsView.start(kafka, topics, serdes, clock);
                var orders = new KafkaOperatorLog(kafka, topics, "evenkeel-serve", serdes.serializer());
                var incidents = new KafkaIncidents(kafka, topics, serdes);
                var _ = new AccessWatch(kafka, Rights.of(Role.SERVE, topics),
                        List.of(topics.alerts().name(), topics.standingOrders().name(), topics.notifications().name(),
                                topics.decisions().name(), topics.oneTimeOrders().name(), topics.targets().name()),
                        List.of(), readiness).start();
                var _ = ApiServer.start(read.api().settings(), tokens, new ApiPorts(alerts, incidents, orders,
                        read.alerts().policy(), read.clusterIds(), readiness::reasons, clock))) {
            signal.await();
            LoggerFactory.getLogger(ServeCommand.class).info("api stops");
        }
        return 0;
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
