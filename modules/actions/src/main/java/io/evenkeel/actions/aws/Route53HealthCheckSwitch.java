package io.evenkeel.actions.aws;

import io.evenkeel.actions.DnsRouting;
import io.evenkeel.actions.DnsStrategy;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.action.OpenClaim;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.text.ShellLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.HealthCheck;
import software.amazon.awssdk.services.route53.model.HealthCheckType;
import software.amazon.awssdk.services.route53.model.HealthCheckVersionMismatchException;

/** Moves traffic by inverting the health check of the PRIMARY failover record. See {@link DnsStrategy.HealthCheck}. */
final class Route53HealthCheckSwitch implements TrafficSwitch {

    private static final int MAX_VERSION_RACES = 3;

    private final Route53Client client;
    private final ZoneRecords zones;
    private final DnsStrategy.HealthCheck strategy;

    Route53HealthCheckSwitch(Route53Client client, ZoneRecords zones, DnsStrategy.HealthCheck strategy) {
        this.client = client;
        this.zones = zones;
        this.strategy = strategy;
    }

    @Override
    public Position position(ClusterId to) {
        try {
            var check = read();
            if (!isSwitch(check)) {
                return new Position.Unclear(unsuitable(check));
            }
            return inverted(check) == wanted(to)
                    ? new Position.OnTarget(describe(check))
                    : new Position.Elsewhere(describe(check), check.healthCheckVersion());
        } catch (SdkException e) {
            return CallFailures.of(e);
        }
    }

    /**
     * Updates the health check with the version that was just read, so that AWS rejects the call if the health check
     * has changed in between. The call is then repeated, unless somebody may have made and undone the same move.
     */
    @Override
    public Switching switchTo(ClusterId to) {
        Long firstVersion = null;
        for (int race = 0; race < MAX_VERSION_RACES; race++) {
            try {
                var check = read();
                if (!isSwitch(check)) {
                    return new Switching.Unclear(unsuitable(check));
                }
                firstVersion = Objects.requireNonNullElse(firstVersion, check.healthCheckVersion());
                if (inverted(check) != wanted(to)) {
                    if (OpenClaim.showsUndo(firstVersion, check.healthCheckVersion())) {
                        break;
                    }
                    client.updateHealthCheck(request -> request.healthCheckId(strategy.healthCheckId())
                            .healthCheckVersion(check.healthCheckVersion())
                            .inverted(wanted(to)));
                }
                return new Switching.Switched(undo(to));
            } catch (HealthCheckVersionMismatchException _) {
                // Changed between read and update: read again.
            } catch (SdkException e) {
                return CallFailures.of(e);
            }
        }
        return new Switching.Unclear(
                "health check " + strategy.healthCheckId() + " was changed several times during the call");
    }

    @Override
    public DnsRouting route(Runnable turn) {
        try {
            turn.run();
            var check = read();
            var problems = new ArrayList<String>();
            if (!isSwitch(check)) {
                problems.add(unsuitable(check));
            }
            var notChecked = new ArrayList<>(List.of("the IAM permission route53:UpdateHealthCheck"));
            var records = new FailoverRecords(zones, strategy);
            if (records.areKnown()) {
                turn.run();
                records.read(problems);
            } else {
                notChecked.add("whether a record uses the health check, because dns.hostedZoneId is not set");
            }
            var active = inverted(check) ? strategy.standby() : strategy.primary();
            return new DnsRouting(active.value(), strategy.recordName(), records.targets(), problems, notChecked);
        } catch (SdkException e) {
            return DnsRouting.unknown(strategy.recordName(), CallFailures.of(e));
        }
    }

    @Override
    public Optional<String> findSharing() {
        var records = new FailoverRecords(zones, strategy);
        var others = records.areKnown() ? records.readOtherNames() : List.<String>of();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "health check " + strategy.healthCheckId() + " is also used by " + String.join(", ", others));
    }

    private HealthCheck read() {
        return client.getHealthCheck(request -> request.healthCheckId(strategy.healthCheckId())).healthCheck();
    }

    private boolean wanted(ClusterId to) {
        return !to.equals(strategy.primary());
    }

    private String undo(ClusterId to) {
        return new ShellLine("aws route53 update-health-check").with("--health-check-id", strategy.healthCheckId())
                .with(wanted(to) ? "--no-inverted" : "--inverted")
                .toString();
    }

    private static boolean inverted(HealthCheck check) {
        return Boolean.TRUE.equals(check.healthCheckConfig().inverted());
    }

    private static boolean isSwitch(HealthCheck check) {
        var config = check.healthCheckConfig();
        var threshold = config.healthThreshold();
        return config.type() == HealthCheckType.CALCULATED && threshold != null && threshold == 0;
    }

    private static String unsuitable(HealthCheck check) {
        var config = check.healthCheckConfig();
        return "health check " + check.id() + " must be CALCULATED with HealthThreshold 0, is " + config.typeAsString()
                + " with " + config.healthThreshold();
    }

    private static String describe(HealthCheck check) {
        return "health check " + check.id() + " version " + check.healthCheckVersion() + " Inverted=" + inverted(check);
    }
}
