package io.evenkeel.elasticsearch.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BinaryNode;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads documents as bytes and tokens. A tree would round their numbers, and can take 25 times their size. */
public final class Sources {

    /** Twice what Elasticsearch accepts, because an answer wraps the document. */
    private static final int MAX_DEPTH = 2_000;
    /** Elasticsearch also accepts comments and keys of any length, and returns them. */
    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).maxNameLength(Integer.MAX_VALUE).build())
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .build());

    /** With one character for each byte. */
    private static final String SOURCE_WITH_BOM = new String("\"_source\":\uFEFF".getBytes(UTF_8), ISO_8859_1);

    private Sources() {}

    /** Each {@code _source} becomes a binary node. The result is a missing node if the answer is not JSON. */
    static JsonNode parseAnswer(byte[] answer) {
        try (var parser = JSON.createParser(answer)) {
            return parser.nextToken() == null ? JSON.missingNode() : readNode(parser, answer);
        } catch (IOException _) {
            // Elasticsearch accepts a document that starts with a byte order mark, and copies that into its answers.
            String bytes = new String(answer, ISO_8859_1);
            return bytes.contains(SOURCE_WITH_BOM)
                    ? parseAnswer(bytes.replace(SOURCE_WITH_BOM, "\"_source\":").getBytes(ISO_8859_1))
                    : JSON.missingNode();
        }
    }

    private static JsonNode readNode(JsonParser parser, byte[] answer) throws IOException {
        if (parser.isExpectedStartArrayToken()) {
            var array = JSON.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                array.add(readNode(parser, answer));
            }
            return array;
        }
        if (!parser.isExpectedStartObjectToken()) {
            return parser.hasToken(JsonToken.VALUE_STRING)
                    ? JSON.getNodeFactory().textNode(parser.getText())
                    : JSON.readTree(parser);
        }
        if ("_source".equals(parser.currentName())) {
            int start = (int) parser.currentTokenLocation().getByteOffset();
            int end = (int) parser.skipChildren().currentLocation().getByteOffset();
            requireNoCommentAfter(end, answer);
            return JSON.getNodeFactory().binaryNode(answer, start, end - start);
        }
        var object = JSON.createObjectNode();
        while (parser.nextValue() != JsonToken.END_OBJECT) {
            object.set(parser.currentName(), readNode(parser, answer));
        }
        return object;
    }

    /**
     * A stored document may end with a comment. In a response, that comment would continue up to the next line break,
     * and hide all documents in between.
     */
    private static void requireNoCommentAfter(int end, byte[] answer) throws IOException {
        int next = end;
        while (next < answer.length && Character.isWhitespace(answer[next])) {
            next++;
        }
        if (next < answer.length && answer[next] == '/') {
            throw new IOException("a comment follows a document");
        }
    }

    public static byte[] writeRequest(Map<String, ?> request) {
        return JSON.valueToTree(request).toString().getBytes(UTF_8);
    }

    /** A copy of a definition. An answer keeps each {@code _source} in it as bytes, like that of a document. */
    public static JsonNode asTree(JsonNode definition) {
        if (definition.isArray()) {
            return JSON.createArrayNode().addAll(definition.valueStream().map(Sources::asTree).toList());
        }
        if (definition.isObject()) {
            var copy = JSON.createObjectNode();
            definition.forEachEntry((name, value) -> copy.set(name, asTree(value)));
            return copy;
        }
        return definition instanceof BinaryNode bytes ? asTree(parseAnswer(bytes.binaryValue())) : definition;
    }

    public static JsonParser parser(byte[] document) throws IOException {
        return JSON.createParser(document);
    }

    /** All values as they are written; empty if the document cannot be read. */
    public static Optional<Set<String>> values(byte[] document) {
        var values = new HashSet<String>();
        try (var parser = JSON.createParser(document)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken().isScalarValue()) {
                    values.add(parser.getText());
                }
            }
            return Optional.of(values);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
