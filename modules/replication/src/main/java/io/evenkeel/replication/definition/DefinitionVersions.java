package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.definition.Canonical;
import io.evenkeel.elasticsearch.definition.ClusterMetadata;
import io.evenkeel.elasticsearch.definition.Models;

/** A definition as the target should have it, and as it has it. Either may be a missing node. */
record DefinitionVersions(String path, JsonNode wanted, JsonNode actual) {

    long digest(JsonNode version) {
        return ClusterMetadata.isTemplate(path) ? Templates.digest(version) : Canonical.digest(path, version);
    }

    boolean areEqual() {
        return !actual.isMissingNode() && digest(actual) == digest(wanted);
    }

    /** Returns whether it is a pipeline that names a model in both versions. */
    boolean nameModels() {
        return Models.areNamedInBoth(path, wanted, actual);
    }
}
