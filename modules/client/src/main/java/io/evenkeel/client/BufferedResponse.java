package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.transport.http.TransportHttpClient.Node;
import co.elastic.clients.transport.http.TransportHttpClient.Response;
import co.elastic.clients.util.BinaryData;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/** An HTTP response with any status, whose body has been read completely. */
@SuppressWarnings("ArrayRecordComponent") // The content is neither changed nor compared.
record BufferedResponse(Node node, HttpResponse head, byte[] content, Source source) implements Outcome, Response {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Pattern COUNT_OF_ONE = Pattern.compile("\"count\"\\s*:\\s*1\\b");
    private static final int EXCERPT_BYTES = 2000;
    /** A primary term that no shard reaches: the largest integer that JavaScript represents exactly. */
    private static final String FOREIGN_TERM = "9007199254740991";

    BufferedResponse from(Source other) {
        return new BufferedResponse(node, head, content, other);
    }

    /**
     * Interprets the response to {@link PreparedRequest#aliasCheck}. Evenkeel stores two documents per service, and the
     * alias hides one of them once it has expired. An alias without an expiry finds both, or none.
     */
    FallbackAliasState.Alias asAliasCheck() {
        if (!isComplete()) {
            return FallbackAliasState.Alias.MISSING;
        }
        return COUNT_OF_ONE.matcher(excerpt()).find()
                ? FallbackAliasState.Alias.EXPIRED
                : FallbackAliasState.Alias.VALID;
    }

    /** Returns whether this is a complete search response. */
    boolean isComplete() {
        return ResponseVerdict.of(statusCode(), content, false) == ResponseVerdict.COMPLETE;
    }

    /**
     * Replaces the primary term of each document with a value that no shard reaches. A conditional write that uses the
     * document's {@code _seq_no} then gets a version conflict, instead of matching a different version of that document
     * in the active cluster.
     */
    BufferedResponse withForeignTerms() {
        if (!new String(content, ISO_8859_1).contains("\"_primary_term\"")) {
            return this;
        }
        var changed = new ByteArrayOutputStream(content.length);
        int copied = 0;
        try (var json = JSON.createParser(content)) {
            for (String name = null; json.nextToken() != null; name = json.currentName()) {
                if (json.hasToken(JsonToken.VALUE_NUMBER_INT) && "_primary_term".equals(name)) {
                    int start = (int) json.currentTokenLocation().getByteOffset();
                    changed.write(content, copied, start - copied);
                    changed.writeBytes(FOREIGN_TERM.getBytes(UTF_8));
                    copied = start + json.getTextLength();
                } else if ("_source".equals(name)) {
                    json.skipChildren();
                }
            }
        } catch (IOException notJson) {
            return this;
        }
        changed.write(content, copied, content.length - copied);
        return new BufferedResponse(node, head, changed.toByteArray(), source);
    }

    /** Prepends a sentence to each {@code reason} in an error response. */
    BufferedResponse withReason(String sentence) {
        String text = new String(content, UTF_8).replace("\"reason\":\"", "\"reason\":\"" + sentence + " ");
        return new BufferedResponse(node, head, text.getBytes(UTF_8), source);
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
