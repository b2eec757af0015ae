package io.evenkeel.integration.writer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.evenkeel.core.facts.Coverage;
import io.evenkeel.core.facts.DefinitionDifference;
import io.evenkeel.elasticsearch.compare.IndexResult;
import io.evenkeel.elasticsearch.definition.UncopiedDefinitions;
import io.evenkeel.events.json.Json;
import io.evenkeel.writer.repair.Repair;
import io.evenkeel.writer.repair.RepairCounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@code evenkeel compare --output json} prints. The methods without an argument expect exactly one index. */
record CompareOutput(String verdict, List<Row> indices, List<DefinitionDifference> definitions,
        List<UncopiedDefinitions.Definition> uncopied, List<String> notCompared) {

    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    record Row(String index, @Nullable IndexResult result, @Nullable String error, List<String> notes,
            List<Repair.PlanLine> plan, @Nullable RepairCounts repaired) {}

    static CompareOutput parse(String json) {
        return requireNonNull(MAPPER.convertValue(Json.tree(json), CompareOutput.class),
                "the command printed no report");
    }

    Row row(String index) {
        return indices.stream()
                .filter(row -> row.index().equals(index))
                .findFirst()
                .orElseThrow(() -> new AssertionError(index + " is missing in " + this));
    }

    Row row() {
        assertThat(indices).hasSize(1);
        return indices.getFirst();
    }

    IndexResult result(String index) {
        return requireNonNull(row(index).result(), this::toString);
    }

    IndexResult result() {
        return result(row().index());
    }

    /** Writes in flight count as left out, as in the text report. */
    Coverage coverage() {
        return result().coverage().without(result().inFlight());
    }

    /** The number of documents that the repair has written or deleted. */
    long repaired() {
        return requireNonNull(row().repaired(), this::toString).written();
    }

    /** The ids of the documents that the repair leaves unchanged. */
    List<String> unrepaired() {
        return row().plan().stream().flatMap(line -> line.ids().stream()).toList();
    }
}
