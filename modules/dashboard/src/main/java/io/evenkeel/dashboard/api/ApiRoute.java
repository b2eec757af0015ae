package io.evenkeel.dashboard.api;

import io.evenkeel.admin.CommandRejectedException;
import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.dashboard.api.Endpoints.Endpoint;
import io.evenkeel.dashboard.api.RequestInput.InvalidParameters;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import io.evenkeel.dashboard.api.RequestInput.ValidParameters;

/**
 * An endpoint with its parameters. A POST takes its parameters from the body, and other methods from the query string.
 *
 * @param path the path relative to {@code /api/v1/}
 */
record ApiRoute(String method, String path, Permission access, Keys keys, Action action) {

    @FunctionalInterface
    interface Action {
        ApiResponse run(ApiRequest call, ValidParameters given) throws InterruptedException;
    }

    static ApiRoute get(String path, Keys keys, Action action) {
        return new ApiRoute("GET", path, Permission.READ, keys, action);
    }

    Endpoint endpoint() {
        return new Endpoint(access, takesBody(), this::handle);
    }

    private boolean takesBody() {
        return method.equals("POST");
    }

    private ApiResponse handle(ApiRequest call) throws InterruptedException {
        var input = takesBody() ? RequestInput.ofJson(call.body(), keys) : RequestInput.ofQuery(call.query(), keys);
        try {
            return switch (input) {
                case InvalidParameters wrong -> ApiResponse.error(400, wrong.error(), wrong.hint());
                case ValidParameters given -> action.run(call, given);
            };
        } catch (CommandRejectedException refused) {
            return ApiResponse.error(400, String.valueOf(refused.getMessage()));
        } catch (ReadFailedException failed) {
            return ApiResponse.error(503, "Kafka cannot be read now: " + failed.getMessage(), "try again");
        }
    }
}
