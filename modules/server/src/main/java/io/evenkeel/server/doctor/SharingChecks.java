package io.evenkeel.server.doctor;

import io.evenkeel.actions.aws.AwsAdapters;
import io.evenkeel.server.config.ChannelConfig;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.run.Rehearsals;
import java.util.ArrayList;
import java.util.List;

/** Checks that the installation shares no switch and no heartbeat with another one in its AWS account. */
record SharingChecks(EvenkeelConfig config) {

    List<Finding> check() {
        var findings = new ArrayList<Finding>();
        config.alerts().channels().forEach((name, channel) -> {
            if (channel.config() instanceof ChannelConfig.CloudWatch(var metric, _)
                    && metric.deployment().equals("evenkeel")) {
                findings.add(Finding.warning(
                        "channel " + name + " has the default deployment 'evenkeel'. Another "
                                + "installation with that default would keep its alarm from firing",
                        "give the channel its own deployment, and create an alarm for it"));
            }
        });
        if (!config.services().isEmpty()) {
            try (var rehearsals = Rehearsals.withCachedZones(config)) {
                config.services().forEach(service -> findings.add(checkSwitch(rehearsals, service)));
            } catch (RuntimeException failed) {
                findings.add(
                        Finding.unknown("it is unknown whether other DNS names move too: " + AwsAdapters.text(failed)));
            }
        }
        return findings.isEmpty() ? List.of(Finding.OK) : findings;
    }

    private static Finding checkSwitch(Rehearsals rehearsals, EvenkeelConfig.Service service) {
        String fix = switch (service.dns()) {
            case EvenkeelConfig.Dns.HealthCheck _ -> "give each DNS name its own health check";
            case EvenkeelConfig.Dns.CloudWatchAlarm _ -> "rename the service of one installation, also in its alarm";
        };
        return rehearsals.of(service)
                .traffic()
                .findSharing()
                .map(sharing -> Finding.failed(service.id() + ": " + sharing + ", so a move of one moves the other",
                        fix))
                .orElse(Finding.OK);
    }
}
