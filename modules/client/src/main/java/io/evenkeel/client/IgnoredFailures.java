package io.evenkeel.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Counts the failed writes whose futures the application has not used. It keeps none of them in memory. */
final class IgnoredFailures {
    private @Nullable Tally unreported;

    /** Throws for the failures since the last call, if there are any. */
    synchronized void report() {
        var tally = unreported;
        unreported = null;
        if (tally != null && tally.count > 0) {
            throw new LostWritesException(tally.count, tally.lastError);
        }
    }

    private static final class Tally {
        private long count;
        private Throwable lastError;

        Tally(Throwable error) {
            lastError = error;
        }
    }

    /** The future of one write. To wait for it or to attach a stage counts as use, before or after it fails. */
    final class Write extends CompletableFuture<@Nullable Void> {
        private boolean isUsed;
        private @Nullable Tally countedIn;

        void fail(Throwable error) {
            synchronized (IgnoredFailures.this) {
                // allOf and anyOf call no method of this future, but they are its dependents.
                if (!isUsed && getNumberOfDependents() == 0) {
                    countedIn = unreported == null ? new Tally(error) : unreported;
                    countedIn.count++;
                    countedIn.lastError = error;
                    unreported = countedIn;
                }
            }
            completeExceptionally(error);
        }

        private void markUsed() {
            synchronized (IgnoredFailures.this) {
                if (!isUsed && countedIn != null) {
                    countedIn.count--;
                }
                isUsed = true;
            }
        }

        @Override
        public @Nullable Void get() throws InterruptedException, ExecutionException {
            markUsed();
            return super.get();
        }

        @Override
        public @Nullable Void get(long timeout, TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            markUsed();
            return super.get(timeout, unit);
        }

        @Override
        public @Nullable Void join() {
            markUsed();
            return super.join();
        }

        /** Each method that attaches a stage calls this one. */
        @Override
        public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
            markUsed();
            return super.newIncompleteFuture();
        }
    }
}
