package io.evenkeel.client;

import co.elastic.clients.transport.TransportException;
import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the official client to the {@link Dispatcher}, and turns outcomes into its responses and exceptions.
 *
 * @param pinnedAt how often the active cluster had changed when {@link FailoverClient#pinned} was called; empty if the
 *     client is not pinned
 */
record FailoverHttpClient(Dispatcher dispatcher, OptionalInt pinnedAt) implements TransportHttpClient {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverHttpClient.class);

    FailoverHttpClient pinned() {
        return new FailoverHttpClient(dispatcher,
                OptionalInt.of(pinnedAt.orElse(dispatcher.cluster.roles().switches())));
    }

    @Override
    public Response performRequest(String endpoint, @Nullable Node node, Request request, TransportOptions options)
            throws IOException {
        var prepared = PreparedRequest.of(request, options);
        var kind = RequestKind.of(prepared);
        var call = new Call(dispatcher, prepared, kind, pinnedAt);
        try {
            return responseOf(await(call), endpoint, kind, options);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        }
    }

    private Outcome await(Call call) throws ExecutionException {
        try {
            return dispatcher.run(call).get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            var reason = new InterruptedIOException("the thread was interrupted");
            call.abort(reason);
            return call.result().getNow(new Outcome.Failure(reason));
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The callbacks only pass a result on.
    public CompletableFuture<Response> performRequestAsync(String endpoint, @Nullable Node node, Request request,
            TransportOptions options) {
        var prepared = PreparedRequest.of(request, options);
        var kind = RequestKind.of(prepared);
        var call = new Call(dispatcher, prepared, kind, pinnedAt);
        var response = new CompletableFuture<Response>();
        response.whenComplete((value, error) -> {
            if (response.isCancelled()) {
                call.abort(new InterruptedIOException("the call was cancelled"));
            }
        });
        dispatcher.run(call).whenCompleteAsync((outcome, bug) -> {
            try {
                if (bug == null) {
                    response.complete(responseOf(outcome, endpoint, kind, options));
                } else {
                    response.completeExceptionally(bug);
                }
            } catch (IOException | RuntimeException e) {
                response.completeExceptionally(e);
            }
        }, dispatcher::runCallback);
        return response;
    }

    /** Like the official transport, this returns a 4xx and throws an IOException for a 5xx. */
    private static Response responseOf(Outcome outcome, String endpoint, RequestKind kind, TransportOptions options)
            throws IOException {
        if (outcome instanceof BufferedResponse answer && answer.statusCode() < 500) {
            reportWarnings(answer, endpoint, options);
            return answer;
        }
        var error = outcome instanceof BufferedResponse answer
                ? new TransportException(answer, answer.excerpt(), endpoint)
                : ((Outcome.Failure) outcome).error();
        boolean isResultKnown = outcome.isNotSent() || error instanceof WriteBlockedException;
        throw kind.isRead() || isResultKnown ? error : new MaybeAppliedException(error);
    }

    private static void reportWarnings(BufferedResponse answer, String endpoint, TransportOptions options)
            throws IOException {
        if (answer.header("Warning") == null) {
            return;
        }
        var warnings = answer.headers("Warning");
        LOG.atWarn().addKeyValue("endpoint", endpoint).addKeyValue("warnings", warnings).log("elasticsearch warns");
        var shouldFail = options.onWarnings();
        if (shouldFail != null && shouldFail.apply(warnings)) {
            throw new TransportException(answer, "the request was carried out, with warnings: " + warnings, endpoint);
        }
    }

    /** Closes the dispatcher. Does nothing for a pinned client, which shares the dispatcher of the original client. */
    @Override
    public void close() {
        if (pinnedAt.isEmpty()) {
            dispatcher.close();
        }
    }
}
