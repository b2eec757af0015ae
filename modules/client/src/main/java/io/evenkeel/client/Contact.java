package io.evenkeel.client;

/** What the end of a request shows about the address that it went to. */
enum Contact {
    /** Any status but 502, 503 and 504. */
    ANSWERED,
    /** 502, 503 or 504. A load balancer gives these for a dead cluster. */
    UNAVAILABLE,
    /** No connection, a broken one, or a timeout. */
    NONE
}
