package io.evenkeel.cli.queue;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.ReportOptions;
import io.evenkeel.cli.compare.CompareReport;
import io.evenkeel.cli.compare.QueueComparison;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.checkpoint.WriterClients;
import io.evenkeel.writer.repair.RepairCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The options and helpers shared by {@code queue dead-letters} and {@code queue swap}. */
final class QueueOptions extends ReportOptions {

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
            QueueComparison.requireTopic(clients, index);
            return new Row<>(index.service().value(), index.name(), work.on(clients, index), null);
        } catch (ClusterException failed) {
            print(index.name() + ": FAILED: " + failed.getMessage());
            return new Row<>(index.service().value(), index.name(), null, failed.getMessage());
        }
    }

    private List<QueuedIndex> select(List<QueuedIndex> indices, @Nullable String name) {
        if (indices.isEmpty()) {
            throw wrongUse(
                    config.file() + " has no queued index. Add one to the indices of a service, with syncedBy: queue");
        }
        var selected = indices.stream()
                .filter(index -> name == null || name.equals(index.name()) || name.equals(fullName(index)))
                .toList();
        if (name != null && selected.size() != 1) {
            throw wrongUse("'" + name + "' does not name one queued index. There are: "
                    + indices.stream().map(QueueOptions::fullName).collect(Collectors.joining(", ")));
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
        print(index.name() + ": " + CompareReport.describe(tally));
        printList(tally.failures());
    }
}
