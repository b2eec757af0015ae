package io.evenkeel.actions.testing;

import io.evenkeel.actions.InstanceHealth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Instances by id. Scripted answers come first, in order. After them the state decides. */
public final class InMemoryInstanceHealth implements InstanceHealth {

    private final Map<String, PreState> instances = new HashMap<>();
    private final Deque<PreState> nextReads = new ArrayDeque<>();
    private final Deque<Scripted> nextMarks = new ArrayDeque<>();
    private final List<String> marked = new ArrayList<>();

    private record Scripted(Marking answer, boolean takesEffect) {}

    public synchronized InMemoryInstanceHealth with(String instanceId, PreState state) {
        instances.put(instanceId, state);
        return this;
    }

    /** Scripts the answer of one more read. */
    public synchronized InMemoryInstanceHealth nextRead(PreState answer) {
        nextReads.add(answer);
        return this;
    }

    /** Scripts the answer of one more marking call, and whether it takes effect. */
    public synchronized InMemoryInstanceHealth nextMark(Marking answer, boolean takesEffect) {
        nextMarks.add(new Scripted(answer, takesEffect));
        return this;
    }

    /** Instance ids of all marking calls, in order. */
    public synchronized List<String> marked() {
        return List.copyOf(marked);
    }

    @Override
    public synchronized PreState read(String instanceId) {
        var scripted = nextReads.poll();
        return scripted != null ? scripted : instances.getOrDefault(instanceId, new PreState.Gone());
    }

    @Override
    public synchronized Marking markUnhealthy(String instanceId) {
        marked.add(instanceId);
        var scripted = nextMarks.poll();
        if (scripted == null || scripted.takesEffect()) {
            instances.computeIfPresent(instanceId,
                    (_, state) -> state instanceof PreState.Healthy(var group)
                            ? new PreState.AlreadyUnhealthy(group, "InService")
                            : state);
        }
        return scripted == null ? new Marking.Marked() : scripted.answer();
    }
}
