package io.evenkeel.cli.operator;

import io.evenkeel.admin.ActiveOverrides;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "unsilence", header = "End a silence before it expires", description = """
        Ends your own silences of the subject. It lists the silences of other operators, with the command that ends \
        each. To end a hold that silences alerts, use 'evenkeel release'.""", footer = """
        evenkeel alerts unsilence primary/data-1
        evenkeel alerts unsilence name=NodeDown --id 3f9a1c2b""")
public final class UnsilenceCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();

    @Parameters(paramLabel = "SUBJECT", description = "the subject, as shown by 'evenkeel status'")
    private String named = "";

    @Option(names = "--id", paramLabel = "ID",
            description = "end the silence with this id, even if another operator set it")
    private @Nullable String id;

    @Option(names = "--reason", paramLabel = "TEXT", description = "why you are doing this")
    private String reason = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            var subject = Kind.SILENCE.subject(named);
            var ended = session.operatorActions().release(Kind.SILENCE, subject, options.by(), reason, id);
            options.print(ActiveOverrides.name(Kind.SILENCE, subject) + " has ended"
                    + ReleaseCommand.left(ended.remaining()));
        }
        return 0;
    }
}
