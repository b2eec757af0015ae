package io.evenkeel.actions.elasticsearch;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ServiceId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the expiry of a service's fallback alias in the canary index, so that the cluster's own clock ends it.
 *
 * <p>
 * A service has two documents, and one of them has the expiry. The filter of the alias hides that document once its
 * time has passed. Clients count the documents of the service through the alias:
 *
 * <pre>
 * 2  the alias is valid, or it has no filter, because it was set by hand or by a version that knows no expiry
 * 1  the alias has expired
 * 0  no expiry was ever stored
 * </pre>
 *
 * <p>
 * With only one document, an expired alias would look like an alias without an expiry.
 */
record ExpiryDocuments(ClusterSession session, String index, ServiceId service) {

    private static final String SERVICE = "evenkeel_fallback";
    private static final String EXPIRES_AT = "evenkeel_expires_at";

    static final Map<String, Object> FILTER =
            Map.of("bool", Map.of("must_not", Map.of("range", Map.of(EXPIRES_AT, Map.of("lt", "now")))));

    /**
     * @param now the time of the cluster
     * @param expiresAt null if no expiry is stored
     * @param isComplete whether both documents exist
     */
    record Stored(Instant now, @Nullable Instant expiresAt, boolean isComplete) {

        boolean isExpired() {
            return expiresAt != null && expiresAt.isBefore(now);
        }
    }

    Stored read() throws CallFailedException {
        // The response has the resolved bound of the range, which is the time of the cluster.
        var clock = Map.of("date_range", Map.of("field", EXPIRES_AT, "ranges", List.of(Map.of("to", "now"))));
        var result = session.search(path("/_search?request_cache=false&allow_partial_search_results=false"),
                Map.of("size", 0, "query", Map.of("term", Map.of(SERVICE, service.value())), "aggs",
                        Map.of("clock", clock, "expiry", Map.of("max", Map.of("field", EXPIRES_AT)))));
        var now = result.at("/aggregations/clock/buckets/0/to");
        var expiry = result.at("/aggregations/expiry/value");
        if (!now.isNumber()) {
            throw new CallFailedException(new CallResult.TryLater(session.cluster() + " has not returned its time"));
        }
        return new Stored(Instant.ofEpochMilli(now.asLong()),
                expiry.isNumber() ? Instant.ofEpochMilli(expiry.asLong()) : null,
                result.at("/hits/total/value").asInt() == 2);
    }

    void write(Stored before, Instant expiresAt) throws CallFailedException {
        if (!before.isComplete()) {
            session.put(path("/_mapping"), Map.of("properties",
                    Map.of(SERVICE, Map.of("type", "keyword"), EXPIRES_AT, Map.of("type", "date"))));
            session.send("PUT", path("/_doc/fallback-" + service), Map.of(SERVICE, service.value()));
        }
        session.send("PUT", path("/_doc/expiry-" + service + "?refresh=true"),
                Map.of(SERVICE, service.value(), EXPIRES_AT, expiresAt.toEpochMilli()));
    }

    private String path(String rest) {
        return ClusterSession.path(List.of(index)) + rest;
    }
}
