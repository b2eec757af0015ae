package io.evenkeel.cli.queue;

import picocli.CommandLine.Command;

@Command(name = "queue", header = "Repair, restore or swap indices with queued writes", description = """
        These commands concern only indices with 'syncedBy: queue'. They run alongside the writer, and need access \
        to the clusters.""",
        subcommands = {DeadLettersCommand.class, RepairCommand.class, RestoreCommand.class, SwapCommand.class},
        footer = """
                evenkeel queue dead-letters products
                evenkeel queue repair shop --index products
                evenkeel queue restore primary --repository backups
                evenkeel queue swap products products-2""")
public final class QueueCommand {}
