package io.evenkeel.cli;

import io.evenkeel.cli.agent.AgentCommand;
import io.evenkeel.cli.agent.NodeHealthCommand;
import io.evenkeel.cli.agent.ResetConnectionsCommand;
import io.evenkeel.cli.alerts.AlertsCommand;
import io.evenkeel.cli.compare.CompareCommand;
import io.evenkeel.cli.drill.DrillCommand;
import io.evenkeel.cli.explain.WhyCommand;
import io.evenkeel.cli.operator.ApproveCommand;
import io.evenkeel.cli.operator.ArmCommand;
import io.evenkeel.cli.operator.DisarmCommand;
import io.evenkeel.cli.operator.HoldCommand;
import io.evenkeel.cli.operator.ReleaseCommand;
import io.evenkeel.cli.operator.ReplaceCommand;
import io.evenkeel.cli.operator.ResumeCommand;
import io.evenkeel.cli.operator.SwitchCommand;
import io.evenkeel.cli.operator.TargetCommand;
import io.evenkeel.cli.platform.ConfigCommand;
import io.evenkeel.cli.platform.DoctorCommand;
import io.evenkeel.cli.platform.KafkaCommand;
import io.evenkeel.cli.platform.PrepareCommand;
import io.evenkeel.cli.queue.QueueCommand;
import io.evenkeel.cli.replication.ReplicateCommand;
import io.evenkeel.cli.replication.RewindCommand;
import io.evenkeel.cli.run.RunCommand;
import io.evenkeel.cli.run.StandaloneCommand;
import io.evenkeel.cli.run.WriterCommand;
import io.evenkeel.cli.serve.ServeCommand;
import io.evenkeel.cli.status.StatusCommand;
import io.evenkeel.cli.watch.WatchCommand;
import io.evenkeel.cli.whatif.WhatIfCommand;
import java.util.Arrays;
import java.util.List;

/**
 * The sections of {@code evenkeel --help-all}, and the commands in each. This is also the registry of all top-level
 * commands.
 */
enum CommandGroup {
    LOOK("Look", "status", "alerts", "why", "what-if", "compare"),
    DECIDE("Decide", "switch", "replace", "approve", "resume", "arm", "disarm", "target", "rewind", "queue"),
    STOP("Stop", "hold", "release"),
    RUN("Run", "standalone", "run", "agent", "node-health", "reset-connections", "writer", "replicate", "serve",
            "config", "prepare", "doctor", "kafka"),
    TRY("Try out", "watch", "drill");

    /** The commands that {@code evenkeel --help} lists, in the order in which a new user needs them. */
    static final List<String> MAIN = List.of("watch", "replicate", "compare", "prepare", "standalone", "doctor",
            "status", "why", "arm", "approve", "switch", "hold", "release");

    private final String title;
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> commands;

    CommandGroup(String title, String... commands) {
        this.title = title;
        this.commands = List.of(commands);
    }

    String title() {
        return title;
    }

    List<String> commands() {
        return commands;
    }

    static List<String> all() {
        return Arrays.stream(values()).flatMap(group -> group.commands().stream()).toList();
    }

    /**
     * Returns the class of a command. A switch loads only the requested class, whereas loading all of them takes 0.2 s.
     */
    static Class<?> type(String command) {
        return switch (command) {
            case "status" -> StatusCommand.class;
            case "alerts" -> AlertsCommand.class;
            case "why" -> WhyCommand.class;
            case "what-if" -> WhatIfCommand.class;
            case "compare" -> CompareCommand.class;
            case "switch" -> SwitchCommand.class;
            case "replace" -> ReplaceCommand.class;
            case "approve" -> ApproveCommand.class;
            case "target" -> TargetCommand.class;
            case "resume" -> ResumeCommand.class;
            case "arm" -> ArmCommand.class;
            case "disarm" -> DisarmCommand.class;
            case "hold" -> HoldCommand.class;
            case "release" -> ReleaseCommand.class;
            case "standalone" -> StandaloneCommand.class;
            case "run" -> RunCommand.class;
            case "agent" -> AgentCommand.class;
            case "node-health" -> NodeHealthCommand.class;
            case "reset-connections" -> ResetConnectionsCommand.class;
            case "writer" -> WriterCommand.class;
            case "replicate" -> ReplicateCommand.class;
            case "rewind" -> RewindCommand.class;
            case "queue" -> QueueCommand.class;
            case "serve" -> ServeCommand.class;
            case "config" -> ConfigCommand.class;
            case "prepare" -> PrepareCommand.class;
            case "doctor" -> DoctorCommand.class;
            case "kafka" -> KafkaCommand.class;
            case "watch" -> WatchCommand.class;
            case "drill" -> DrillCommand.class;
            default -> throw new IllegalArgumentException("unknown command " + command);
        };
    }
}
