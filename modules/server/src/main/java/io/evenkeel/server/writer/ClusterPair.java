package io.evenkeel.server.writer;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterAccess;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.compare.DirectComparison;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import java.util.List;
import java.util.function.Function;

/** The clients of the two clusters that a comparison reads. */
public record ClusterPair(DirectComparison.Names names, ClusterClient primary, ClusterClient standby)
        implements AutoCloseable {

    public static ClusterPair of(ClusterId primary, ClusterId standby, Function<ClusterId, ClusterAccess> access) {
        var both = List.of(access.apply(primary), access.apply(standby));
        return new ClusterPair(new DirectComparison.Names(primary, standby),
                new ClusterClient(both.getFirst(), primary.value()),
                new ClusterClient(both.getLast(), standby.value()));
    }

    /** Compares the definitions of these indices, which are given as names or patterns. */
    public DefinitionComparison.Result compareDefinitions(List<String> indices,
            Function<ClusterId, PerClusterSettings> own) throws ClusterException {
        return new DefinitionComparison(primary, own.apply(names.primary()), standby, own.apply(names.standby()))
                .compare(indices);
    }

    /** Returns the pipelines, stored scripts and synonym sets that the standby lacks or has differently. */
    public UncopiedDefinitions findUncopied(Function<ClusterId, PerClusterSettings> own) {
        return UncopiedDefinitions.read(primary, own.apply(names.primary()), standby, own.apply(names.standby()));
    }

    @Override
    public void close() {
        primary.close();
        standby.close();
    }
}
