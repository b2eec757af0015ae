package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.dashboard.api.Endpoints.Endpoint;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks token, path, method, permission and body of a request, in this order, and passes it to its endpoint. Load
 * balancers ask for {@code /ready} without a token.
 */
final class RequestHandler {

    static final int MAX_BODY_BYTES = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +([!-~]+) *");
    private static final Pattern JSON = Pattern.compile("application/json *(; *charset *= *\"?utf-8\"? *)?");

    private final Tokens tokens;
    private final Endpoints endpoints;

    RequestHandler(Tokens tokens, Endpoints endpoints) {
        this.tokens = tokens;
        this.endpoints = endpoints;
    }

    /** @throws IOException only if the connection is broken */
    ApiResponse handle(HttpExchange exchange) throws IOException {
        try {
            if (exchange.getRequestURI().getPath().equals("/ready")) {
                return endpoints.ready();
            }
            var caller = bearer(exchange).flatMap(tokens::owner);
            return caller.isEmpty() ? unauthorized() : handle(exchange, caller.get());
        } catch (NotAcknowledgedException refused) {
            LOG.atWarn()
                    .addKeyValue("remote", remote(exchange))
                    .addKeyValue("error", refused.getMessage())
                    .log("request not stored");
            return ApiResponse.error(503, String.valueOf(refused.getMessage()), "try again");
        } catch (ReadFailedException failed) {
            LOG.atWarn().addKeyValue("error", failed.getMessage()).log("failed to read the topics");
            return ApiResponse.error(503, "the alerts and silences are unknown, because Kafka cannot be read now",
                    "try again in a few seconds; check Kafka, the schema registry,"
                            + " and that 'evenkeel run' has started once");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ApiResponse.error(503, "evenkeel serve is shutting down, and may not have stored the request",
                    "check, and try again");
        } catch (RuntimeException bug) {
            LOG.atError()
                    .setCause(bug)
                    .addKeyValue("method", exchange.getRequestMethod())
                    .addKeyValue("path", exchange.getRequestURI().getPath())
                    .log("request failed");
            return ApiResponse.error(500, "internal error", "see the log of 'evenkeel serve'");
        }
    }

    private static ApiResponse unauthorized() {
        return ApiResponse.error(401, "a valid token is required", "send the header Authorization: Bearer TOKEN")
                .with("WWW-Authenticate", "Bearer");
    }

    private ApiResponse handle(HttpExchange exchange, Token caller) throws IOException, InterruptedException {
        String method = exchange.getRequestMethod();
        var methods = endpoints.of(String.valueOf(exchange.getRequestURI().getPath()));
        if (methods.isEmpty()) {
            return ApiResponse.error(404, "no such path", "paths: " + String.join(", ", endpoints.paths()));
        }
        var endpoint = methods.get(method);
        if (endpoint == null) {
            String allowed = String.join(", ", methods.keySet());
            return ApiResponse.error(405, "method not allowed", "allowed: " + allowed).with("Allow", allowed);
        }
        if (!caller.access().includes(endpoint.access())) {
            return ApiResponse.error(403, "this token has only access: " + caller.access().label(),
                    "use a token with access: " + endpoint.access().label());
        }
        return handle(exchange, caller, endpoint);
    }

    private static ApiResponse handle(HttpExchange exchange, Token caller, Endpoint endpoint)
            throws IOException, InterruptedException {
        String text = "";
        if (endpoint.takesBody()) {
            String type = String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"));
            if (!JSON.matcher(type.toLowerCase(Locale.ROOT)).matches()) {
                return ApiResponse.error(415, "the body must be JSON in UTF-8",
                        "send the header Content-Type: application/json");
            }
            byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
            if (body.length > MAX_BODY_BYTES) {
                return ApiResponse.error(413, "the body is too large", "at most " + MAX_BODY_BYTES + " bytes");
            }
            try {
                text = UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
            } catch (CharacterCodingException malformed) {
                return ApiResponse.error(400, "the body is not valid UTF-8");
            }
        }
        String query = exchange.getRequestURI().getRawQuery();
        return endpoint.handler().handle(new ApiRequest(caller, query == null ? "" : query, text, remote(exchange)));
    }

    /** Empty if there is not exactly one well-formed token. */
    private static Optional<String> bearer(HttpExchange exchange) {
        var headers = exchange.getRequestHeaders().getOrDefault("Authorization", List.of());
        if (headers.size() != 1) {
            return Optional.empty();
        }
        var bearer = BEARER.matcher(headers.getFirst());
        return bearer.matches() ? Optional.of(bearer.group(1)) : Optional.empty();
    }

    private static String remote(HttpExchange exchange) {
        return exchange.getRemoteAddress().getAddress().getHostAddress();
    }
}
