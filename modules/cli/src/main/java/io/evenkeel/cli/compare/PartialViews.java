package io.evenkeel.cli.compare;

import io.evenkeel.cli.compare.CompareReport.Row;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.security.PartialView;
import io.evenkeel.server.writer.ClusterPair;
import java.util.ArrayList;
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
            var noted = new ArrayList<Row>();
            for (var row : rows) {
                noted.add(view.find(row.index())
                        .map(cause -> row.withLimit("The index was NOT compared in full: " + cause + "."))
                        .orElse(row));
            }
            return noted;
        } catch (ClusterException failed) {
            String limit = "It is not known whether the user sees the whole index: " + failed.getMessage();
            return rows.stream().map(row -> row.withLimit(limit)).toList();
        }
    }
}
