package io.evenkeel.cli;

import io.evenkeel.elasticsearch.client.ClusterAccess;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --batch-size} of the commands that read many documents. */
public final class BatchSizeOption {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;
    private @Nullable Integer documents;

    @Option(names = "--batch-size", paramLabel = "N",
            description = "maximum number of documents per read request, 1 to " + ClusterAccess.MAX_BATCH_SIZE
                    + "; default: " + ClusterAccess.DEFAULT_BATCH_SIZE
                    + ". Lower it if documents are several MB in size and the cluster forbids scripts")
    void set(int value) {
        if (value < 1 || value > ClusterAccess.MAX_BATCH_SIZE) {
            throw new ParameterException(spec.commandLine(),
                    "--batch-size must be 1 to " + ClusterAccess.MAX_BATCH_SIZE + ", was " + value);
        }
        documents = value;
    }

    public boolean isGiven() {
        return documents != null;
    }

    public ClusterAccess applyTo(ClusterAccess cluster) {
        return documents == null ? cluster : cluster.withBatchSize(documents);
    }
}
