package io.evenkeel.actions;

import io.evenkeel.core.action.ActionRequest;
import io.evenkeel.core.decision.gate.StopSignals;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The last check before an action calls AWS or Elasticsearch: first the hold file, and then the {@link StopSignals}. It
 * reads all overrides that Kafka has before it checks the signals, so an override takes effect as soon as the CLI
 * command that sets it has returned.
 *
 * @param readOverrides returns a future that completes when all overrides that Kafka already had are in the signals
 */
record StopCheck(HoldFile holdFile, Supplier<CompletableFuture<Void>> readOverrides, StopSignals signals) {

    private static final long READ_WITHIN_SECONDS = 2;

    /**
     * Checks whether the action request may make its call to AWS or Elasticsearch now.
     *
     * @param newestVersion the newest known version of the routing state of the request's service; 0 if there is none
     * @return the gate that blocks the call, with its detail; empty if all gates pass
     */
    Optional<String> refusal(ActionRequest request, long newestVersion) {
        var held = request.command().cleansUp() ? Optional.<String>empty() : holdFile.refusal();
        return held.or(this::unreadOverrides).or(() -> signals.refusal(request, newestVersion));
    }

    private Optional<String> unreadOverrides() {
        try {
            readOverrides.get().get(READ_WITHIN_SECONDS, TimeUnit.SECONDS);
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of("overrides: the process is shutting down");
        } catch (ExecutionException | TimeoutException _) {
            return Optional
                    .of("overrides: the newest overrides could not be read within " + READ_WITHIN_SECONDS + " s");
        }
    }
}
