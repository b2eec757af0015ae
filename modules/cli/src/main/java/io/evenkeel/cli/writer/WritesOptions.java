package io.evenkeel.cli.writer;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.ReportOptions;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.WriteFailure;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.repair.RepairCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The options and helpers shared by the subcommands of {@code writes}. */
final class WritesOptions extends ReportOptions {

    /**
     * The result of a command for one queued index.
     *
     * @param error null unless the work on this index failed
     */
    record Row<T>(String service, String index, @Nullable T result, @Nullable String error) {}

    @FunctionalInterface
    interface Work<T> {
        T on(WriterClients clients, QueuedIndex index) throws ClusterException, InterruptedException;
    }

    /**
     * Runs the work on each selected index. A failure of one index does not stop the others.
     *
     * @param name {@code INDEX} or {@code SERVICE/INDEX}; null for all
     * @return the exit code
     */
    <T> int run(@Nullable String name, Work<T> work, Predicate<T> isGood)
            throws InterruptedException, JsonProcessingException {
        var settings = WriterSetup.forRepair(config.read());
        var indices = select(settings.indices(), name);
        var rows = new ArrayList<Row<T>>();
        try (var clients = new WriterClients(settings)) {
            for (var index : indices) {
                rows.add(attempt(clients, index, work));
            }
        }
        printJson(rows);
        return rows.stream().allMatch(row -> row.result() != null && isGood.test(row.result())) ? 0 : 1;
    }

    private <T> Row<T> attempt(WriterClients clients, QueuedIndex index, Work<T> work) throws InterruptedException {
        try {
            requireTopic(clients, index);
            return new Row<>(index.service().value(), index.name(), work.on(clients, index), null);
        } catch (ClusterException failed) {
            print(index.name() + ": FAILED: " + failed.getMessage());
            return new Row<>(index.service().value(), index.name(), null, failed.getMessage());
        }
    }

    static void requireTopic(WriterClients clients, QueuedIndex index) throws ClusterException, InterruptedException {
        if (!clients.exists(index.topic())) {
            throw WriteFailure.Kind.REFUSED.exception("topic " + index.topic()
                    + " does not exist, or you may not read it. The writer creates it when it starts"
                    + KafkaFailures.ACL_HINT);
        }
    }

    private List<QueuedIndex> select(List<QueuedIndex> indices, @Nullable String name) {
        if (indices.isEmpty()) {
            throw wrongUse(
                    config.file() + " has no queued index. Add one to the indices of a service, with filledBy: queue");
        }
        var selected = indices.stream()
                .filter(index -> name == null || name.equals(index.name()) || name.equals(fullName(index)))
                .toList();
        if (name != null && selected.size() != 1) {
            throw wrongUse("'" + name + "' does not name one queued index. There are: "
                    + indices.stream().map(WritesOptions::fullName).collect(Collectors.joining(", ")));
        }
        return selected;
    }

    private static String fullName(QueuedIndex index) {
        return index.service() + "/" + index.name();
    }

    void printList(List<String> items) {
        items.forEach(item -> print("- " + item));
    }

    void print(QueuedIndex index, RepairCounts tally) {
        print(index.name() + ": " + describe(tally));
        printList(tally.failures());
    }

    static String describe(RepairCounts tally) {
        return "repaired " + Counts.exact(tally.written(), "document")
                + (tally.failed() == 0 ? "" : ", and failed to repair " + tally.failed());
    }

    static List<String> describeInFlight(WriterClients clients, QueuedIndex index) throws InterruptedException {
        var lines = new ArrayList<String>();
        for (var copy : index.copies()) {
            long lag = clients.readTopic(copy).lag(clients.readApplied(copy));
            if (lag > 0) {
                lines.add("Not counted: " + Counts.exact(lag, "write") + " in flight to " + copy.cluster() + ".");
            }
        }
        return lines;
    }
}
