package io.evenkeel.elasticsearch.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.evenkeel.elasticsearch.client.Sources;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

/**
 * Reduces a document to its {@link ContentDigest}. The digest ignores differences that do not affect search results:
 * white space, field order, {@code 1.0} versus {@code 1}, and a dotted name {@code "a.b"} versus a nested object
 * {@code a}. Thread-safe.
 */
public final class Digester {

    /** The digester for an index without vectors. */
    public static final Digester PLAIN = new Digester(Map.of());

    /** The offset basis and the prime of the FNV-1a hash. */
    private static final long ROOT = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;
    /**
     * This field is ignored, because each cluster computes the embeddings of a {@code semantic_text} field by itself.
     */
    private static final String EMBEDDINGS = "_inference_fields";
    private static final int PLAIN_DIGITS = 30;

    /** The precision of each vector field, by the hash of its name. */
    private final Map<Long, Double> precisions = new HashMap<>();

    /** @param vectors the relative error that storing may add to the numbers of each vector field, by its full name */
    public Digester(Map<String, Double> vectors) {
        vectors.forEach((field, precision) -> precisions.put(child(ROOT, field), precision));
    }

    public ContentDigest digest(byte[] document) {
        try (var parser = Sources.parser(document)) {
            var sum = new Sum(parser);
            parser.nextToken();
            sum.add(ROOT, ROOT, 0);
            return new ContentDigest(sum.digest, sum.vectors, sum.rounding);
        } catch (IOException _) {
            return new ContentDigest(child(ROOT, new String(document, UTF_8)), 0, 0);
        }
    }

    /**
     * Sums the hashes of all values, each combined with its path. Addition makes the result independent of field order.
     */
    private final class Sum {

        private final JsonParser parser;
        private long digest;
        private double vectors;
        private double rounding;

        Sum(JsonParser parser) {
            this.parser = parser;
        }

        /**
         * Adds the parser's current JSON value to the digest, including all nested values.
         *
         * @param field the hash of the path without array positions
         * @param precision the relative error of the current vector; 0 outside a vector
         */
        void add(long path, long field, double precision) throws IOException {
            var start = parser.currentToken();
            if (start == null) {
                throw new IOException("the document is empty");
            }
            if (start.isScalarValue()) {
                addScalar(start, path, precision);
                return;
            }
            int children = 0;
            while (!parser.nextValue().isStructEnd()) {
                children++;
                if (start == JsonToken.START_ARRAY) {
                    add(mix(path + children), field, precision);
                } else {
                    addField(parser.currentName(), path, field, precision);
                }
            }
            digest += children == 0 && precision == 0 ? mix(child(path, start.name())) : 0;
        }

        private void addField(String name, long path, long field, double precision) throws IOException {
            if (path == ROOT && name.equals(EMBEDDINGS)) {
                parser.skipChildren();
            } else {
                long own = child(field, name);
                add(child(path, name), own, precisions.isEmpty() ? 0 : precisions.getOrDefault(own, precision));
            }
        }

        private void addScalar(JsonToken token, long path, double precision) throws IOException {
            if (token == JsonToken.VALUE_STRING) {
                digest += mix(
                        append(mix(path), parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength()));
            } else if (precision > 0 && token.isNumeric()) {
                long random = mix(path);
                double value =
                        parser.getDoubleValue() * Math.copySign(0.5 + (random & 0xffff) / 65_536.0, (double) random);
                digest += random;
                vectors += value;
                rounding += Math.abs(value) * precision;
            } else if (precision == 0 || token != JsonToken.VALUE_NULL) {
                digest += mix(child(~path,
                        token == JsonToken.VALUE_NUMBER_FLOAT ? normalize(parser.getText()) : parser.getText()));
            }
        }
    }

    private static String normalize(String number) {
        try {
            var value = new BigDecimal(number).stripTrailingZeros();
            return Math.abs((long) value.scale()) < PLAIN_DIGITS ? value.toPlainString() : value.toString();
        } catch (NumberFormatException | ArithmeticException _) {
            return number;
        }
    }

    private static long child(long path, String name) {
        long hash = (path ^ '.') * PRIME;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * PRIME;
        }
        return hash;
    }

    private static long append(long start, char[] text, int offset, int length) {
        long hash = start;
        for (int i = offset; i < offset + length; i++) {
            hash = (hash ^ text[i]) * PRIME;
        }
        return hash;
    }

    /** Returns a well-mixed 64-bit hash of the id and its routing. */
    public static long hash(DocumentId id) {
        long hash = mix(child(ROOT, id.id()));
        return id.routing() == null ? hash : mix(child(hash, id.routing()));
    }

    /** The finalizer of SplitMix64: each input bit changes about half of the output bits. */
    public static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
