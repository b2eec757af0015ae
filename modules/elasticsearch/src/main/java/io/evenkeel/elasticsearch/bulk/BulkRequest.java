package io.evenkeel.elasticsearch.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.index.BackingIndex;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Builds the body of one bulk request, and maps its response to one {@link WriteOutcome} per write. The mapping
 * separates errors that a document may have caused from errors that only need a retry. No I/O.
 *
 * @param index the index in which the writes must end up. It is not enforced for appends, where a rollover or a
 *     pipeline may choose another index. A {@link BackingIndex} gets its new documents as {@link Upserts}
 * @param appends whether documents are only created, without conditions
 */
public record BulkRequest(List<Write> writes, String index, boolean appends) {

    /**
     * HTTP statuses after which a write is retried instead of rejected, because no document can cause them:
     * authentication, missing indices, overload and timeouts. A proxy returns 502 or 504 for a node that is gone.
     */
    private static final Set<Integer> NEVER_THE_DOCUMENT = Set.of(401, 403, 404, 408, 429, 502, 503, 504);
    /**
     * The size limit of the documents in one request. It leaves room for the action line that precedes each document.
     */
    private static final int PART_BYTES = 6 << 20;
    /** The usual size of an action line without its id. */
    private static final int ACTION_BYTES = 64;
    /** The outcome of a write without a version whose condition does not hold. */
    public static final WriteOutcome CHANGED =
            new WriteOutcome.Deferred(ClusterException.Kind.STALLED, "a document has changed since it was read");

    private static final Pattern STORED_VERSION = Pattern.compile("(?s).*current version \\[(\\d+)]");

    /**
     * Splits documents into requests that the smaller instance types of Amazon OpenSearch Service accept. Their limit
     * is 10 MiB. A document that is too large to share a request gets its own.
     *
     * @return at least one part, which is empty if there are no documents
     */
    public static <T> List<List<T>> split(List<T> documents, ToIntFunction<T> bytes) {
        var parts = new ArrayList<List<T>>();
        int start = 0;
        long size = 0;
        for (int i = 0; i < documents.size(); i++) {
            int own = bytes.applyAsInt(documents.get(i));
            if (i > start && size + own > PART_BYTES) {
                parts.add(documents.subList(start, i));
                start = i;
                size = 0;
            }
            size += own;
        }
        parts.add(documents.subList(start, documents.size()));
        return parts;
    }

    public byte[] body() {
        var body = new ByteArrayOutputStream(writes.stream().mapToInt(write -> write.bytes() + ACTION_BYTES).sum());
        boolean isBacking = BackingIndex.isName(index);
        for (var write : writes) {
            byte[] source = write.source();
            boolean isUpsert = isBacking && isCreate(write);
            String action = isUpsert ? "update" : chooseAction(write);
            body.writeBytes(("{\"" + action + "\":{\"_id\":\"").getBytes(UTF_8));
            body.writeBytes(JsonStringEncoder.getInstance().quoteAsUTF8(write.id()));
            if (write.routing() != null) {
                body.writeBytes("\",\"routing\":\"".getBytes(UTF_8));
                body.writeBytes(JsonStringEncoder.getInstance().quoteAsUTF8(write.routing()));
            }
            body.writeBytes(("\"" + (appends ? "" : fields(write.condition())) + "}}\n").getBytes(UTF_8));
            if (source != null) {
                // The empty change leaves a document that exists as it is.
                body.writeBytes((isUpsert ? "{\"doc\":{},\"upsert\":" : "").getBytes(UTF_8));
                body.writeBytes(onOneLine(source));
                body.writeBytes((isUpsert ? "}\n" : "\n").getBytes(UTF_8));
            }
        }
        return body.toByteArray();
    }

    private String chooseAction(Write write) {
        if (write.source() == null) {
            return "delete";
        }
        return appends || isCreate(write) ? "create" : "index";
    }

    private static boolean isCreate(Write write) {
        return write.source() != null && write.condition() instanceof Write.Absent;
    }

    private static String fields(Write.Condition condition) {
        return switch (condition) {
            // Use external_gte, so that a write with an equal version is applied. A write that bypasses the queue
            // increments the stored version by 1, which may be the version of the next queued record.
            case Write.Version(long number) -> ",\"version_type\":\"external_gte\",\"version\":" + number;
            case Write.Newer(long number) -> ",\"version_type\":\"external\",\"version\":" + number;
            case Write.Unchanged(long seqNo, long term) -> ",\"if_seq_no\":" + seqNo + ",\"if_primary_term\":" + term;
            case Write.Absent _ -> "";
        };
    }

