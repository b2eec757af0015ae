package io.evenkeel.actions;

import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.action.AwsResult;
import io.evenkeel.core.action.AwsResult.Blocked;
import io.evenkeel.core.action.AwsResult.Done;
import io.evenkeel.core.action.AwsResult.NotDone;
import io.evenkeel.core.action.Command.FailOver;

/** Sends a service's traffic to the other cluster. */
final class FailOverEffect implements Effect {

    private final FailOver command;
    private final TrafficSwitch traffic;

    FailOverEffect(FailOver command, TrafficSwitch traffic) {
        this.command = command;
        this.traffic = traffic;
    }

    @Override
    public AwsResult read() {
        return switch (traffic.position(command.to())) {
            case TrafficSwitch.Position.OnTarget(var detail) -> new Done(detail);
            case TrafficSwitch.Position.Elsewhere(var detail) -> new NotDone(detail);
            case TrafficSwitch.Position.Unclear(var detail) -> new Blocked("dns: " + detail);
            case CallFailure failure -> failure.finding();
        };
    }

    @Override
    public AwsResult call() {
        return switch (traffic.switchTo(command.to())) {
            case TrafficSwitch.Switching.Switched(var undo) ->
                new Done(ActionOutcome.reversible("Route 53 leads to " + command.to() + " now", undo));
            case TrafficSwitch.Switching.Unclear(var detail) -> new Blocked("dns: " + detail);
            case CallFailure failure -> failure.finding();
        };
    }
}
