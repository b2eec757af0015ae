package io.evenkeel.dashboard.api;

import io.evenkeel.admin.Attribution;
import io.evenkeel.admin.CommandRejectedException;
import io.evenkeel.admin.OperationDraft;
import io.evenkeel.admin.OperatorActions;
import io.evenkeel.admin.Preview;
import io.evenkeel.admin.status.OverrideRow;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.operator.DurationLimits;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.dashboard.api.RequestInput.Keys;
import io.evenkeel.dashboard.api.RequestInput.ValidParameters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoints for holds and for the operator commands that start actions. An approval, a switch or an unblock must
 * include the version of its preview, so it is rejected if the situation has changed since the operator saw it.
 */
record OperatorEndpoints(OperatorActions operatorActions) {

    private static final Logger LOG = LoggerFactory.getLogger(OperatorEndpoints.class);

    List<ApiRoute> routes() {
        return List.of(act("POST", "holds", Keys.of("subject", "reason", "for"), this::hold),
                act("DELETE", "holds", Keys.of("subject").withOptional("id", "reason"), this::release),
                ApiRoute.get("approvals/preview", Keys.of("incident", "subject"),
                        (_, given) -> ApiResponse.of(200, operatorActions.previewApproval(decision(given)))),
                act("POST", "approvals", Keys.of("incident", "subject", "version", "reason").withOptional("for"),
                        this::approve),
                ApiRoute.get("switches/preview", Keys.of("service", "to").withOptional("force"),
                        (call, given) -> ApiResponse.of(200, Preview.ofSwitch(draft(call, given)))),
                act("POST", "switches", Keys.of("service", "to", "version", "reason").withOptional("force", "within"),
                        (call, given) -> start(draft(call, given), given)),
                ApiRoute.get("unblocks/preview", Keys.of("service").withOptional("force"),
                        (call, given) -> ApiResponse.of(200, Preview.ofSwitch(draftUnblock(call, given)))),
                act("POST", "unblocks", Keys.of("service", "version", "reason").withOptional("force"),
                        (call, given) -> start(draftUnblock(call, given), given)),
                act("POST", "resumptions", Keys.of("subject", "reason"), this::resume));
    }

    private static ApiRoute act(String method, String path, Keys keys, ApiRoute.Action action) {
        return new ApiRoute(method, path, Permission.ACT, keys, (call, given) -> {
            var response = action.run(call, given);
            LOG.atInfo()
                    .addKeyValue("by", call.caller().name())
                    .addKeyValue("remote", call.remote())
                    .addKeyValue("request", method + " " + path)
                    .addKeyValue("parameters", given.texts())
                    .addKeyValue("status", response.status())
                    .log("command handled");
            return response;
        });
    }

    private ApiResponse hold(ApiRequest call, ValidParameters given) throws InterruptedException {
        String time = given.text("for");
        var lasting = time.equals(DurationLimits.FOREVER) ? null : duration("for", time);
        return ApiResponse.of(201, OverrideRow.of(
                operatorActions.hold(Subject.parse(given.text("subject")), lasting, false, attribution(call, given))));
    }

    private ApiResponse release(ApiRequest call, ValidParameters given) throws InterruptedException {
        var subject = Subject.parse(given.text("subject"));
        String id = given.optional("id").filter(text -> !text.isEmpty()).orElse(null);
        var released = operatorActions.release(OperatorOverride.Kind.HOLD, subject, call.caller().author(),
                given.text("reason", ""), id);
        return ApiResponse.of(200, released.ended().stream().map(OverrideRow::of).toList());
    }

    private ApiResponse resume(ApiRequest call, ValidParameters given) throws InterruptedException {
        var holds = operatorActions.resume(Subject.parse(given.text("subject")), attribution(call, given));
        return ApiResponse.of(202, holds.stream().map(OverrideRow::of).toList());
    }

    private ActionVerdict decision(ValidParameters given) {
        return operatorActions.newestVerdict(given.text("incident"), given.text("subject"));
    }

    private ApiResponse approve(ApiRequest call, ValidParameters given) throws InterruptedException {
        var decision = decision(given);
        var conflict = findConflict(operatorActions.previewApproval(decision), given);
        if (conflict.isPresent()) {
            return conflict.get();
        }
        operatorActions.approveAsSeen(decision, duration("for", given.text("for", "30m")), attribution(call, given));
        return ApiResponse.of(202, Map.of("incident", decision.incident()));
    }

    private OperationDraft draft(ApiRequest call, ValidParameters given) {
        return operatorActions.draftSwitch(given.text("service"), given.text("to"), forced(given),
                duration("within", given.text("within", "2m")), attribution(call, given));
    }

    private OperationDraft draftUnblock(ApiRequest call, ValidParameters given) {
        return operatorActions.draftUnblock(given.text("service"), forced(given), attribution(call, given));
    }

    private static List<String> forced(ValidParameters given) {
        return given.optional("force")
                .stream()
                .flatMap(gates -> Stream.of(gates.split(",", -1)))
                .filter(gate -> !gate.isEmpty())
                .sorted()
                .toList();
    }

    private ApiResponse start(OperationDraft draft, ValidParameters given) throws InterruptedException {
        var conflict = findConflict(Preview.ofSwitch(draft), given);
        if (conflict.isPresent()) {
            return conflict.get();
        }
        operatorActions.start(draft);
        return ApiResponse.of(202, Map.of("incident", draft.incident()));
    }

    private static Optional<ApiResponse> findConflict(Preview now, ValidParameters given) {
        if (!now.version().equals(given.text("version"))) {
            return Optional.of(ApiResponse.error(409, "the situation has changed, so nothing was done",
                    "check the new preview, and confirm again"));
        }
        return now.allowed()
                ? Optional.empty()
                : Optional.of(ApiResponse.error(409, "this is not possible now", "see the preview for the reason"));
    }

    private static Duration duration(String key, String text) {
        try {
            return DurationLimits.of(text);
        } catch (IllegalArgumentException refused) {
            throw new CommandRejectedException(key + ": " + refused.getMessage());
        }
    }

    private static Attribution attribution(ApiRequest call, ValidParameters given) {
        return new Attribution(call.caller().author(), given.text("reason", "preview"));
    }
}
