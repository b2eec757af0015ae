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
 * What can stop a call right before it is made. Reads all orders that Kafka has, so that an order counts as soon as its
 * command has returned.
 *
 * @param readOrders completes when everything that Kafka had before is in the signals
 */
record StopCheck(HoldFile holdFile, Supplier<CompletableFuture<Void>> readOrders, StopSignals signals) {

    private static final long READ_WITHIN_SECONDS = 2;

    /**
     * @param newestVersion newest version known for the request's service; 0 when there is none
     * @return the gate that blocks the call, and its numbers; empty when all pass
     */
    Optional<String> refusal(ActionRequest request, long newestVersion) {
        var held = request.command().cleansUp() ? Optional.<String>empty() : holdFile.refusal();
        return held.or(this::unreadOrders).or(() -> signals.refusal(request, newestVersion));
    }

    private Optional<String> unreadOrders() {
        try {
            readOrders.get().get(READ_WITHIN_SECONDS, TimeUnit.SECONDS);
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.of("orders: the process stops");
        } catch (ExecutionException | TimeoutException _) {
            return Optional.of("orders: the newest ones could not be read within " + READ_WITHIN_SECONDS + " s");
        }
    }
}
