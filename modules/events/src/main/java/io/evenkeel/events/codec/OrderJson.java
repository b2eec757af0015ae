package io.evenkeel.events.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.order.Expiry;
import io.evenkeel.core.order.Instruction;
import io.evenkeel.core.order.Instruction.Acknowledge;
import io.evenkeel.core.order.Instruction.Approve;
import io.evenkeel.core.order.Instruction.Replace;
import io.evenkeel.core.order.Instruction.Resume;
import io.evenkeel.core.order.Instruction.Switch;
import io.evenkeel.core.order.Instruction.Unblock;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OrderRelease;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrderRecord;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes overrides and operator commands as JSON. All other events are Avro, which needs a schema registry,
 * but an operator must be able to intervene as long as Kafka works (docs/decisions/0045). Readers ignore unknown
 * fields.
 */
public final class OrderJson {

    private static final String LASTS = "lasts";
    private static final String RELEASED = "released";
    private static final String VERIFIED = "verified";
    private static final String SILENCE = "silence";

    /** The longest accepted duration. Rules add durations to timestamps, which must not overflow. */
    private static final Duration LONGEST = ChronoUnit.CENTURIES.getDuration();

    private OrderJson() {}

    /** Whether an event is written as JSON. */
    public static boolean writes(Object event) {
        return event instanceof StandingOrderRecord || event instanceof OneTimeOrder;
    }

    /** Whether a record is JSON. Avro in Confluent's format begins with a zero byte. */
    public static boolean wrote(byte[] value) {
        return value.length > 0 && value[0] == '{';
    }

    public static byte[] written(Object event) {
        try {
            return Json.bytes(switch (event) {
                case StandingOrder order -> fields(order);
                case OrderRelease release -> fields(release);
                case OneTimeOrder order -> fields(order);
                default ->
                    throw new IllegalArgumentException("not an override or command: " + event.getClass().getName());
            });
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("texts and numbers are always JSON", impossible);
        }
    }

    private static Map<String, Object> fields(StandingOrder order) {
        var fields = new LinkedHashMap<String, Object>();
        if (order.id() != null) {
            fields.put("id", order.id());
        }
        fields.put("kind", order.kind().name());
        fields.put("subject", order.subject().toString());
        fields.putAll(fields(order.by()));
        fields.put("reason", order.reason());
        fields.put("sentAt", order.setAt().toString());
        order.lasting().ifPresent(lasting -> fields.put(LASTS, lasting.toString()));
        if (order instanceof StandingOrder.Hold hold) {
            fields.put(SILENCE, hold.silencing());
        }
        return fields;
    }

    private static Map<String, Object> fields(OrderRelease release) {
        var fields = new TreeMap<String, Object>(Map.of(RELEASED, release.key(), "reason", release.reason()));
        fields.putAll(fields(release.by()));
        return fields;
    }

    private static Map<String, Object> fields(Author author) {
        return new TreeMap<>(Map.of("by", author.name(), VERIFIED, author.verified()));
    }

    private static Map<String, Object> fields(OneTimeOrder order) {
        var fields = new TreeMap<String, Object>(Map.of("id", order.id(), "reason", order.reason(), "sentAt",
                order.givenAt().toString(), LASTS, Duration.between(order.givenAt(), order.expiresAt()).toString()));
        fields.putAll(fields(order.by()));
        fields.putAll(switch (order.instruction()) {
            case Approve approve -> fields(approve);
            case Acknowledge(var incident) -> Map.of("order", "ACKNOWLEDGE", "incident", incident);
            case Instruction.Note(var change) -> Map.of("order", "NOTE", "change", change);
            case Resume(var subject) -> Map.of("order", "RESUME", "subject", subject.toString());
            case Unblock(var incident, var subject, var forced) -> Map.of("order", "UNBLOCK", "incident", incident,
                    "subject", subject, "forced", forced.stream().map(GateName::label).toList());
            case Switch move -> fields("SWITCH", move, move.to(), move.within());
            case Replace replace -> fields("REPLACE", replace, replace.instance(), replace.within());
        });
        return fields;
    }