    /**
     * Removes the line breaks from a document, which valid JSON has only between tokens. Parsing and serializing the
     * document instead could change its numbers.
     */
    public static byte[] onOneLine(byte[] json) {
        byte[] line = json.clone();
        for (int i = 0; i < line.length; i++) {
            if (line[i] == '"') {
                i = endOfString(line, i);
            } else if (line[i] == '/' && i + 1 < line.length) {
                // Blank out JSON comments, which Elasticsearch accepts. Without its line break, a line comment would
                // hide the rest of the document.
                int end = endOfComment(line, i);
                Arrays.fill(line, i, end + 1, (byte) ' ');
            } else if (isLineBreak(line[i])) {
                line[i] = ' ';
            }
        }
        return line;
    }

    /**
     * Returns the index of the closing quote, and blanks any line breaks on the way. A line break in a string is
     * invalid, but it must not inject an action into the request.
     */
    private static int endOfString(byte[] json, int start) {
        int end = start + 1;
        for (boolean isEscaped = false; end < json.length && (isEscaped || json[end] != '"'); end++) {
            isEscaped = !isEscaped && json[end] == '\\';
            if (isLineBreak(json[end])) {
                json[end] = ' ';
            }
        }
        return end;
    }

    private static int endOfComment(byte[] json, int start) {
        boolean isBlock = json[start + 1] == '*';
        int end = start + 1;
        while (end < json.length - 1
                && !(isBlock ? end > start + 2 && json[end - 1] == '*' && json[end] == '/' : isLineBreak(json[end]))) {
            end++;
        }
        return end;
    }

    private static boolean isLineBreak(byte character) {
        return character == '\n' || character == '\r';
    }

    /** Returns one outcome per write, in the order of the writes. */
    public List<WriteOutcome> evaluate(ClusterResponse response) {
        if (!response.isSuccess()) {
            return writes.size() == 1 || isNeverTheDocument(response)
                    ? Collections.nCopies(writes.size(), failure(response, writes.getFirst()))
                    : deferAll("the cluster responds with " + response.status() + " to a request with " + writes.size()
                            + " writes");
        }
        var items = response.body().path("items").valueStream().flatMap(JsonNode::valueStream).toList();
        if (items.size() != writes.size()) {
            return deferAll("the response covers " + items.size() + " of " + writes.size() + " writes");
        }
        return IntStream.range(0, items.size())
                .mapToObj(i -> evaluate(new ClusterResponse(items.get(i).path("status").asInt(), items.get(i)),
                        writes.get(i)))
                .toList();
    }

    private List<WriteOutcome> deferAll(String reason) {
        return Collections.nCopies(writes.size(), new WriteOutcome.Deferred(ClusterException.Kind.STALLED, reason));
    }

    private WriteOutcome evaluate(ClusterResponse item, Write write) {
        boolean isConflict = item.status() == 409 && item.errorType().equals("version_conflict_engine_exception");
        // A 404 without an error is the delete of a document that does not exist.
        if (!item.isSuccess() && !isConflict && (item.status() != 404 || item.body().has("error"))) {
            return failure(item, write);
        }
        if (!item.body().path("_id").asText(write.id()).equals(write.id())) {
            return new WriteOutcome.Refused("an ingest pipeline has changed the id, which is not supported");
        }
        if (appends) {
            return new WriteOutcome.Applied();
        }
        if (item.body().path("result").asText().equals("noop")) {
            return BackingIndex.isName(index)
                    ? CHANGED
                    : new WriteOutcome.Refused("an ingest pipeline has dropped the document");
        }
        String actual = item.body().at(isConflict ? "/error/index" : "/_index").asText();
        if (!actual.equals(index)) {
            return new WriteOutcome.Refused(
                    "the write went to index " + actual + " instead of " + index + ". Check the ingest pipeline");
        }
        if (!isConflict) {
            return new WriteOutcome.Applied();
        }
        if (!write.isVersioned()) {
            return CHANGED;
        }
        var stored = STORED_VERSION.matcher(item.error());
        return stored.lookingAt() ? new WriteOutcome.Outdated(Long.parseLong(stored.group(1))) : failure(item, write);
    }

    private static WriteOutcome failure(ClusterResponse response, Write write) {
        String reason = response.status() == 413
                ? "413: the document is larger than " + ClusterResponse.REQUEST_LIMIT
                : Redaction.of(response, write.source());
        if (!isNeverTheDocument(response)) {
            return new WriteOutcome.Refused(reason);
        }
        var kind = response.failure().kind() == ClusterException.Kind.REFUSED
                ? ClusterException.Kind.REFUSED
                : ClusterException.Kind.STALLED;
        return new WriteOutcome.Deferred(kind, reason);
    }

    private static boolean isNeverTheDocument(ClusterResponse response) {
        return NEVER_THE_DOCUMENT.contains(response.status())
                || response.errorType().matches("cluster_block_exception|.*timeout.*");
    }
}
