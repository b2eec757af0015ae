package io.evenkeel.cli.run;

import io.evenkeel.actions.FailoverRehearsal;
import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.cli.config.EvenkeelConfig;
import io.evenkeel.cli.process.AgentSetup;
import io.evenkeel.cli.process.Groups;
import io.evenkeel.probe.ElasticsearchPreflight;
import java.util.ArrayList;
import java.util.List;

/** Rehearses the failover of each service once, with the credentials of this process. Changes nothing. */
public final class OneTimeRehearsal {

    private OneTimeRehearsal() {}

    /** @throws IllegalStateException if AWS can't be called, such as without a Region */
    public static List<FailoverRehearsal.Result> of(EvenkeelConfig config) throws InterruptedException {
        var timeout = config.actions().times().callTimeout();
        try (var aws = AwsAdapters.open(timeout);
                var clusters = new ElasticsearchPreflight(AgentSetup.clusters(config), Groups.over(aws, timeout))) {
            var checks = new ArrayList<FailoverRehearsal.Result>();
            for (var service : config.services()) {
                checks.add(Pipeline.rehearsal(service, aws, clusters, timeout).run(() -> {}));
            }
            return checks;
        } catch (RuntimeException failed) {
            // Only the adapters know the exceptions of the SDK.
            throw new IllegalStateException("Route 53 can't be checked: " + AwsAdapters.text(failed), failed);
        }
    }
}
