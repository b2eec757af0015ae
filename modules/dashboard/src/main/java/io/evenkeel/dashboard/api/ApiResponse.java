package io.evenkeel.dashboard.api;

import io.evenkeel.http.Response;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The response to a request.
 *
 * @param body becomes JSON, unless it is {@link Text} or a {@link Response.Stream} of events
 * @param headers in addition to those that all responses have
 */
record ApiResponse(int status, Object body, Map<String, String> headers, Duration delay) {

    record Text(String contentType, String content) {}

    static ApiResponse of(int status, Object body) {
        return new ApiResponse(status, body, Map.of(), Duration.ZERO);
    }

    static ApiResponse html(String page) {
        return of(200, new Text("text/html; charset=utf-8", page));
    }

    static ApiResponse error(int status, String error) {
        return of(status, Map.of("error", error));
    }

    /** @param hint what to do next */
    static ApiResponse error(int status, String error, String hint) {
        var body = new LinkedHashMap<String, String>();
        body.put("error", error);
        body.put("hint", hint);
        return of(status, body);
    }

    ApiResponse with(String header, String value) {
        return new ApiResponse(status, body, Map.of(header, value), delay);
    }

    ApiResponse after(Duration time) {
        return new ApiResponse(status, body, headers, time);
    }
}
