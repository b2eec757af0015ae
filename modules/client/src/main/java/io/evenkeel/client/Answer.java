package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.transport.http.TransportHttpClient.Node;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.util.BinaryData;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/** A response with any status, read to its end. */
@SuppressWarnings("ArrayRecordComponent") // The content is neither changed nor compared.
record Answer(Node node, HttpResponse head, byte[] content, Source source) implements Outcome, Response {
    private static final JsonFactory JSON = new JsonFactory();
    private static final int EXCERPT_BYTES = 2000;

    Answer from(Source other) {
        return new Answer(node, head, content, other);
    }

    /** Whether this is a 2xx of Elasticsearch to a search, with no timeout, no failed shard and no failed item. */
    boolean isComplete() {
        if (statusCode() / 100 != 2) {
            return false;
        }
        try (var json = JSON.createParser(content)) {
            return json.nextToken() == JsonToken.START_OBJECT && !hasFailure(json);
        } catch (IOException notJson) {
            return false;
        }
    }

    /** Reads an object or an array. It skips hits and aggregations, in which any name may occur. */
    private static boolean hasFailure(JsonParser json) throws IOException {
        for (var token = json.nextToken(); token != null && !token.isStructEnd(); token = json.nextToken()) {
            if (token == JsonToken.FIELD_NAME ? isFailedField(json) : token.isStructStart() && hasFailure(json)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isFailedField(JsonParser json) throws IOException {
        String name = json.currentName();
        var value = json.nextToken();
        boolean isFailed = switch (name) {
            case "error" -> true;
            case "timed_out" -> value == JsonToken.VALUE_TRUE;
            case "failed" -> json.getValueAsInt() > 0;
            case "_shards", "responses" -> value.isStructStart() && hasFailure(json);
            default -> false;
        };
        json.skipChildren();
        return isFailed;
    }

    String excerpt() {
        return new String(content, 0, Math.min(content.length, EXCERPT_BYTES), UTF_8);
    }

    @Override
    public int statusCode() {
        return head.getCode();
    }

    @Override
    public @Nullable String header(String name) {
        var header = head.getFirstHeader(name);
        return header == null ? null : header.getValue();
    }

    @Override
    public List<String> headers(String name) {
        return Stream.of(head.getHeaders(name)).map(Header::getValue).toList();
    }

    @Override
    public @Nullable BinaryData body() {
        String type = Objects.requireNonNullElse(header("Content-Type"), "application/octet-stream");
        return content.length == 0 ? null : BinaryData.of(content, type);
    }

    @Override
    public HttpResponse originalResponse() {
        return head;
    }

    @Override
    public void close() {}
}