    private static Map<String, Object> fields(Approve approve) {
        var fields = new TreeMap<String, Object>(
                Map.of("order", "APPROVE", "incident", approve.incident(), "subject", approve.subject()));
        if (approve.version() != null) {
            fields.put("version", approve.version());
        }
        return fields;
    }

    private static Map<String, Object> fields(String order, Instruction.Start start, String target, Duration within) {
        return Map.of("order", order, "incident", start.incident(), "subject", start.subject(), "target", target,
                "forced", start.forced().stream().map(GateName::label).toList(), "within", within.toString());
    }

    /**
     * Parses an override, a release or an operator command.
     *
     * @throws UndecodableEventException if the value is none of these, or is of a kind that this version does not know
     */
    public static Object read(byte[] value) {
        var json = Json.tree(new String(value, StandardCharsets.UTF_8));
        try {
            return json.has("order") ? oneTime(json) : standing(json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new UndecodableEventException(Reason.REJECTED, "invalid override or command: " + e.getMessage(), e);
        }
    }

    private static StandingOrderRecord standing(JsonNode json) {
        if (json.has(RELEASED)) {
            return new OrderRelease(text(json, RELEASED), author(json), text(json, "reason"));
        }
        var sent = Instant.parse(text(json, "sentAt"));
        var expiry = json.has(LASTS) ? new Expiry.At(sent.plus(duration(json, LASTS))) : Expiry.never();
        var kind = StandingOrder.Kind.valueOf(text(json, "kind"));
        var terms = new StandingOrder.Terms(id(json), kind.subject(text(json, "subject")),
                text(json, "by").isBlank() ? Author.UNKNOWN : author(json), text(json, "reason"), sent, expiry);

        return kind == StandingOrder.Kind.HOLD
                ? new StandingOrder.Hold(terms, json.path(SILENCE).asBoolean())
                : kind.with(terms);
    }

    private static Author author(JsonNode json) {
        return new Author(text(json, "by"), json.path(VERIFIED).booleanValue());
    }

    private static @Nullable String id(JsonNode json) {
        String id = json.path("id").asText("");
        return id.isEmpty() ? null : id;
    }

    private static OneTimeOrder oneTime(JsonNode json) {
        var sent = Instant.parse(text(json, "sentAt"));
        return new OneTimeOrder(text(json, "id"), instruction(json), author(json), text(json, "reason"), sent,
                sent.plus(duration(json, LASTS)));
    }

    private static Instruction instruction(JsonNode json) {
        String incident = text(json, "incident");
        String subject = text(json, "subject");
        return switch (text(json, "order")) {
            case "APPROVE" ->
                new Approve(incident, subject, json.has("version") ? json.path("version").asLong() : null);
            case "ACKNOWLEDGE" -> new Acknowledge(incident);
            case "NOTE" -> new Instruction.Note(text(json, "change"));
            case "RESUME" -> new Resume(Subject.parse(subject));
            case "UNBLOCK" -> new Unblock(incident, subject, forced(json));
            case "SWITCH" ->
                new Switch(incident, subject, text(json, "target"), forced(json), duration(json, "within"));
            case "REPLACE" ->
                new Replace(incident, subject, text(json, "target"), forced(json), duration(json, "within"));
            default -> throw new IllegalArgumentException("unknown kind " + text(json, "order"));
        };
    }

    private static List<GateName> forced(JsonNode json) {
        return json.path("forced")
                .valueStream()
                .map(gate -> GateName.parse(gate.asText()).orElse(GateName.UNKNOWN))
                .toList();
    }

    private static Duration duration(JsonNode json, String field) {
        var duration = Duration.parse(text(json, field));
        if (duration.compareTo(LONGEST) > 0 || duration.compareTo(LONGEST.negated()) < 0) {
            throw new IllegalArgumentException(field + " must be at most 100 years, was " + duration);
        }
        return duration;
    }

    private static String text(JsonNode json, String field) {
        return json.path(field).asText();
    }
}
