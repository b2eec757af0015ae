package io.evenkeel.client;

import java.util.concurrent.ThreadFactory;

/** Named threads that do not keep the application from ending. */
record DaemonThreads(String purpose) implements ThreadFactory {
    @Override
    public Thread newThread(Runnable work) {
        var thread = new Thread(work, "evenkeel-client-" + purpose);
        thread.setDaemon(true);
        return thread;
    }
}
