package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.definition.Models;
import io.evenkeel.elasticsearch.definition.SharedComparison;
import io.evenkeel.replication.rules.FailureCode;
import java.util.List;

/**
 * The rules for a pipeline that names a model. Replication does not copy models, and their ids may differ between the
 * clusters. So such a pipeline may differ too, and causes only warnings.
 *
 * @param models those of the target
 * @param warnings receives the warnings
 */
record ModelCheck(Models models, List<String> warnings) {

    /**
     * Returns whether to replace a pipeline of the target with a different one of the source.
     *
     * @param isOwn whether replication has written the version in the target
     */
    boolean mayReplace(DefinitionVersions pipeline, boolean isOwn) throws ClusterException {
        if (!isOwn) {
            if (!SharedComparison.isEquivalent(pipeline.path(), pipeline.wanted(), pipeline.actual())) {
                warnings.add(pipeline.path() + " names a model, so the target keeps its own version. It differs in"
                        + " more than the model. Make the same change there, or " + DefinitionCopy.IGNORE);
            }
            return false;
        }
        try {
            requireAdded(pipeline);
            return true;
        } catch (ClusterException refused) {
            warnings.add(pipeline.path() + " is not updated: " + DefinitionCopy.describe(refused));
            return false;
        }
    }

    /** Throws if the version of the source would add a model that the target lacks, and so break the pipeline. */
    void requireAdded(DefinitionVersions pipeline) throws ClusterException {
        var added = Models.findNamed(pipeline.path(), pipeline.wanted());
        added.removeAll(Models.findNamed(pipeline.path(), pipeline.actual()));
        var missing = models.findMissing(added);
        if (!missing.isEmpty()) {
            throw FailureCode.BLOCKED.exception("the target lacks the model " + String.join(", ", missing)
                    + ". Deploy it there. If its id differs there, maintain that pipeline yourself, and "
                    + DefinitionCopy.IGNORE);
        }
    }

    /** @param inTarget the definition as the target has it now */
    void warnAboutMissing(String path, JsonNode inTarget) {
        try {
            for (String id : models.findMissing(Models.findNamed(path, inTarget))) {
                warnings.add(path + " names the model " + id + ", which the target lacks. Deploy the model there."
                        + " If it gets another id, put that into the pipeline of the target");
            }
        } catch (ClusterException failed) {
            warnings.add("the models of " + path + " are not checked: " + failed.getMessage());
        }
    }
}
