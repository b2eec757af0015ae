package io.evenkeel.client;

import static java.util.Objects.requireNonNull;

import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient;
import co.elastic.clients.transport.rest5_client.Rest5ClientOptions;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs each call: attempts on the active cluster until the deadline, then a stale answer if there is one. */
final class FailoverHttpClient implements TransportHttpClient {
    private final ActiveCluster cluster;
    private final Duration deadline;
    private final ClientMeters meters;
    private final @Nullable StaleAnswers staleAnswers;
    private final RetryBudget budget = new RetryBudget();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, new DaemonThreads("timer"));
    /** Stands for this client's service, login and certificate in a cache that several clients share. */
    private final String identity = UUID.randomUUID().toString();

    FailoverHttpClient(ActiveCluster cluster, Duration deadline, ClientMeters meters,
            @Nullable StaleAnswers staleAnswers) {
        this.cluster = cluster;
        this.deadline = deadline;
        this.meters = meters;
        this.staleAnswers = staleAnswers;
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public TransportOptions createOptions(@Nullable TransportOptions options) {
        return Rest5ClientOptions.of(options);
    }

    @Override
    public Response performRequest(String endpoint, @Nullable Node node, Request request, TransportOptions options)
            throws IOException {
        var result = performRequestAsync(endpoint, node, request, options);
        try {
            return result.get();
        } catch (InterruptedException e) {
            result.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(endpoint + " was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    @Override
    public CompletableFuture<Response> performRequestAsync(String endpoint, @Nullable Node node, Request request,
            TransportOptions options) {
        budget.onCall();
        var call = new Call(endpoint, request, options);
        call.runStep(() -> call.send(1));
        return call.result;
    }

    @Override
    public void close() {
        // Pending retries still run, and end their calls.
        timer.shutdown();
        cluster.close();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // runStep passes every failure on to the result.
    private final class Call {
        private final CompletableFuture<Response> result = new CompletableFuture<>();
        private final long startNanos = System.nanoTime();
        private final String endpoint;
        private final Request request;
        private final TransportOptions options;
        private final RequestKind kind;

        Call(String endpoint, Request request, TransportOptions options) {
            this.endpoint = endpoint;
            this.request = request;
            this.options = options;
            this.kind = RequestKind.of(request);
        }

        void runStep(Runnable step) {
            try {
                if (!result.isDone()) {
                    step.run();
                }
            } catch (RejectedExecutionException e) {
                result.completeExceptionally(new IOException("the client was closed", e));
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        }

        void send(int number) {
            var pool = cluster.pool();
            var attempt = pool.send(endpoint, request, options, kind);
            var timeout =
                    timer.schedule(() -> attempt.complete(timedOut()), timeLeft().toNanos(), TimeUnit.NANOSECONDS);
            result.whenComplete((response, error) -> {
                if (error != null) {
                    attempt.complete(Attempt.failed(error));
                }
            });
            attempt.thenAccept(ended -> {
                timeout.cancel(false);
                runStep(() -> pauseAfter(ended, number, pool).ifPresentOrElse(pause -> retry(number + 1, pause),
                        () -> finish(ended)));
            });
        }

        private Optional<Duration> pauseAfter(Attempt ended, int number, ConnectionPool pool) {
            if (!kind.canRepeatAfter(ended) || timeLeft().toMillis() <= 0) {
                return Optional.empty();
            }
            // The new cluster has not seen this call, so it needs no protection from it.
            return pool.isRetired()
                    ? Optional.of(Duration.ZERO)
                    : budget.acquire(number, ended.retryAfter(), timeLeft(), Instant.now());
        }

        private void retry(int number, Duration pause) {
            meters.countRetry();
            timer.schedule(() -> runStep(() -> send(number)), pause.toNanos(), TimeUnit.NANOSECONDS);
        }

        private void finish(Attempt last) {
            var outcome = last;
            if (staleAnswers != null && kind == RequestKind.SEARCH) {
                outcome = staleAnswers.storeOrServe(StaleAnswers.key(identity, request, options), last);
            }
            meters.recordCall(outcome, Duration.ofNanos(System.nanoTime() - startNanos));
            if (outcome.response() != null) {
                result.complete(outcome.response());
            } else {
                result.completeExceptionally(requireNonNull(outcome.error()));
            }
        }

        private Duration timeLeft() {
            return deadline.minusNanos(System.nanoTime() - startNanos);
        }

        private Attempt timedOut() {
            return Attempt.failed(new SocketTimeoutException(endpoint + " got no answer within " + deadline.toMillis()
                    + " ms" + (kind.isRead() ? "" : ". It may have been applied")));
        }
    }
}
