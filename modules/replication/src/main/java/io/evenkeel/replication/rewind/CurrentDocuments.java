package io.evenkeel.replication.rewind;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.UnreadableResponseException;
import io.evenkeel.elasticsearch.index.ContentReader;
import io.evenkeel.elasticsearch.index.DocumentId;
import io.evenkeel.elasticsearch.index.DocumentReader;
import io.evenkeel.elasticsearch.index.IndexClient;
import io.evenkeel.elasticsearch.index.MultiGet;
import io.evenkeel.elasticsearch.index.Storage;
import io.evenkeel.replication.cluster.Searchable;
import io.evenkeel.replication.rules.Hit;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/** Reads the documents of one index in real time, including their vectors. Not thread-safe. */
final class CurrentDocuments {

    private final IndexClient index;
    private final Storage storage;
    private final ContentReader contents;

    CurrentDocuments(IndexClient index) throws ClusterException {
        this.index = index;
        storage = Storage.read(index);
        contents = new ContentReader(index, storage, DocumentReader.PAGE);
    }

    Storage storage() {
        return storage;
    }

    /**
     * Reads as many of the first documents as fit into one response, but at least one. An element is empty if that
     * document does not exist.
     *
     * @param ids must differ in more than their routing
     */
    List<Optional<Hit>> readFirst(List<DocumentId> ids) throws ClusterException {
        var part = contents.readFirst(ids, some -> List.copyOf(MultiGet.withSource(index, storage).get(some).values()));
        if (part.isUnreadable()) {
            throw new UnreadableResponseException("failed to read document " + ids.getFirst() + " of " + index.name()
                    + " in " + index.cluster().name() + ": it is too large, or is not JSON in UTF-8", null);
        }
        var byId = new HashMap<String, JsonNode>();
        part.documents().forEach(document -> byId.put(document.path("_id").asText(), document));
        return part.asked().stream().map(id -> Optional.ofNullable(byId.get(id.id())).map(Searchable::hit)).toList();
    }
}
