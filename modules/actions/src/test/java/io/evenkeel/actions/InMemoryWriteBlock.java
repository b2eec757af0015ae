package io.evenkeel.actions;

import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.decision.policy.DirectIndices;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A cluster in which each pattern is one index. */
final class InMemoryWriteBlock implements WriteBlockClient {

    final Set<String> blocked = new TreeSet<>();
    /** The result of all reads and changes; null if they work. */
    CallResult failure;
    /** The result of all changes; null if they work. */
    CallResult refusal;
    int reads;

    @Override
    public CallResult readBlocked(List<DirectIndex> entries) {
        return found(blocked.containsAll(new DirectIndices(entries).names()));
    }

    @Override
    public CallResult block(List<DirectIndex> entries) {
        return change(() -> blocked.addAll(new DirectIndices(entries).names()));
    }

    @Override
    public CallResult readUnblocked() {
        return found(blocked.isEmpty());
    }

    @Override
    public CallResult unblock() {
        return change(blocked::clear);
    }

    @Override
    public String describeUnblock(List<String> patterns) {
        return "unblock " + patterns;
    }

    private CallResult found(boolean isDone) {
        reads++;
        if (failure != null) {
            return failure;
        }
        return isDone ? new CallResult.Done("done") : new CallResult.NotDone("not done");
    }

    private CallResult change(Runnable change) {
        if (refusal != null) {
            return refusal;
        }
        change.run();
        return new CallResult.Done("done");
    }

    @Override
    public void close() {}
}
