package io.evenkeel.cli.operator;

import picocli.CommandLine.Command;

@Command(name = "target", header = "Accept a rebuilt cluster, or retire a node or a cluster",
        subcommands = {AcceptCommand.class, RetireCommand.class}, footer = """
                evenkeel target accept primary
                evenkeel target retire primary/data-1""")
public final class TargetCommand {}
