package io.evenkeel.client;

import co.elastic.clients.json.JsonpMapper;
import co.elastic.clients.transport.ElasticsearchTransportBase;
import co.elastic.clients.transport.Transport;
import co.elastic.clients.transport.TransportOptions;
import org.jspecify.annotations.Nullable;

/** The official client's encoding and decoding, on top of {@link FailoverHttpClient}. */
final class FailoverTransport extends ElasticsearchTransportBase {
    private final FailoverHttpClient http;

    FailoverTransport(FailoverHttpClient http, @Nullable TransportOptions options, JsonpMapper mapper) {
        super(http, options, mapper, new SourceRecorder());
        this.http = http;
    }

    static FailoverTransport pinned(Transport transport) {
        if (!(transport instanceof FailoverTransport own)) {
            throw new IllegalArgumentException("only a client that FailoverClient has built can be pinned");
        }
        return new FailoverTransport(own.http.pinned(), own.options(), own.jsonpMapper());
    }

    @Override
    public Transport withOptions(@Nullable TransportOptions options) {
        return new FailoverTransport(http, options, jsonpMapper());
    }
}
