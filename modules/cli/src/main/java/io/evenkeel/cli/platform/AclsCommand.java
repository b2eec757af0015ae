package io.evenkeel.cli.platform;

import io.evenkeel.cli.ConfigOption;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.IamPolicy;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.json.Json;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "acls", header = "Print the Kafka ACLs that a role needs", description = """
        Prints kafka-acls.sh commands. Add --bootstrap-server and --command-config before you run them. With --msk, \
        it prints an IAM policy for Amazon MSK instead.""", footer = """
        evenkeel kafka acls --role run
        evenkeel kafka acls --role agent --vantage us-east-1a
        evenkeel kafka acls --role run --msk CLUSTER_ARN""")
final class AclsCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Option(names = "--role", required = true, paramLabel = "ROLE",
            description = "run, agent, serve, writer, producer (an application that queues writes), "
                    + "operator (a person who uses the commands) or reader (a program that reads results)")
    private Role role = Role.RUN;
    @Option(names = "--vantage", paramLabel = "NAME", description = "with --role agent: the agent's vantage point")
    private @Nullable String vantage;
    @Option(names = "--principal", paramLabel = "USER",
            description = "principal that is granted the ACLs; default: User:ROLE, or User:agent-VANTAGE")
    private @Nullable String principal;
    @Option(names = "--msk", paramLabel = "CLUSTER-ARN",
            description = "print an IAM policy for this Amazon MSK cluster")
    private @Nullable String cluster;
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        if ((role == Role.AGENT) != (vantage != null)) {
            throw new ParameterException(spec.commandLine(),
                    "--role agent needs --vantage NAME, and the other roles have no vantage");
        }
        var read = config.read();
        var topics = new Topics(read.kafka().topicPrefix());
        var acls = vantage == null
                ? RequiredAcls.of(role, topics)
                : RequiredAcls.ofAgent(config.vantage(read, vantage).name(), topics);
        var out = spec.commandLine().getOut();
        if (cluster != null) {
            out.println(Json.pretty(IamPolicy.of(acls, cluster)));
        } else {
            String name = role.name().toLowerCase(Locale.ROOT) + (vantage == null ? "" : "-" + vantage);
            String user = principal == null ? "User:" + name : principal;
            acls.forEach(grant -> out.println(grant.command(user)));
        }
        return 0;
    }
}
