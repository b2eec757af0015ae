package io.evenkeel.actions.testing;

import io.evenkeel.actions.DnsRouting;
import io.evenkeel.actions.TrafficSwitch;
import io.evenkeel.core.cluster.ClusterId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Traffic of one service. Scripted answers come first, in order. After them the state decides. */
public final class InMemoryTrafficSwitch implements TrafficSwitch {

    private final Deque<Position> nextPositions = new ArrayDeque<>();
    private final Deque<Switching> nextSwitchings = new ArrayDeque<>();
    private final List<ClusterId> switched = new ArrayList<>();
    private ClusterId at;

    public InMemoryTrafficSwitch(ClusterId at) {
        this.at = at;
    }

    public synchronized InMemoryTrafficSwitch nextPosition(Position answer) {
        nextPositions.add(answer);
        return this;
    }

    /** Scripts the answer of one more switch. Traffic only moves if it is {@code Switched}. */
    public synchronized InMemoryTrafficSwitch nextSwitching(Switching answer) {
        nextSwitchings.add(answer);
        return this;
    }

    /** Targets of all switching calls, in order. */
    public synchronized List<ClusterId> switched() {
        return List.copyOf(switched);
    }

    @Override
    public synchronized DnsRouting route(Runnable turn) {
        turn.run();
        return new DnsRouting(at.value(), null, Map.of(), List.of(), List.of());
    }

    @Override
    public synchronized Position position(ClusterId to) {
        var scripted = nextPositions.poll();
        if (scripted != null) {
            return scripted;
        }
        return at.equals(to) ? new Position.OnTarget("at " + at) : new Position.Elsewhere("at " + at);
    }

    @Override
    public synchronized Switching switchTo(ClusterId to) {
        switched.add(to);
        var scripted = nextSwitchings.poll();
        Switching answer = scripted != null ? scripted : new Switching.Switched("back to " + at);
        if (answer instanceof Switching.Switched) {
            at = to;
        }
        return answer;
    }
}
