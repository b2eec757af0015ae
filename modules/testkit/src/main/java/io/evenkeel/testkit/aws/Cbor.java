package io.evenkeel.testkit.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Translates between JSON and the protocol Smithy RPC v2 CBOR. The SDKs for Java and Go use CBOR for CloudWatch, and
 * the AWS CLI uses JSON. Both have the same structures.
 */
final class Cbor {

    static final String HEADER = "smithy-protocol";
    static final String PROTOCOL = "rpc-v2-cbor";

    /** RFC 8949, section 3.4.2. */
    private static final int EPOCH_SECONDS_TAG = 1;
    private static final CBORMapper MAPPER = new CBORMapper();

    private Cbor() {}

    static boolean isUsedBy(HttpExchange exchange) {
        return PROTOCOL.equals(exchange.getRequestHeaders().getFirst(HEADER));
    }

    /** If the body is not CBOR, the result is not JSON. */
    static String toJson(byte[] body) {
        try {
            return MAPPER.readTree(body).toString();
        } catch (IOException _) {
            return "not CBOR";
        }
    }

    static byte[] fromJson(String json) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = MAPPER.getFactory().createGenerator(bytes)) {
            write(out, "", RequestReader.json(json));
        }
        return bytes.toByteArray();
    }

    /** JSON has no type for timestamps, but all of CloudWatch's have that word in their name. */
    private static void write(CBORGenerator out, String name, JsonNode node) throws IOException {
        if (node.isObject()) {
            out.writeStartObject();
            for (var field : node.properties()) {
                out.writeFieldName(field.getKey());
                write(out, field.getKey(), field.getValue());
            }
            out.writeEndObject();
        } else if (node.isArray()) {
            out.writeStartArray();
            for (var element : node) {
                write(out, name, element);
            }
            out.writeEndArray();
        } else {
            if (name.contains("Timestamp")) {
                out.writeTag(EPOCH_SECONDS_TAG);
            }
            MAPPER.writeTree(out, node);
        }
    }
}
