package io.evenkeel.testkit.aws;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The health checks of the account and their status. Thread-safe. Errors are AWS's. */
final class HealthChecks {
    private static final int MAX_REFERENCE = 64;

    private final Map<String, HealthCheck> checks = new LinkedHashMap<>();
    private final Set<String> deletedReferences = new HashSet<>();
    /** By the id of the check. Route 53 copies an alarm's settings only when the check is created or updated. */
    private final Map<String, MetricAlarm> conditions = new HashMap<>();
    private final InstantSource clock;
    private final Alarms alarms;

    HealthChecks(InstantSource clock, Alarms alarms) {
        this.alarms = alarms;
        this.clock = clock;
    }

    /** The check, and whether this call created it. */
    record Created(HealthCheck check, boolean isNew) {}

    /**
     * Same reference and settings: the check that is there. Same reference, other settings, or one of a deleted check:
     * refused.
     */
    synchronized Created create(String callerReference, HealthCheckConfig config) {
        if (callerReference.isEmpty() || callerReference.length() > MAX_REFERENCE) {
            throw invalid("CallerReference must have 1 to 64 characters.");
        }
        var existing =
                checks.values().stream().filter(check -> check.callerReference().equals(callerReference)).findFirst();
        if (existing.filter(check -> check.config().equals(config)).isPresent()) {
            return new Created(existing.get(), false);
        }
        if (existing.isPresent() || deletedReferences.contains(callerReference)) {
            throw new AwsFault(409, "HealthCheckAlreadyExists",
                    "A health check with caller reference " + callerReference + " already exists or was deleted.");
        }
        // The same id at each start, so that a configuration can name it.
        var id = UUID.nameUUIDFromBytes(callerReference.getBytes(UTF_8)).toString();
        var check = new HealthCheck(id, callerReference, config, 1, true, 0, "No data yet.", clock.instant());
        store(check);
        return new Created(check, true);
    }

    synchronized HealthCheck get(String id) {
        return find(id).orElseThrow(
                () -> new AwsFault(404, "NoSuchHealthCheck", "No health check exists with the specified ID: " + id));
    }

    synchronized Optional<HealthCheck> find(String id) {
        return Optional.ofNullable(checks.get(id));
    }

    synchronized List<HealthCheck> list() {
        return List.copyOf(checks.values());
    }

    synchronized HealthCheck update(String id, XmlNode change) {
        var check = get(id);
        var expected = change.childText("HealthCheckVersion");
        if (expected.isPresent() && !expected.get().equals(Long.toString(check.version()))) {
            throw new AwsFault(409, "HealthCheckVersionMismatch", "The value of HealthCheckVersion in the request, "
                    + expected.get() + ", does not match the version of the health check, " + check.version() + ".");
        }
        var next = check.withConfig(check.config().updated(change));
        store(next);
        return next;
    }

    synchronized void delete(String id) {
        var check = get(id);
        deletedReferences.add(check.callerReference());
        checks.remove(id);
        conditions.remove(id);
    }

    synchronized void probed(String id, EndpointProbe.Result result) {
        find(id).ifPresent(check -> checks.put(id, check.probed(result, clock.instant())));
    }

    /** A disabled check is healthy. Inverted negates that, so a disabled and inverted check is always unhealthy. */
    synchronized boolean healthy(String id) {
        return find(id).map(this::healthy).orElse(true);
    }

    private boolean healthy(HealthCheck check) {
        var config = check.config();
        boolean raw = config.disabled() || switch (config.type()) {
            case HTTP, HTTP_STR_MATCH, TCP -> check.up();
            case CALCULATED -> config.children().stream().filter(this::healthy).count() >= config.healthThreshold();
            case CLOUDWATCH_METRIC -> metricIsHealthy(check);
        };
        return raw != config.inverted();
    }

    /** A check reads the metric itself, not the state of the alarm. It knows nothing from before its creation. */
    private boolean metricIsHealthy(HealthCheck check) {
        var now = clock.instant();
        var known = Optional.ofNullable(conditions.get(check.id()))
                .flatMap(condition -> alarms.evaluate(condition, now))
                .filter(evaluation -> evaluation.silentFrom().isAfter(check.lastChecked()));
        String withoutData = check.config().insufficientDataStatus();
        return known
                .filter(evaluation -> now.isBefore(evaluation.silentFrom()) || withoutData.equals("LastKnownStatus"))
                .map(evaluation -> !evaluation.breaching())
                .orElse(!withoutData.equals("Unhealthy"));
    }

    /** Stores a check if its children and its alarm exist. */
    private void store(HealthCheck check) {
        for (var id : check.config().children()) {
            var child = find(id).orElseThrow(() -> invalid("no health check has the ID " + id + "."));
            if (child.config().type() == HealthCheckConfig.Type.CALCULATED) {
                throw invalid("the child " + id + " is CALCULATED. Such checks cannot be nested.");
            }
        }
        check.config()
                .alarm()
                .map(id -> alarms.find(id)
                        .orElseThrow(() -> invalid("there is no alarm " + id.name() + " in " + id.region() + ".")))
                .ifPresent(alarm -> conditions.put(check.id(), alarm.condition()));
        checks.put(check.id(), check);
    }

    private static AwsFault invalid(String message) {
        return new AwsFault(400, "InvalidInput", "Invalid parameter: " + message);
    }
}
