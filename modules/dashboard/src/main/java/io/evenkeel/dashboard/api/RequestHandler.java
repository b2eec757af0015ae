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
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks token, path, method, permission and body of a request, in this order, and passes it to its endpoint. Only
 * {@code /ready} and the {@link PageFiles} need neither a token nor a session.
 */
final class RequestHandler {

    static final int MAX_BODY_BYTES = 64 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final Pattern BEARER = Pattern.compile("(?i:Bearer) +([!-~]+) *");
    private static final Pattern JSON = Pattern.compile("application/json *(; *charset *= *\"?utf-8\"? *)?");

    private final Tokens tokens;
    private final Sessions sessions;
    private final Endpoints endpoints;

    RequestHandler(Tokens tokens, Sessions sessions, Endpoints endpoints) {
        this.tokens = tokens;
        this.sessions = sessions;
        this.endpoints = endpoints;
    }

    /** @throws IOException only if the connection is broken */
    ApiResponse handle(HttpExchange exchange) throws IOException {
        try {
            var open = handlePublic(exchange);
            return open.isPresent() ? open.get() : handleProtected(exchange);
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

    private Optional<ApiResponse> handlePublic(HttpExchange exchange) {
        String path = String.valueOf(exchange.getRequestURI().getPath());
        if (path.equals("/ready")) {
            return Optional.of(endpoints.ready());
        }
        if (!exchange.getRequestMethod().equals("GET")) {
            return Optional.empty();
        }
        return switch (path) {
            case "/openapi.json" -> Optional.of(PageFiles.openApi());
            case "/",
                    "/ui" ->
                BrowserRules.header(exchange, "Accept").contains("text/html")
                        ? Optional.of(ApiResponse.of(302, Map.of()).with("Location", "/ui/"))
                        : Optional.empty();
            default -> PageFiles.find(path).map(file -> BrowserRules.checkHost(exchange).orElse(file));
        };
    }

    private ApiResponse handleProtected(HttpExchange exchange) throws IOException, InterruptedException {
        var caller = authenticate(exchange);
        if (caller.isEmpty()) {
            return unauthorized();
        }
        var refusal = bearer(exchange).isPresent() ? Optional.<ApiResponse>empty() : BrowserRules.checkOrigin(exchange);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        return "/api/v1/session".equals(exchange.getRequestURI().getPath())
                ? handleSession(exchange, caller.get())
                : handle(exchange, caller.get());
    }

    private Optional<Token> authenticate(HttpExchange exchange) {
        return bearer(exchange).map(tokens::owner)
                .orElseGet(() -> sessions.owner(BrowserRules.header(exchange, "Cookie")));
    }

    /** Only a token opens a session. Otherwise a stolen cookie could renew itself for ever. */
    private ApiResponse handleSession(HttpExchange exchange, Token caller) {
        var who = ApiResponse.of(200, Map.of("name", caller.name(), "access", caller.access().label()));
        return switch (exchange.getRequestMethod()) {
            case "GET" -> who;
            case "POST" -> bearer(exchange)
                    .map(token -> who.with("Set-Cookie", sessions.open(token, BrowserRules.usesTls(exchange))))
                    .orElseGet(RequestHandler::unauthorized);
            case "DELETE" -> who.with("Set-Cookie", Sessions.end());
            default -> methodNotAllowed("DELETE, GET, POST");
        };
    }

    private static ApiResponse methodNotAllowed(String allowed) {
        return ApiResponse.error(405, "method not allowed", "allowed: " + allowed).with("Allow", allowed);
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
            return methodNotAllowed(String.join(", ", methods.keySet()));
        }
        if (!caller.access().includes(endpoint.access())) {
            return ApiResponse.error(403, "this token has only access: " + caller.access().label(),
                    "use a token with access: " + endpoint.access().label());
        }
        return handle(exchange, caller, endpoint);
    }

    private ApiResponse handle(HttpExchange exchange, Token caller, Endpoint endpoint)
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
        return endpoint.handler()
                .handle(new ApiRequest(caller, query == null ? "" : query, text, remote(exchange),
                        () -> authenticate(exchange).isPresent()));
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
