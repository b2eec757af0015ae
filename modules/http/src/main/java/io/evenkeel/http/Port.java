package io.evenkeel.http;

/**
 * The HTTP ports of Evenkeel, with their limits. The limits bound the memory that callers can take: each connection
 * holds at most one request.
 */
public enum Port {
    /** The API and the page. A proxy that signs people in adds large headers. */
    API(256, 16, 64),
    /** {@code /health} of an agent or of {@code node-health}, whose heap has 20 MiB. */
    HEALTH(64, 2, 1),
    /** {@code /metrics} and {@code /ready} of a process. */
    METRICS(64, 4, 1),
    /** The embedded schema registry. A body holds one schema. */
    REGISTRY(128, 4, 256);

    private final int connections;
    private final int headKib;
    private final int bodyKib;

    Port(int connections, int headKib, int bodyKib) {
        this.connections = connections;
        this.headKib = headKib;
        this.bodyKib = bodyKib;
    }

    public int maxConnections() {
        return connections;
    }

    /** How many requests are answered at the same time. The other connections can be closed to make room. */
    public int maxAnswers() {
        return connections / 4;
    }

    /** Of the request line and all headers. */
    public int maxHeadBytes() {
        return headKib * 1024;
    }

    public int maxBodyBytes() {
        return bodyKib * 1024;
    }
}
