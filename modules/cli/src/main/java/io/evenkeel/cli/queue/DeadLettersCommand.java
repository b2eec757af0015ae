package io.evenkeel.cli.queue;

import io.evenkeel.cli.TextTable;
import io.evenkeel.cli.compare.QueueComparison;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.repair.DeadLetterReplay;
import io.evenkeel.writer.repair.DeadLetterReplay.State;
import io.evenkeel.writer.verify.Verifier;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "dead-letters", header = "List writes that a cluster has rejected, and retry them", description = """
        Lists up to 100 rejected writes (dead letters) per index, without their documents. --apply retries the \
        PENDING writes. It skips a write if the topic has a later record with the same id (SUPERSEDED). If a record \
        is MALFORMED, or is no longer in the topic (EXPIRED), the producer must publish the document again.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:none is left to apply",
                " 1:some are PENDING or were rejected again, or a cluster cannot be read",
                " 2:wrong command line or configuration"},
        footer = """
                evenkeel queue dead-letters
                evenkeel queue dead-letters products --apply""")
final class DeadLettersCommand implements Callable<Integer> {

    @Mixin
    private QueueOptions options = new QueueOptions();

    @Parameters(paramLabel = "INDEX", arity = "0..1", description = "a queued index, or SERVICE/INDEX; default: all")
    private @Nullable String name;

    @Option(names = "--apply", description = "retry the PENDING writes; fix the cause of the rejection first")
    private boolean applies;

    @Override
    public Integer call() throws Exception {
        return options.run(name, this::replay,
                result -> applies ? result.applied().failed() == 0 : !result.counts().containsKey(State.PENDING));
    }

    private DeadLetterReplay.Result replay(WriterClients clients, QueuedIndex index)
            throws ClusterException, InterruptedException {
        var result = new DeadLetterReplay(new Verifier(clients, index, options.progress()), applies).run();
        String counts = result.counts()
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        options.print(index.name() + ": "
                + (counts.isEmpty()
                        ? "no dead letters"
                        : counts + ". Each cluster has its own dead letter of a write"));
        QueueComparison.describeInFlight(clients, index).forEach(options::print);
        if (applies) {
            options.print(index, result.applied());
            return result;
        }
        var table = new TextTable("STATE", "CLUSTER", "ID", "PARTITION", "OFFSET", "REASON");
        result.letters()
                .forEach(letter -> table.row(letter.state().name(), letter.cluster(), letter.id(),
                        String.valueOf(letter.partition()), String.valueOf(letter.offset()), letter.reason()));
        options.print(table);
        if (result.counts().containsKey(State.PENDING)) {
            options.print("When their cause is corrected, add --apply.");
        }
        return result;
    }
}
