package io.evenkeel.dashboard.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.dashboard.api.Endpoints.Endpoint;
import io.evenkeel.events.kafka.NotAcknowledgedException;
import io.evenkeel.http.Request;
import java.nio.charset.CharacterCodingException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the credentials, path, method, permission and body of a request, in this order, and passes the request to its
 * endpoint. Only {@code /ready}, the {@link PageFiles} and the {@link DocPages} need no authentication. Exceptions are
 * turned into error responses.
 */
final class RequestHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final Pattern JSON = Pattern.compile("application/json *(; *charset *= *\"?utf-8\"? *)?");

    private final RequestAuthenticator authenticator;
    private final AuthenticationFailures refusals;
    private final Endpoints endpoints;
    private final DocPages docs = new DocPages();

    RequestHandler(RequestAuthenticator authenticator, AuthenticationFailures refusals, Endpoints endpoints) {
        this.authenticator = authenticator;
        this.refusals = refusals;
        this.endpoints = endpoints;
    }

    ApiResponse handle(Request request) {
        try {
            var open = handlePublic(request);
            return open.isPresent() ? open.get() : handleProtected(request);
        } catch (AuthenticationFailedException refused) {
            var response = refused.isIdentified()
                    ? ApiResponse.error(403, String.valueOf(refused.getMessage()),
                            "ask for access under api.proxy.groups, or use a token")
                    : unauthorized();
            return response.after(refusals.add(request.remote(), refused));
        } catch (NotAcknowledgedException refused) {
            LOG.atWarn()
                    .addKeyValue("remote", request.remote())
                    .addKeyValue("error", refused.getMessage())
                    .log("request not stored");
            return ApiResponse.error(503, String.valueOf(refused.getMessage()), "try again");
        } catch (ReadFailedException failed) {
            LOG.atWarn().addKeyValue("error", failed.getMessage()).log("failed to read the topics");
            return ApiResponse.error(503, "the alerts and silences are unknown, because Kafka cannot be read now",
                    "try again in a few seconds. If it still fails, run 'evenkeel doctor'");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return ApiResponse.error(503, "the API is shutting down, and may not have stored the request",
                    "check, and try again");
        } catch (RuntimeException bug) {
            LOG.atError()
                    .setCause(bug)
                    .addKeyValue("method", request.method())
                    .addKeyValue("path", request.path())
                    .log("request failed");
            return ApiResponse.error(500, "internal error", "see the log of the process that serves this API");
        }
    }

    private Optional<ApiResponse> handlePublic(Request request) throws AuthenticationFailedException {
        String path = request.path();
        if (path.equals("/ready")) {
            return Optional.of(endpoints.ready(request));
        }
        if (!request.method().equals("GET")) {
            return Optional.empty();
        }
        return switch (path) {
            case "/openapi.json" -> Optional.of(PageFiles.openApi());
            // The redirect is relative, because a proxy may have stripped a path prefix.
            case "/",
                    "/ui" ->
                request.header("Accept").contains("text/html")
                        ? Optional.of(ApiResponse.of(302, Map.of()).with("Location", "ui/"))
                        : Optional.empty();
            default -> pageFile(request);
        };
    }

    private Optional<ApiResponse> pageFile(Request request) throws AuthenticationFailedException {
        var file = PageFiles.find(request.path()).or(() -> docs.find(request.path()));
        var refusal = file.flatMap(_ -> BrowserRules.checkHost(request));
        return refusal.isEmpty() || authenticator.caller(request)
                .filter(caller -> caller.authMethod() == Caller.AuthMethod.PROXY)
                .isPresent() ? file : refusal;
    }

    private ApiResponse handleProtected(Request request) throws AuthenticationFailedException, InterruptedException {
        var caller = authenticator.caller(request);
        if (caller.isEmpty()) {
            return unauthorized();
        }
        var refusal = BrowserRules.check(request, caller.get().authMethod());
        if (refusal.isPresent()) {
            // Another site can trigger this without credentials of its own, so the logging is rate-limited.
            return refusal.get()
                    .after(refusals.add(request.remote(),
                            new AuthenticationFailedException("another site or host name has used the session of "
                                    + caller.get().author() + " for " + request.method() + " " + request.path())));
        }
        return "/api/v1/session".equals(request.path())
                ? handleSession(request, caller.get())
                : handle(request, caller.get());
    }

    /**
     * Handles signing in, signing out and showing the current caller. Only a bearer token can open a session. Otherwise
     * a stolen cookie could be renewed forever.
     */
    private ApiResponse handleSession(Request request, Caller caller) {
        var who = ApiResponse.of(200, Map.of("name", caller.name(), "access", caller.access().label(), "authMethod",
                caller.authMethod().label()));
        return switch (request.method()) {
            case "GET" -> who;
            case "POST" -> RequestAuthenticator.bearer(request)
                    .filter(_ -> caller.authMethod() == Caller.AuthMethod.TOKEN)
                    .map(token -> {
                        log("signed in", request, caller);
                        return who.with("Set-Cookie", authenticator.sessions()
                                .open(SessionCookie.of(request), caller.name(), token, BrowserRules.usesTls(request)));
                    })
                    .orElseGet(RequestHandler::unauthorized);
            case "DELETE" -> {
                log("signed out", request, caller);
                yield who.with("Set-Cookie", authenticator.sessions().end(SessionCookie.of(request)));
            }
            default -> methodNotAllowed("DELETE, GET, POST");
        };
    }

    private static void log(String message, Request request, Caller caller) {
        LOG.atInfo()
                .addKeyValue("by", caller.author())
                .addKeyValue("access", caller.access().label())
                .addKeyValue("remote", request.remote())
                .addKeyValue("request", request.method() + " " + request.path())
                .log(message);
    }

    private static ApiResponse methodNotAllowed(String allowed) {
        return ApiResponse.error(405, "method not allowed", "allowed: " + allowed).with("Allow", allowed);
    }

    private static ApiResponse unauthorized() {
        return ApiResponse.error(401, "a valid token is required", "send the header Authorization: Bearer TOKEN")
                .with("WWW-Authenticate", "Bearer");
    }

    private ApiResponse handle(Request request, Caller caller) throws InterruptedException {
        String method = request.method();
        var methods = endpoints.of(request.path());
        if (methods.isEmpty()) {
            return ApiResponse.error(404, "no such path", "paths: " + String.join(", ", endpoints.paths()));
        }
        var endpoint = methods.get(method);
        if (endpoint == null) {
            return methodNotAllowed(String.join(", ", methods.keySet()));
        }
        if (!caller.access().includes(endpoint.access())) {
            log("request refused, access is too low", request, caller);
            return ApiResponse.error(403, "this token has only access: " + caller.access().label(),
                    "use a token with access: " + endpoint.access().label());
        }
        return handle(request, caller, endpoint);
    }

    private ApiResponse handle(Request request, Caller caller, Endpoint endpoint) throws InterruptedException {
        String text = "";
        if (endpoint.takesBody()) {
            String type = request.header("Content-Type");
            if (!JSON.matcher(type.toLowerCase(Locale.ROOT)).matches()) {
                return ApiResponse.error(415, "the body must be JSON in UTF-8",
                        "send the header Content-Type: application/json");
            }
            try {
                text = UTF_8.newDecoder().decode(request.body()).toString();
            } catch (CharacterCodingException malformed) {
                return ApiResponse.error(400, "the body is not valid UTF-8");
            }
        }
        return endpoint.handler().handle(new ApiRequest(caller, request.query(), text, request.remote()));
    }
}
