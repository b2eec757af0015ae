package io.evenkeel.probe.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.EntityDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.nio.AsyncClientExchangeHandler;
import org.apache.hc.core5.http.nio.CapacityChannel;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http.nio.RequestChannel;
import org.apache.hc.core5.http.nio.command.RequestExecutionCommand;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.reactor.Command;
import org.apache.hc.core5.reactor.IOSession;

/** One GET request over a connection, and its response. HttpCore calls the overridden methods on its own thread. */
final class ProbeExchange implements AsyncClientExchangeHandler {

    private final IOSession connection;
    private final HttpRequest request;
    private final int maxBytes;
    private final CompletableFuture<ProbeResponse.Response> response = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(256);
    private int status;
    private volatile boolean reusable;

    private ProbeExchange(IOSession connection, HttpRequest request, int maxBytes) {
        this.connection = connection;
        this.request = request;
        this.maxBytes = maxBytes;
    }

    /** Sends the request. */
    static ProbeExchange start(IOSession connection, HttpRequest request, int maxBytes) {
        var exchange = new ProbeExchange(connection, request, maxBytes);
        connection.enqueue(new RequestExecutionCommand(exchange, null), Command.Priority.NORMAL);
        return exchange;
    }

    /** Returns the response, which completes when the body has been read or has reached the size limit. */
    Future<ProbeResponse.Response> response() {
        return response;
    }

    /** Whether the server kept the connection open after the response. */
    boolean isReusable() {
        return reusable;
    }

    @Override
    public void produceRequest(RequestChannel channel, HttpContext context) throws HttpException, IOException {
        channel.sendRequest(request, null, context);
    }

    @Override
    public int available() {
        return 0;
    }

    @Override
    public void produce(DataStreamChannel channel) {
        // The request has no body.
    }

    @Override
    public void consumeInformation(HttpResponse information, HttpContext context) {
        // The final response follows.
    }

    @Override
    public void consumeResponse(HttpResponse head, EntityDetails entity, HttpContext context) {
        status = head.getCode();
        if (entity == null) {
            complete();
        }
    }

    @Override
    public void updateCapacity(CapacityChannel channel) throws IOException {
        channel.update(Integer.MAX_VALUE);
    }

    @Override
    public void consume(ByteBuffer bytes) {
        int count = Math.min(bytes.remaining(), maxBytes - body.size());
        body.write(bytes.array(), bytes.arrayOffset() + bytes.position(), count);
        bytes.position(bytes.limit());
        if (count > 0 && body.size() == maxBytes) {
            response.complete(new ProbeResponse.Response(status, body.toString(UTF_8)));
        }
    }

    @Override
    public void streamEnd(List<? extends Header> trailers) {
        complete();
    }

    private void complete() {
        // If the server announced that it will close the connection, HttpCore has already closed it.
        reusable = connection.isOpen();
        response.complete(new ProbeResponse.Response(status, body.toString(UTF_8)));
    }

    @Override
    public void failed(Exception cause) {
        response.completeExceptionally(cause);
    }

    @Override
    public void cancel() {
        releaseResources();
    }

    @Override
    public void releaseResources() {
        response.completeExceptionally(new ConnectionClosedException());
    }
}
