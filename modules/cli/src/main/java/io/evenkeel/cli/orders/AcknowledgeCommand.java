package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.explain.KnownIncidents;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "acknowledge", header = "Acknowledge an incident: stop its reminders and escalation", description = """
        It starts no action and resolves nothing. After a storm, use 'resume' to continue replacements.""", footer = """
        evenkeel acknowledge primary/data-1@1795341720000000 --reason looking""")
public final class AcknowledgeCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(paramLabel = "INCIDENT", description = "id of the incident, as alerts and decisions show it")
    private String incident = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var kafka = new KafkaSession(options.read())) {
            String what = described(kafka).orElseThrow(() -> options.refused(KnownIncidents.unknown(incident)));
            kafka.operatorLog()
                    .give(OneTimeOrder.acknowledgement(UUID.randomUUID().toString(), incident, options.by(),
                            reason.text(), Instant.now().truncatedTo(ChronoUnit.MILLIS)));
            options.print("acknowledged: " + what);
        }
        return 0;
    }

    /** Without the schema registry only the keys of records can be read. */
    private Optional<String> described(KafkaSession kafka) {
        try {
            return KnownIncidents.described(kafka.reader(), kafka.topics(), incident);
        } catch (RegistryUnavailableException _) {
            return Stream.of(kafka.topics().decisions(), kafka.topics().notifications(), kafka.topics().alerts())
                    .anyMatch(topic -> kafka.reader().keys(topic).contains(incident))
                            ? Optional.of(incident)
                            : Optional.empty();
        }
    }
}
