package io.evenkeel.client;

import co.elastic.clients.transport.Endpoint;
import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient.Request;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.transport.instrumentation.Instrumentation;
import co.elastic.clients.transport.instrumentation.NoopInstrumentation;
import co.elastic.clients.transport.instrumentation.OpenTelemetryForElasticsearch;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Links a typed response, which has no headers, to the age of its stale answer. Only this hook sees both. The official
 * client's tracing continues to work.
 */
final class AgeRecorder implements Instrumentation {
    private final Instrumentation tracing =
            Objects.requireNonNullElse(OpenTelemetryForElasticsearch.getDefault(), NoopInstrumentation.INSTANCE);
    private final StaleAnswers answers;

    AgeRecorder(StaleAnswers answers) {
        this.answers = answers;
    }

    @Override
    public <T> Context newContext(T request, Endpoint<T, ?, ?> endpoint) {
        return new CallContext(tracing.newContext(request, endpoint));
    }

    private final class CallContext implements Context {
        private final Context span;
        private @Nullable Duration age;

        CallContext(Context span) {
            this.span = span;
        }

        @Override
        public void afterReceivingHttpResponse(Response response) {
            age = response instanceof StaleResponse stale ? stale.age() : null;
            span.afterReceivingHttpResponse(response);
        }

        @Override
        public <T> void afterDecodingApiResponse(T response) {
            if (age != null) {
                answers.recordAge(response, age);
            }
            span.afterDecodingApiResponse(response);
        }

        @Override
        public ThreadScope makeCurrent() {
            return span.makeCurrent();
        }

        @Override
        public void beforeSendingHttpRequest(Request request, TransportOptions options) {
            span.beforeSendingHttpRequest(request, options);
        }

        @Override
        public void recordException(Throwable error) {
            span.recordException(error);
        }

        @Override
        public void close() {
            span.close();
        }
    }
}
