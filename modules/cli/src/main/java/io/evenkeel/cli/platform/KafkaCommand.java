package io.evenkeel.cli.platform;

import picocli.CommandLine.Command;

@Command(name = "kafka", header = "List the Kafka topics and ACLs that Evenkeel needs",
        description = "Give these lists to the team that runs your Kafka.",
        subcommands = {TopicsCommand.class, AclsCommand.class}, footer = """
                evenkeel kafka topics
                evenkeel kafka acls --role run""")
public final class KafkaCommand {}
