package io.evenkeel.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Function;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one request and writes its response. It runs on a virtual thread, so a slow caller does not occupy a platform
 * thread.
 */
record Exchange(Port port, Connections.Caller caller, org.eclipse.jetty.server.Request in,
        org.eclipse.jetty.server.Response out) {

    static final String JSON = "application/json";

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    /**
     * Headers are limited because each takes about a hundred times its few bytes on the heap while the request waits.
     */
    private static final int MAX_HEADERS = 100;
    /** Without this limit, discarding an endless body would take the CPU away from other callers. */
    private static final int MAX_DISCARDED_BYTES = 256 * 1024;

    /** Formats an error as the API does. */
    static String errorText(String error) {
        return "{\"error\":\"" + error + "\"}";
    }

    private static Response error(int status, String error) {
        return Response.of(status, JSON, errorText(error));
    }

    void run(Function<Request, Response> handler, Callback done) {
        try {
            var response = respond(handler);
            if (response.delay().isPositive()) {
                caller.pause(response.delay());
            }
            write(response);
            caller.startWaiting();
            discardUnreadBody();
            done.succeeded();
        } catch (IOException | InterruptedException | RuntimeException broken) {
            // Any caller can cause this, so it must not fill the log.
            LOG.atDebug().addKeyValue("remote", caller.address()).setCause(broken).log("connection failed");
            caller.close();
            done.failed(new EofException(broken));
        }
    }

    /**
     * Reads the rest of a rejected request. Closing a socket that has unread data resets the connection, and the caller
     * could then lose the response (RFC 9112, section 9.6).
     */
    private void discardUnreadBody() throws IOException {
        var _ = Content.Source.asInputStream(in).skip(MAX_DISCARDED_BYTES);
    }

    private Response respond(Function<Request, Response> handler) throws IOException, InterruptedException {
        if (in.getHeaders().size() > MAX_HEADERS) {
            return error(431, "there are too many headers: send at most " + MAX_HEADERS);
        }
        caller.awaitBody(in.getBeginNanoTime());
        int max = port.maxBodyBytes();
        byte[] body = in.getLength() > max ? new byte[0] : Content.Source.asInputStream(in).readNBytes(max + 1);
        if (in.getLength() > max || body.length > max) {
            return error(413, "the body is too large: send at most " + max + " bytes")
                    .with(Map.of("Connection", "close"));
        }
        URI uri;
        try {
            // Without a host prefix, a path that begins with two slashes would be parsed as a host.
            uri = new URI("//localhost" + in.getHttpURI().getPathQuery());
        } catch (URISyntaxException _) {
            return error(400, "the URL is malformed");
        }
        var headers = in.getHeaders()
                .stream()
                .collect(groupingBy(HttpField::getLowerCaseName, mapping(HttpField::getValue, toList())));
        var request = new Request(in.getMethod(), uri, headers, ByteBuffer.wrap(body), caller.address(), in.isSecure(),
                System.nanoTime());
        return caller.answer(() -> answer(handler, request));
    }

    private Response answer(Function<Request, Response> handler, Request request) {
        try {
            return handler.apply(request);
        } catch (RuntimeException bug) {
            LOG.atError().setCause(bug).addKeyValue("port", port).addKeyValue("request", request).log("request failed");
            return error(500, "internal error");
        }
    }

    private void write(Response response) throws IOException {
        out.setStatus(response.status());
        out.getHeaders().put("Cache-Control", "no-store");
        response.headers().forEach(out.getHeaders()::put);
        switch (response.body()) {
            case Response.Bytes(var content) -> write(true, content.slice());
            case Response.Stream stream -> {
                stream.writeTo(text -> write(false, UTF_8.encode(text)));
                write(true, ByteBuffer.allocate(0));
            }
        }
    }

    private void write(boolean last, ByteBuffer content) throws IOException {
        caller.startWaiting();
        Content.Sink.write(out, last, content);
        caller.stopWaiting();
    }
}
