package io.evenkeel.cli.operator;

import io.evenkeel.admin.ActiveOverrides;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OperatorOverride.Kind;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "release", header = "Release a hold", description = """
        Ends your own holds on the subject. It lists the holds of other operators, with the command that ends each. \
        If Evenkeel has suspended actions by itself, use 'evenkeel resume'. To end a disarm, use 'evenkeel arm'. To \
        end a silence, use 'evenkeel alerts unsilence'.""", footer = """
        evenkeel release primary
        evenkeel release primary --id 3f9a1c2b
        evenkeel release '*' --by ann --reason "the image is fixed\"""")
public final class ReleaseCommand implements Callable<Integer> {

    @Mixin
    private OperatorOptions options = new OperatorOptions();
    @Parameters(paramLabel = "SUBJECT", description = "the subject, as shown by 'evenkeel status'")
    private String named = "";
    @Option(names = "--id", paramLabel = "ID",
            description = "end the hold with this id, even if another operator set it")
    private @Nullable String id;
    @Option(names = "--reason", paramLabel = "TEXT",
            description = "why you are doing this; releasing a hold of * requires --reason and --by")
    private String reason = "";

    @Override
    public Integer call() throws InterruptedException {
        try (var session = options.openSession(options.read())) {
            var subject = Kind.HOLD.subject(named);
            // Releasing a global hold requires an explicit --by. An account name such as root does not identify a
            // person.
            boolean unnamed = subject.equals(Subject.everything()) && !options.has("--by");
            var released =
                    session.operatorActions().release(Kind.HOLD, subject, options.by(), unnamed ? "" : reason, id);
            options.print(ActiveOverrides.name(Kind.HOLD, subject) + " is released" + left(released.remaining()));
        }
        return 0;
    }

    /** Returns the end of the confirmation message, which lists the remaining overrides of other operators. */
    static String left(List<OperatorOverride> others) {
        return others.isEmpty()
                ? ""
                : ", but overrides of other operators are still active. To end them:"
                        + ActiveOverrides.releaseCommands(others);
    }

}
