package io.evenkeel.writer.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.writer.Obstacle;
import io.evenkeel.writer.QueuedIndex;
import io.evenkeel.writer.elasticsearch.Answer;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** One bulk request, and the rules for its answer. No I/O. */
final class Batch {

    /** A request ends with the record that passes this size. */
    private static final int FULL_BYTES = 4 << 20;
    private static final Set<String> DOCUMENT_ERRORS =
            Set.of("document_parsing_exception", "mapper_parsing_exception", "strict_dynamic_mapping_exception");
    /** The reasons of {@code illegal_argument_exception} that blame the document. Others blame the index. */
    private static final Pattern DOCUMENT_REASONS = Pattern.compile(
            "immense term|Limit of (total fields|mapping depth)|cannot be changed from type|can't merge a non");
    private static final Pattern STORED_VERSION = Pattern.compile("(?s).*current version \\[(\\d+)]");

    /** A record that no retry can apply. */
    record Rejection(ConsumerRecord<byte[], byte[]> record, String reason) {}

    /** A record whose document already has a higher version. That is normal in a replay. */
    record Conflict(ConsumerRecord<byte[], byte[]> record, long storedVersion) {}

    /**
     * What became of the first records of the batch.
     *
     * @param finished how many records precede the first one that needs a retry. All later ones are sent again, even
     *     those that succeeded: otherwise a retried write could revive a document that a later record has deleted
     * @param obstacle why the next record needs a retry; null if all are finished
     */
    record Result(int finished, List<Rejection> rejections, List<Conflict> conflicts, @Nullable Obstacle obstacle) {}

    private record Entry(ConsumerRecord<byte[], byte[]> record, @Nullable String defect) {}

    private final QueuedIndex index;
    private final List<Entry> entries = new ArrayList<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private int actions;

    /** Takes records from the start of {@code pending}, at most {@code limit}. */
    Batch(QueuedIndex index, List<ConsumerRecord<byte[], byte[]>> pending, int limit) {
        this.index = index;
        for (var record : pending) {
            if (entries.size() == limit || body.size() >= FULL_BYTES) {
                break;
            }
            var defect = RecordFormat.findDefect(record, index.topic().partitions());
            entries.add(new Entry(record, defect.orElse(null)));
            if (defect.isEmpty()) {
                append(record);
            }
        }
    }

    private void append(ConsumerRecord<byte[], byte[]> record) {
        actions++;
        body.writeBytes(
                (record.value() == null ? "{\"delete\":{\"_id\":\"" : "{\"index\":{\"_id\":\"").getBytes(UTF_8));
        body.writeBytes(JsonStringEncoder.getInstance().quoteAsUTF8(new String(record.key(), UTF_8)));
        body.writeBytes(("\",\"version_type\":\"external\",\"version\":" + index.version(record.offset()) + "}}\n")
                .getBytes(UTF_8));
        if (record.value() != null) {
            body.writeBytes(onOneLine(record.value()));
            body.write('\n');
        }
    }

    /** Valid JSON has line breaks only between tokens. Writing it again instead could change its numbers. */
    private static byte[] onOneLine(byte[] json) {
        byte[] line = json.clone();
        for (int i = 0; i < line.length; i++) {
            if (line[i] == '\n' || line[i] == '\r') {
                line[i] = ' ';
            }
        }
        return line;
    }

    int size() {
        return entries.size();
    }

    /** False if every record has a defect. */
    boolean hasActions() {
        return actions > 0;
    }

    byte[] body() {
        return body.toByteArray();
    }

    /** The result if nothing can be sent: every record has a defect, or the only one is too large. */
    Result rejectAll() {
        String tooLarge = "the document is larger than http.max_content_length of the cluster";
        var rejections = entries.stream()
                .map(entry -> new Rejection(entry.record(), Objects.requireNonNullElse(entry.defect(), tooLarge)))
                .toList();
        return new Result(size(), rejections, List.of(), null);
    }

    /**
     * Reads the body of a successful bulk response.
     *
     * @param expectedIndex the index that was inspected
     */
    Result evaluate(JsonNode response, String expectedIndex) {
        var items = response.path("items")
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .map(item -> new Answer(item.path("status").asInt(), item))
                .collect(Collectors.toCollection(ArrayDeque::new));
        if (items.size() != actions) {
            return new Result(0, List.of(), List.of(), Obstacle.Kind.UNAVAILABLE
                    .because("the cluster answers " + items.size() + " of " + actions + " writes"));
        }
        var rejections = new ArrayList<Rejection>();
        var conflicts = new ArrayList<Conflict>();
        for (int finished = 0; finished < size(); finished++) {
            var entry = entries.get(finished);
            if (entry.defect() != null) {
                rejections.add(new Rejection(entry.record(), entry.defect()));
                continue;
            }
            var item = items.remove();
            var obstacle = findObstacle(item, expectedIndex);
            if (obstacle.isPresent()) {
                return new Result(finished, rejections, conflicts, obstacle.get());
            }
            if (blamesDocument(item)) {
                rejections.add(new Rejection(entry.record(), item.error()));
            }
            storedVersion(item).filter(stored -> stored > index.version(entry.record().offset()))
                    .ifPresent(stored -> conflicts.add(new Conflict(entry.record(), stored)));
        }
        return new Result(size(), rejections, conflicts, null);
    }

    private static Optional<Obstacle> findObstacle(Answer item, String expectedIndex) {
        if (blamesDocument(item)) {
            return Optional.empty();
        }
        // A 404 without an error is the delete of a document that does not exist.
        boolean isApplied = item.isSuccess() || (item.status() == 404 && !item.body().has("error"));
        if (!isApplied && storedVersion(item).isEmpty()) {
            return Optional.of(item.obstacle());
        }
        String actual = item.body().at(isApplied ? "/_index" : "/error/index").asText();
        return actual.equals(expectedIndex)
                ? Optional.empty()
                : Optional.of(Obstacle.Kind.UNSAFE.because("a write went to index " + actual + " instead of "
                        + expectedIndex + ". Check the alias and the ingest pipeline"));
    }

    private static boolean blamesDocument(Answer item) {
        return item.status() == 400
                && (DOCUMENT_ERRORS.contains(item.errorType()) || (item.errorType().equals("illegal_argument_exception")
                        && DOCUMENT_REASONS.matcher(item.error()).find()));
    }

    /** Empty unless the item is a version conflict. */
    private static Optional<Long> storedVersion(Answer item) {
        if (item.status() != 409) {
            return Optional.empty();
        }
        var version = STORED_VERSION.matcher(item.body().at("/error/reason").asText());
        return version.lookingAt() ? Optional.of(Long.valueOf(version.group(1))) : Optional.empty();
    }
}
