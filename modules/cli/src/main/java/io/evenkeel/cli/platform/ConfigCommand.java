package io.evenkeel.cli.platform;

import io.evenkeel.cli.run.PublishPolicyCommand;
import picocli.CommandLine.Command;

@Command(name = "config", header = "Check a configuration file, or publish its policy",
        description = "The policy is the part of the file that all run processes share.",
        subcommands = {CheckConfigCommand.class, PublishPolicyCommand.class}, footer = """
                evenkeel config check --config evenkeel.yaml
                evenkeel config publish --config evenkeel.yaml""")
public final class ConfigCommand {}
