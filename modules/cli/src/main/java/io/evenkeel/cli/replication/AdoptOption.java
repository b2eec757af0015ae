package io.evenkeel.cli.replication;

import io.evenkeel.replication.definition.DefinitionCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The option that hands definitions of the target over to replication. */
final class AdoptOption {

    @Option(names = "--adopt", paramLabel = "KIND.NAME", split = ",",
            description = "replace this script, pipeline, synonym set or template with that of the source, whoever has "
                    + "made it, and keep it in sync from then on, such as 'scripts.*'")
    private List<String> patterns = new ArrayList<>();

    boolean isGiven() {
        return !patterns.isEmpty();
    }

    List<String> patterns() {
        return patterns;
    }

    static Stream<String> describe(DefinitionCopy.Result result, boolean isDryRun) {
        return Stream.concat(
                result.copied().stream().map(path -> isDryRun ? "It would adopt " + path : path + ": adopted"),
                result.problems().stream());
    }
}
