package io.evenkeel.dashboard.api;

import io.evenkeel.http.Port;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Keeps one caller from taking all turns of the server with requests that wait for Kafka. Thread-safe. */
final class Share {

    static final int MAX_OPEN = Port.API.maxAnswers() / 4;

    /** The name of the caller of each request in progress. */
    private final List<String> open = new ArrayList<>();

    /** If true, {@link #leave} must follow. */
    synchronized boolean enter(String caller) {
        return Collections.frequency(open, caller) < MAX_OPEN && open.add(caller);
    }

    synchronized void leave(String caller) {
        open.remove(caller);
    }
}
