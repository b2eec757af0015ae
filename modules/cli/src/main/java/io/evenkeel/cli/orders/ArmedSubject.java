package io.evenkeel.cli.orders;

import io.evenkeel.cli.KafkaSession;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.core.decision.event.Decision.Action;
import io.evenkeel.core.decision.policy.SafetyPolicy;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** What is armed or disarmed: a cluster, a service or everything, with all actions or one. */
final class ArmedSubject {

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "cluster id, service name, or * for everything")
    private String subject = "";
    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "replace or failover; default: both")
    private @Nullable String action;

    /** The subject of the order. */
    String checked(OrderOptions options, EvenkeelConfig config, KafkaSession kafka) {
        var _ = options.checked(() -> options.subjects(config, kafka).check(subject));
        if (action == null) {
            return subject;
        }
        var actions = SafetyPolicy.doable().stream().map(Action::label).toList();
        if (!actions.contains(action)) {
            throw options.refused("ACTION must be " + actions.stream().collect(Collectors.joining(" or ")) + ", was '"
                    + action + "'");
        }
        return subject + "/" + action;
    }
}
