package io.evenkeel.cli.operator;

import picocli.CommandLine.Command;

@Command(name = "target", header = "Accept a rebuilt cluster, or retire a node or a cluster",
        description = "Targets are the nodes and clusters that the agents probe.",
        subcommands = {AcceptCommand.class, RetireCommand.class}, footer = """
                evenkeel target accept primary
                evenkeel target retire primary/data-1""")
public final class TargetCommand {}
