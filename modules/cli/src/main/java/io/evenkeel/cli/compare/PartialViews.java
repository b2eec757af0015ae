package io.evenkeel.cli.compare;

import io.evenkeel.cli.compare.CompareReport.Row;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Concurrently;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.security.PartialView;
import io.evenkeel.server.writer.ClusterPair;
import java.util.List;

/** Keeps a report from calling an index equal of which a user has seen only a part. */
final class PartialViews {

    private PartialViews() {}

    /** Returns the rows with a limit for each cluster that has hidden a part of that index. */
    static List<Row> note(ClusterPair clusters, List<Row> rows) {
        return note(clusters.standby(), note(clusters.primary(), rows));
    }

    private static List<Row> note(ClusterClient cluster, List<Row> rows) {
        try {
            var view = PartialView.of(cluster);
            return Concurrently.map(rows, Concurrently.READS, row -> note(view, row));
        } catch (ClusterException failed) {
            return rows.stream().map(row -> noteUnknown(row, failed)).toList();
        }
    }

    private static Row note(PartialView view, Row row) {
        if (row.result() == null) {
            return row;
        }
        try {
            return view.find(row.index())
                    .map(cause -> row.withLimit("The index was NOT compared in full: " + cause + "."))
                    .orElse(row);
        } catch (ClusterException failed) {
            return noteUnknown(row, failed);
        }
    }

    private static Row noteUnknown(Row row, ClusterException failed) {
        return row.withLimit("It is not known whether the user sees the whole index: " + failed.getMessage());
    }
}
