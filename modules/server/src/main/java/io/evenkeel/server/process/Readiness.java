package io.evenkeel.server.process;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Why a process does not do all of its work: one reason for each part. Thread-safe. */
public final class Readiness {

    private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);

    private final Map<String, String> reasons = new ConcurrentSkipListMap<>();
    private volatile boolean started;
    private final Map<String, Supplier<Optional<String>>> checks = new ConcurrentSkipListMap<>();

    /** For a command that reports its start itself, so that nothing is logged. */
    public static Readiness ofStartedProcess() {
        var readiness = new Readiness();
        readiness.started = true;
        return readiness;
    }

    /** The process has all of its parts. */
    public void started() {
        started = true;
        LOG.info("process has started");
    }

    /** Sets the reason of a part, and logs it if it is new. */
    public void set(String part, String reason) {
        if (!reason.equals(reasons.put(part, reason))) {
            LOG.atWarn().addKeyValue("part", part).addKeyValue("reason", reason).log("not ready");
        }
    }

    /** The part works. */
    public void clear(String part) {
        if (reasons.remove(part) != null) {
            LOG.atInfo().addKeyValue("part", part).log("part works again");
        }
    }

    /** Adds a part that says itself why it does not work. */
    public void check(String part, Supplier<Optional<String>> reason) {
        checks.put(part, reason);
    }

    /** One line for each part that does not work. */
    public List<String> reasons() {
        var all = new TreeMap<>(reasons);
        if (!started) {
            all.put("start", "in progress");
        }
        checks.forEach((part, check) -> check.get().ifPresent(reason -> all.put(part, reason)));
        return all.entrySet().stream().map(each -> each.getKey() + ": " + each.getValue()).toList();
    }
}
