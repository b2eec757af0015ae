package io.evenkeel.testkit.aws;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** Injects faults into the next calls of an AWS action: one fault per call, in order. Thread-safe. */
public final class RequestFaults {
    private final ConcurrentHashMap<String, Queue<Fault>> queues = new ConcurrentHashMap<>();
    private final List<HeldCalls> held = new CopyOnWriteArrayList<>();
    private final List<Denied> denied = new CopyOnWriteArrayList<>();

    private final Map<String, CountDownLatch> unreachable = new ConcurrentHashMap<>();

    private record Denied(String action, String about) {}

    /** The fault of one call. */
    sealed interface Fault {
        /** Throttled, without effect. */
        record Throttled() implements Fault {}

        /** The call returns 500 and has no effect. */
        record Failed() implements Fault {}

        /** The call takes effect but returns 500, so the caller cannot know that it worked. */
        record FailedAfterEffect() implements Fault {}

        /** Carried out after a pause. */
        record Delayed(Duration pause) implements Fault {}
    }

    /** The next {@code calls} calls of the action are refused by the service's throttling error. */
    public void throttle(String action, int calls) {
        add(action, calls, new Fault.Throttled());
    }

    /** Makes the next {@code calls} calls return 500 InternalFailure without taking effect. */
    public void serverError(String action, int calls) {
        add(action, calls, new Fault.Failed());
    }

    /** The next {@code calls} calls take effect, but return 500 InternalFailure. */
    public void serverErrorAfterEffect(String action, int calls) {
        add(action, calls, new Fault.FailedAfterEffect());
    }

    /** The next {@code calls} calls wait for {@code pause} before they are looked at. */
    public void delay(String action, int calls, Duration pause) {
        add(action, calls, new Fault.Delayed(pause));
    }

    /**
     * All calls of the action wait from now on that have this text in the value of a parameter, or in their path.
     *
     * @param about such as an instance id, or the id of a health check
     */
    public HeldCalls hold(String action, String about, HeldCalls.Moment moment) {
        var calls = new HeldCalls(action, about, moment);
        held.add(calls);
        return calls;
    }

    /** From now on the caller has no permission for this action on this resource, such as a health check. */
    public void deny(String action, String about) {
        denied.add(new Denied(action, about));
    }

    /**
     * From now on, no API of this Region responds, and no call has an effect. With us-east-1, that includes Route 53.
     */
    public void makeUnreachable(String region) {
        unreachable.putIfAbsent(region, new CountDownLatch(1));
    }

    /** New calls to this Region pass again. Waiting calls fail. */
    public void makeReachable(String region) {
        Optional.ofNullable(unreachable.remove(region)).ifPresent(CountDownLatch::countDown);
    }

    /** Blocks while the Region is unreachable. Returns whether it was. */
    boolean awaitRegion(String region) {
        var outage = unreachable.get(region);
        try {
            if (outage != null) {
                outage.await();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return outage != null;
    }

    boolean isDenied(String action, Map<String, String> parameters) {
        return denied.stream()
                .anyMatch(rule -> rule.action().equals(action)
                        && parameters.values().stream().anyMatch(found -> found.contains(rule.about())));
    }

    Optional<HeldCalls> held(String action, Map<String, String> parameters) {
        return held.stream().filter(calls -> calls.covers(action, parameters)).findFirst();
    }

    Optional<Fault> next(String action) {
        return Optional.ofNullable(queues.get(action)).map(Queue::poll);
    }

    private void add(String action, int calls, Fault fault) {
        if (calls < 1) {
            throw new IllegalArgumentException("calls must be >= 1, was " + calls);
        }
        var queue = queues.computeIfAbsent(action, _ -> new ConcurrentLinkedQueue<>());
        for (int i = 0; i < calls; i++) {
            queue.add(fault);
        }
    }
}
