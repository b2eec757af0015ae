package io.evenkeel.cli.writer;

import picocli.CommandLine.Command;

@Command(name = "writes", header = "Apply dead letters, and swap queued indices",
        description = "These commands work beside the running writer, and need both clusters.",
        subcommands = {DeadLettersCommand.class, SwapCommand.class}, footer = """
                evenkeel writes dead-letters products
                evenkeel writes swap products products-2""")
public final class WritesCommand {}
