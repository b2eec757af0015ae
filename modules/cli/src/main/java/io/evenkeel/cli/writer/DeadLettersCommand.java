package io.evenkeel.cli.writer;

import io.evenkeel.cli.TextTable;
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

@Command(name = "dead-letters", header = "List the writes that a cluster has rejected, and apply them again",
        description = """
                Shows up to 100 for each index, without their documents. --apply takes those that are PENDING. It leaves \
                out those whose id has a later record (SUPERSEDED). The producer must publish a document again if \
                its record is MALFORMED, or is no longer in the topic (EXPIRED).""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:none is left to apply",
                " 1:some are PENDING or were rejected again, or a cluster cannot be read",
                " 2:wrong command line or configuration"},
        footer = """
                evenkeel writes dead-letters
                evenkeel writes dead-letters products --apply""")
final class DeadLettersCommand implements Callable<Integer> {

    @Mixin
    private WritesOptions writes = new WritesOptions();

    @Parameters(paramLabel = "INDEX", arity = "0..1", description = "a queued index, or SERVICE/INDEX; default: all")
    private @Nullable String name;

    @Option(names = "--apply", description = "apply the pending ones; correct their cause first")
    private boolean applies;

    @Override
    public Integer call() throws Exception {
        return writes.run(name, this::replay,
                result -> applies ? result.applied().failed() == 0 : !result.counts().containsKey(State.PENDING));
    }

    private DeadLetterReplay.Result replay(WriterClients clients, QueuedIndex index)
            throws ClusterException, InterruptedException {
        var result = new DeadLetterReplay(new Verifier(clients, index, writes.progress()), applies).run();
        String counts = result.counts()
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        writes.print(index.name() + ": "
                + (counts.isEmpty()
                        ? "no dead letters"
                        : counts + ". Each cluster has its own dead letter of a write"));
        WritesOptions.describeInFlight(clients, index).forEach(writes::print);
        if (applies) {
            writes.print(index, result.applied());
            return result;
        }
        var table = new TextTable("STATE", "CLUSTER", "ID", "PARTITION", "OFFSET", "REASON");
        result.letters()
                .forEach(letter -> table.row(letter.state().name(), letter.cluster(), letter.id(),
                        String.valueOf(letter.partition()), String.valueOf(letter.offset()), letter.reason()));
        writes.print(table);
        if (result.counts().containsKey(State.PENDING)) {
            writes.print("When their cause is corrected, add --apply.");
        }
        return result;
    }
}
