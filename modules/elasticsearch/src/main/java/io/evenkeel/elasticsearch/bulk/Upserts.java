package io.evenkeel.elasticsearch.bulk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.client.Sources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;

/**
 * An upsert is the only write that creates a document in a chosen generation of a data stream. Unlike other writes, the
 * engine parses its document and writes it again, so that {@code 1.10} becomes {@code 1.1}. No I/O.
 *
 * @param dates the dotted names of the date fields of the index
 */
public record Upserts(Set<String> dates) {

    private static final JsonFactory JSON = new JsonFactory();

    /** Every JVM prints a number of this length in the same way. */
    private static final int LONGEST_NUMBER = 16;

    public static Upserts of(JsonNode mapping) {
        var dates = new HashSet<String>();
        findDates("", mapping, dates);
        return new Upserts(dates);
    }

    private static void findDates(String prefix, JsonNode object, Set<String> found) {
        object.path("properties").forEachEntry((name, field) -> {
            if (Set.of("date", "date_nanos").contains(field.path("type").asText())) {
                found.add(prefix + name);
            }
            findDates(prefix + name + ".", field, found);
        });
    }

    /**
     * Returns the document in a form that an upsert stores unchanged. If it differs, send it in place of the original,
     * and then send the original with a conditional write.
     */
    public byte[] asStored(byte[] document) {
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

    private byte[] rewrite(byte[] document) throws IOException {
        var bytes = new ByteArrayOutputStream(document.length);
        try (var parser = Sources.parser(document); var generator = JSON.createGenerator(bytes)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_FLOAT && dates.contains(nameField(parser.getParsingContext()))) {
                    // An upsert would write 1799400000.5 with an exponent, which no date format accepts.
                    generator.writeString(parser.getText());
                } else {
                    generator.copyCurrentEvent(parser);
                }
            }
        }
        return bytes.toByteArray();
    }

    private static String nameField(JsonStreamContext innermost) {
        var names = new ArrayDeque<String>();
        for (var context = innermost; context != null; context = context.getParent()) {
            if (context.inObject()) {
                names.addFirst(context.getCurrentName());
            }
        }
        return String.join(".", names);
    }
}
