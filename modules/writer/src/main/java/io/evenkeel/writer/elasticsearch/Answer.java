package io.evenkeel.writer.elasticsearch;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.ObstacleException;
import java.util.regex.Pattern;

/**
 * The response to a request, or to one item of a bulk request.
 *
 * @param body a missing node if it is not JSON
 */
public record Answer(int status, JsonNode body) {

    private static final Pattern VALUE_PREVIEW =
            Pattern.compile("(?s)\\.? *(Preview of field's value|The prefix of the first immense term).*");
    private static final int LONGEST_REASON = 500;

    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Such as {@code index_not_found_exception}; empty if there is none. */
    public String errorType() {
        return body.at("/error/type").asText();
    }

    /** Status, type and reason. Without the value of a rejected field, because this text goes into logs and alerts. */
    public String error() {
        if (errorType().isEmpty()) {
            return "HTTP " + status;
        }
        String whole = body.at("/error/reason").asText();
        // First, because the reason quotes the document, and the pattern takes quadratic time on spaces.
        String reason = whole.substring(0, Math.min(whole.length(), LONGEST_REASON));
        return status + " " + errorType() + ": " + VALUE_PREVIEW.matcher(reason).replaceFirst("");
    }

    /** What this failure means for the writer. */
    public Obstacle obstacle() {
        // A full disk is a block with 429. A missing master is a block with 503.
        boolean isBusy = status == 429 && !errorType().equals("cluster_block_exception");
        var kind = status / 100 == 4 && !isBusy ? Obstacle.Kind.REFUSED : Obstacle.Kind.UNAVAILABLE;
        return kind.because("the cluster answers " + error());
    }

    /** The body of a success. */
    public JsonNode orThrow() throws ObstacleException {
        if (!isSuccess()) {
            throw new ObstacleException(obstacle());
        }
        return body;
    }
}
