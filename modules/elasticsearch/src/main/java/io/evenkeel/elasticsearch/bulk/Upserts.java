package io.evenkeel.elasticsearch.bulk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import io.evenkeel.elasticsearch.client.Sources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * An upsert is the only write that creates a document in a chosen generation of a data stream. Unlike other writes, the
 * engine parses its document and writes it again, so that {@code 1.10} becomes {@code 1.1}. No I/O.
 */
public final class Upserts {

    private static final JsonFactory JSON = new JsonFactory();

    /** Every JVM prints a number of this length in the same way. */
    private static final int LONGEST_NUMBER = 16;

    private Upserts() {}

    /**
     * Returns the document with the numbers that an upsert stores. If they differ, a conditional write must follow the
     * upsert.
     */
    public static byte[] asStored(byte[] document) {
        try {
            return hasExactNumbers(document) ? document : rewrite(document);
        } catch (IOException _) {
            // The engine rejects it too.
            return document;
        }
    }

    private static boolean hasExactNumbers(byte[] document) throws IOException {
        try (var parser = Sources.parser(document)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isNumeric() && !isExact(token, parser.getText())) {
                    return false;
                }
            }
            return true;
        }
    }

    private static boolean isExact(JsonToken token, String number) {
        if (token == JsonToken.VALUE_NUMBER_INT) {
            return !number.equals("-0");
        }
        return number.length() <= LONGEST_NUMBER && !number.contains("E")
                && Double.toString(Double.parseDouble(number)).equals(number);
    }

    private static byte[] rewrite(byte[] document) throws IOException {
        var bytes = new ByteArrayOutputStream(document.length);
        try (var parser = Sources.parser(document); var generator = JSON.createGenerator(bytes)) {
            parser.nextToken();
            generator.copyCurrentStructure(parser);
        }
        return bytes.toByteArray();
    }
}
