package io.evenkeel.probe.http;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Open files of this process, connections included, and their limit ({@code ulimit -n}). For many threads. */
public final class OpenFiles {

    /** Of this process. On a system that does not count them there are none, and no limit. */
    public static final OpenFiles OWN =
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                    ? new OpenFiles(unix.getMaxFileDescriptorCount(), unix::getOpenFileDescriptorCount,
                            System::nanoTime)
                    : new OpenFiles(Long.MAX_VALUE, () -> 0, System::nanoTime);

    /**
     * Idle connections are kept while less than nine tenths are open. The rest is for connections that are opened for
     * one request: 2,000 of 20,000, as many as an agent with 20,000 targets at 10 s needs in a second.
     */
    private static final double ROOMY_BELOW = 0.9;

    /** Counting many open files takes milliseconds. */
    private static final long COUNT_EVERY = Duration.ofSeconds(1).toNanos();

    private final long limit;
    private final LongSupplier open;
    private final LongSupplier nanoTime;
    private final AtomicLong countAt;
    private volatile boolean roomy = true;

    OpenFiles(long limit, LongSupplier open, LongSupplier nanoTime) {
        this.limit = limit;
        this.open = open;
        this.nanoTime = nanoTime;
        countAt = new AtomicLong(nanoTime.getAsLong());
    }

    /** Counts them. */
    public long open() {
        return open.getAsLong();
    }

    public long limit() {
        return limit;
    }

    /** Whether an idle connection may be kept. */
    boolean isRoomy() {
        long due = countAt.get();
        long now = nanoTime.getAsLong();
        if (now - due >= 0 && countAt.compareAndSet(due, now + COUNT_EVERY)) {
            roomy = open() < limit * ROOMY_BELOW;
        }
        return roomy;
    }
}
