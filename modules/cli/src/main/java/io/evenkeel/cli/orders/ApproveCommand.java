package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.explain.KnownIncidents;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.events.registry.RegistryUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

@Command(name = "approve", header = "Approve the action that an incident waits for", description = """
        Allows one action on one subject, once, if all other gates pass. The alert shows the whole command.""",
        footer = """
                evenkeel approve primary/data-1@1795341720000000 --reason "it is dead"
                evenkeel approve primary@1795341720000000 search --reason "it is dead\"""")
public final class ApproveCommand implements Callable<Integer> {

    @Mixin
    private OrderOptions options = new OrderOptions();
    @Mixin
    private ReasonOption reason = new ReasonOption();
    @Parameters(index = "0", paramLabel = "INCIDENT",
            description = "id of the incident, as alerts and decisions show it")
    private String incident = "";
    @Parameters(index = "1", arity = "0..1", paramLabel = "SERVICE",
            description = "needed if several services use the cluster that failed")
    private String service = "";
    @Option(names = "--for", paramLabel = "DURATION", defaultValue = "30m", converter = OrderDuration.class,
            description = "when it expires, 1s to 30d; default: ${DEFAULT-VALUE}")
    private Duration lasting = Duration.ZERO;

    /**
     * What is approved.
     *
     * @param version of the failure that the person saw; 0 for any
     * @param message for the person
     */
    private record Approved(String subject, long version, String message) {}

    @Override
    public Integer call() throws InterruptedException {
        try (var kafka = new KafkaSession(options.read())) {
            var approved = approved(kafka);
            var now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
            kafka.operatorLog()
                    .give(new OneTimeOrder(UUID.randomUUID().toString(), OneTimeOrder.Kind.APPROVE, incident,
                            approved.subject(), options.by(), reason.text(), now, now.plus(lasting),
                            approved.version()));
            options.print(approved.message());
        }
        return 0;
    }

    private Approved approved(KafkaSession kafka) {
        try {
            incident = KnownIncidents.decidedOn(kafka.reader(), kafka.topics(), incident);
            return decided(kafka);
        } catch (RegistryUnavailableException _) {
            // Only keys can be read then. The other gates still see whether the failure is the same.
            if (!kafka.reader().keys(kafka.topics().decisions()).contains(incident)) {
                throw unknown();
            }
            String subject = service.isEmpty() ? incident.substring(0, incident.indexOf('@')) : service;
            return new Approved(subject, 0, "the action on " + subject + " is approved for " + incident);
        }
    }

    /** The newest decision on the subject: a failed cluster may have several services. */
    private Approved decided(KafkaSession kafka) {
        var newest = new TreeMap<String, Decision>();
        kafka.reader()
                .all(kafka.topics().decisions(), 0, incident, Decision.class)
                .forEach(decision -> newest.put(decision.subject(), decision));
        if (newest.isEmpty()) {
            throw unknown();
        }
        var decision = service.isEmpty() && newest.size() == 1 ? newest.firstEntry().getValue() : newest.get(service);
        if (decision == null) {
            throw options.refused("say which action you approve:" + newest.values()
                    .stream()
                    .map(each -> "%n  %s"
                            .formatted(OneTimeOrder.approveCommand(incident, each.action(), each.subject())))
                    .collect(Collectors.joining()));
        }
        return new Approved(decision.subject(), decision.transitionVersion(), decision.action().label() + " of "
                + decision.subject() + " is approved. It was " + decision.verdict() + ": " + decision.reason());
    }

    private ParameterException unknown() {
        return options.refused(
                "there is no decision about an incident '" + incident + "'. To see the incidents: evenkeel alerts");
    }
}
