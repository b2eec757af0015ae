package io.evenkeel.server.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** The ways to exhaust a server: what a caller sends first, and what it then repeats. It never reads. */
enum Attack {
    IDLE("", "", Duration.ZERO),
    IDLE_AFTER_A_REQUEST("GET / HTTP/1.1\r\nHost: a\r\n\r\n", "", Duration.ZERO),
    UNFINISHED_HEAD("GET /health HTTP/1.1\r\nHost: a\r\n", "", Duration.ZERO),
    TRICKLED_HEAD("GET / HTTP/1.1\r\nHost: a\r\nX: ", "x", Duration.ofMillis(500)),
    TRICKLED_BODY("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 1000\r\n\r\n", "x", Duration.ofMillis(500)),
    PROMISED_BODY("POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 9\r\n\r\n", "", Duration.ZERO),
    EMPTY_LINES("", "\r\n", Duration.ofMillis(500)),
    HUGE_URL("GET /", "x".repeat(1000), Duration.ZERO),
    HUGE_HEADER("GET / HTTP/1.1\r\nHost: a\r\nX: ", "x".repeat(1000), Duration.ZERO),
    ENDLESS_HEADERS("GET / HTTP/1.1\r\nHost: a\r\n", "X: x\r\n".repeat(100), Duration.ZERO),
    HUGE_BODY("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 999999999999\r\n\r\n", "x".repeat(1000), Duration.ZERO),
    ENDLESS_CHUNKS("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n",
            "400\r\n" + "x".repeat(0x400) + "\r\n", Duration.ZERO),
    ENDLESS_TRAILERS("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n", "X: x\r\n".repeat(100),
            Duration.ZERO),
    /** The responses pile up until the server cannot write. */
    PIPELINED_AND_UNREAD("", "GET / HTTP/1.1\r\nHost: a\r\n\r\n".repeat(5), Duration.ZERO),
    /** The first bytes of a ClientHello. */
    TRICKLED_HANDSHAKE("\026\003\001\002\000", "\001", Duration.ofMillis(500));

    private final byte[] first;
    private final byte[] repeated;
    private final Duration pause;

    Attack(String first, String repeated, Duration pause) {
        this.first = first.getBytes(ISO_8859_1);
        this.repeated = repeated.getBytes(ISO_8859_1);
        this.pause = pause;
    }

    Socket begin(int port) throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(1024);
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        try {
            socket.getOutputStream().write(first);
            socket.getOutputStream().write(repeated);
        } catch (IOException _) {
            // The server has closed it already.
        }
        return socket;
    }

    /** Returns when the server has closed the connection. */
    void continueOn(Socket socket) throws InterruptedException {
        try {
            while (repeated.length > 0) {
                socket.getOutputStream().write(repeated);
                Thread.sleep(pause);
            }
            socket.getInputStream().readAllBytes();
        } catch (IOException _) {
            // That is the expected end.
        }
    }
}
