package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import co.elastic.clients.transport.TransportOptions;
import co.elastic.clients.transport.http.TransportHttpClient.Request;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A request merged with the options of its call. It can be sent to any cluster, and more than once. */
@SuppressWarnings("ArrayRecordComponent") // The body is neither changed nor compared.
record PreparedRequest(String method, String path, SortedMap<String, String> parameters,
        List<Map.Entry<String, String>> headers, byte @Nullable [] body) {

    /**
     * Finds a search {@code timeout} in a request body. It also matches escaped quotes, which occur in the source of a
     * search template.
     */
    private static final Pattern TIMEOUT = Pattern.compile("\"timeout\\\\?\"\\s*:\\s*\\\\?\"\\d");
    private static final Pattern INDEX_PATTERN = Pattern.compile("/[^/]*(\\*|%2[Aa])");
    private static final Pattern ALLOW_NO_INDICES =
            Pattern.compile("(\"(?:allow_no_indices|allowNoIndices)\"\\s*:\\s*\"?)(?:true|false)");

    static PreparedRequest of(Request request, TransportOptions options) {
        var parameters = new TreeMap<>(request.queryParams());
        parameters.putAll(options.queryParameters());
        var headers = new ArrayList<>(request.headers().entrySet());
        options.headers().forEach(own -> headers.removeIf(header -> header.getKey().equalsIgnoreCase(own.getKey())));
        headers.addAll(options.headers());
        var body = request.body();
        return new PreparedRequest(request.method(), request.path(), parameters, headers,
                body == null ? null : join(body));
    }

    /** Creates the cheapest possible search. It needs only the {@code read} privilege. */
    static PreparedRequest count(String index) {
        return new PreparedRequest("GET", "/" + index + "/_count", new TreeMap<>(), List.of(), null);
    }

    /** Creates the check of a service's fallback alias, which counts the documents that hold its expiry. */
    static PreparedRequest aliasCheck(String service) {
        return new PreparedRequest("GET", "/evenkeel-readable-" + service + "/_count",
                new TreeMap<>(Map.of("q", "evenkeel_fallback:\"" + service + "\"")), List.of(), null);
    }

    /** Returns whether the caller has set a search timeout, and therefore accepts partial results. */
    boolean hasTimeout() {
        return parameters.containsKey("timeout")
                || (body != null && TIMEOUT.matcher(new String(body, ISO_8859_1)).find());
    }

    /**
     * Returns whether the write depends on a sequence number, which has a meaning only in the cluster it was read in.
     */
    boolean isConditional() {
        return parameters.containsKey("if_seq_no")
                || (body != null && new String(body, ISO_8859_1).contains("\"if_seq_no\""));
    }

    /** Returns whether the request has its own credentials, instead of using those of the cluster. */
    boolean hasCredentials() {
        return headers.stream().anyMatch(header -> header.getKey().equalsIgnoreCase("Authorization"));
    }

    private static byte[] join(Iterable<ByteBuffer> buffers) {
        int size = 0;
        for (var buffer : buffers) {
            size += buffer.remaining();
        }
        var joined = ByteBuffer.allocate(size);
        buffers.forEach(buffer -> joined.put(buffer.duplicate()));
        return joined.array();
    }

    /**
     * Returns a request that fails instead of returning incomplete results. The passive cluster may lack the indices of
     * a pattern, and {@code filter_path} could hide that results are partial.
     */
    PreparedRequest forFallback(RequestKind kind) {
        var strict = new TreeMap<>(parameters);
        if ((kind == RequestKind.SEARCH && !isMultiTemplate())
                || (kind == RequestKind.METADATA && INDEX_PATTERN.matcher(path).lookingAt())) {
            strict.put("allow_no_indices", "false");
        }
        if (path.endsWith("/_search") && parameters.containsKey("filter_path")) {
            strict.putIfAbsent("allow_partial_search_results", "false");
        }
        return new PreparedRequest(method, path, strict, headers,
                body != null && path.contains("/_msearch") ? requireIndices(body) : body);
    }

    /** Every second line of a multi search is a header, whose options take precedence over those of the URL. */
    private byte[] requireIndices(byte[] searches) {
        String[] lines = new String(searches, ISO_8859_1).split("\n", -1);
        for (int number = 0; number < lines.length - 1; number += 2) {
            var option = ALLOW_NO_INDICES.matcher(lines[number]);
            if (option.find()) {
                lines[number] = option.replaceAll("$1false");
            } else if (isMultiTemplate()) {
                String rest = lines[number].isBlank() ? "}" : lines[number].strip().substring(1).strip();
                lines[number] = "{\"allow_no_indices\":false" + (rest.equals("}") ? "" : ",") + rest;
            }
        }
        return String.join("\n", lines).getBytes(ISO_8859_1);
    }

    /** This API rejects {@code allow_no_indices} in its URL. */
    private boolean isMultiTemplate() {
        return path.endsWith("/_msearch/template");
    }

    String pathAndQuery() {
        var query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((name, value) -> query.add(encode(name) + "=" + encode(value)));
        return path + query;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
