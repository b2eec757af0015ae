package io.evenkeel.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;

/**
 * How much of a document write a write block ({@code index.blocks.write}) has rejected. A planned switch sets that
 * block on the old cluster. Both engines then return 403 for a single document. For a bulk request they return 200, and
 * 403 in each item, which many bulk helpers ignore.
 */
enum BlockedWrites {
    NONE,
    /** Some items of a bulk request were blocked, and others may have been applied. */
    PART,
    /** Nothing was applied. */
    ALL;

    private static final ObjectMapper JSON = new ObjectMapper();
    /** The level and the id of the block, which the engines print only in the reason of the error. */
    private static final String ID = "FORBIDDEN/8/";

    /** Classifies the outcome of a {@link RequestKind#DOCUMENT_WRITE}. */
    static BlockedWrites of(PreparedRequest request, Outcome outcome) {
        if (!(outcome instanceof BufferedResponse response)
                || !new String(response.content(), ISO_8859_1).contains(ID)) {
            return NONE;
        }
        JsonNode result;
        try {
            result = JSON.readTree(response.content());
        } catch (IOException notJson) {
            return NONE;
        }
        if (isBlock(result.path("error"))) {
            return ALL;
        }
        var items = result.path("items");
        int blocked = 0;
        for (var item : items) {
            // An item has one field, which is named after its operation.
            for (var operation : item) {
                blocked += isBlock(operation.path("error")) ? 1 : 0;
            }
        }
        if (blocked == 0) {
            return NONE;
        }
        // A filtered response may omit the items that were applied.
        return blocked == items.size() && !request.parameters().containsKey("filter_path") ? ALL : PART;
    }

    /** Checks the type too, because the reason of another error can quote the document. */
    private static boolean isBlock(JsonNode error) {
        return error.path("type").asText().equals("cluster_block_exception")
                && error.path("reason").asText().contains(ID);
    }
}
