package io.evenkeel.client;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Classifies a response by what it shows about the health of its cluster. The test data in answers.jsonl has real
 * responses from Elasticsearch and OpenSearch with their verdicts. The Python client and HAProxy are tested against it
 * too.
 */
enum ResponseVerdict {

    /** All shards responded in time, for every item of the request. Only this verdict counts as healthy. */
    COMPLETE,
    /**
     * The request is at fault, or the cluster is overloaded. The other cluster would do no better, or must not receive
     * this load.
     */
    REFUSED,
    /** The cluster is at fault, so the other cluster may do better. */
    FAILED;

    private static final ObjectReader JSON = new ObjectMapper().readerFor(Result.class);
    /** The types of shard and document failures that are caused by an invalid request or by overload. */
    private static final Pattern REFUSALS =
            Pattern.compile("query_shard|illegal_argument|script|pars|number_format|too_many|aggregation"
                    + "|rejected_execution|circuit_breaking|task_cancelled|search_timeout|index_not_found|index_closed|routing_missing|security");

    /**
     * A whole response, or one item of it. Hits, aggregations and documents are not parsed, because they can contain
     * any field name.
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Result(@Nullable JsonNode error, int status, @JsonProperty("timed_out") boolean hasTimedOut,
            @JsonProperty("_shards") @Nullable JsonNode shards, @JsonAlias("docs") @Nullable List<Result> responses) {}

    /**
     * Classifies a response by its status and body.
     *
     * @param hasTimeout whether the request has set its own search timeout
     */
    static ResponseVerdict of(int status, byte[] body, boolean hasTimeout) {
        if (status / 100 != 2) {
            return ofStatus(status);
        }
        try {
            Result result = JSON.readValue(body);
            return result == null ? REFUSED : of(result, hasTimeout);
        } catch (IOException notJson) {
            return REFUSED;
        }
    }

    /**
     * Classifies a response by its status alone. A secured node returns 401 until its cluster has formed, and a load
     * balancer returns 502 to 504 for a dead cluster.
     */
    static ResponseVerdict ofStatus(int status) {
        if (status == 401 || (status >= 502 && status <= 504)) {
            return FAILED;
        }
        return status / 100 == 2 ? COMPLETE : REFUSED;
    }

    private static ResponseVerdict of(Result result, boolean hasTimeout) {
        if (result.error() != null) {
            return result.status() == 0 ? ofCause(result.error()) : worse(REFUSED, ofStatus(result.status()));
        }
        var verdict = result.shards() == null ? COMPLETE : ofShards(result.shards());
        if (result.hasTimedOut()) {
            verdict = worse(verdict, hasTimeout ? REFUSED : FAILED);
        }
        for (var item : Objects.requireNonNullElse(result.responses(), List.<Result>of())) {
            verdict = worse(verdict, of(item, hasTimeout));
        }
        return verdict;
    }

    /**
     * Classifies the {@code _shards} section. OpenSearch counts an unassigned shard as neither successful nor failed.
     */
    private static ResponseVerdict ofShards(JsonNode shards) {
        int failed = shards.path("failed").asInt();
        int total = shards.path("total").asInt();
        if (shards.path("successful").asInt(total) + failed < total
                || (failed > 0 && shards.path("failures").isEmpty())) {
            return FAILED;
        }
        var verdict = COMPLETE;
        for (var failure : shards.path("failures")) {
            verdict = worse(verdict, ofCause(failure.path("reason")));
        }
        return verdict;
    }

    private static ResponseVerdict ofCause(JsonNode cause) {
        return REFUSALS.matcher(cause.path("type").asText()).find() ? REFUSED : FAILED;
    }

    private static ResponseVerdict worse(ResponseVerdict one, ResponseVerdict other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
