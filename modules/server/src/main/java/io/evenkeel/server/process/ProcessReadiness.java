package io.evenkeel.server.process;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks why a process is not ready, with at most one reason per component. {@code GET /ready} returns these reasons.
 * Thread-safe.
 */
public final class ProcessReadiness {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessReadiness.class);

    private final Map<String, String> reasons = new ConcurrentSkipListMap<>();
    private volatile boolean started;
    private final Map<String, Supplier<Optional<String>>> checks = new ConcurrentSkipListMap<>();

    /**
     * Returns a {@code Readiness} that already counts as started. Unlike {@link #started}, it logs nothing, which suits
     * a command that reports its own start.
     */
    public static ProcessReadiness ofStartedProcess() {
        var readiness = new ProcessReadiness();
        readiness.started = true;
        return readiness;
    }

    /** Records that all components of the process have started. */
    public void started() {
        started = true;
        LOG.info("process has started");
    }

    /** Sets the reason why a component is not ready, and logs it if it has changed. */
    public void set(String part, String reason) {
        if (!reason.equals(reasons.put(part, reason))) {
            LOG.atWarn().addKeyValue("part", part).addKeyValue("reason", reason).log("not ready");
        }
    }

    /** Marks a component as ready. */
    public void clear(String part) {
        if (reasons.remove(part) != null) {
            LOG.atInfo().addKeyValue("part", part).log("part works again");
        }
    }

    /** Adds a component whose reason is polled on each call to {@link #reasons}. */
    public void check(String part, Supplier<Optional<String>> reason) {
        checks.put(part, reason);
    }

    /** Returns what the start waits for, or empty once all components have started. */
    public Optional<String> findStartWait() {
        return started
                ? Optional.empty()
                : Optional.of(reasons.entrySet()
                        .stream()
                        .map(each -> "It waits for " + each.getKey() + ": " + each.getValue())
                        .findFirst()
                        .orElse("Its components are starting"));
    }

    /** Returns one line per component that is not ready. */
    public List<String> reasons() {
        var all = new TreeMap<>(reasons);
        if (!started) {
            all.put("start", "in progress");
        }
        checks.forEach((part, check) -> check.get().ifPresent(reason -> all.put(part, reason)));
        return all.entrySet().stream().map(each -> each.getKey() + ": " + each.getValue()).toList();
    }
}
