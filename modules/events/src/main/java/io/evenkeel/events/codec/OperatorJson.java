package io.evenkeel.events.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.Expiry;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.Instruction.Acknowledge;
import io.evenkeel.core.operator.Instruction.Approve;
import io.evenkeel.core.operator.Instruction.Replace;
import io.evenkeel.core.operator.Instruction.Resume;
import io.evenkeel.core.operator.Instruction.Switch;
import io.evenkeel.core.operator.Instruction.Unblock;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.OverrideRecord;
import io.evenkeel.core.operator.OverrideRelease;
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
 * but an operator must be able to intervene as long as Kafka works. Readers ignore unknown fields.
 */
public final class OperatorJson {

    private static final String LASTS = "lasts";
    private static final String RELEASED = "released";
    private static final String VERIFIED = "verified";
    private static final String SILENCE = "silence";

    /** The longest accepted duration. Rules add durations to timestamps, which must not overflow. */
    private static final Duration LONGEST = ChronoUnit.CENTURIES.getDuration();

    private OperatorJson() {}

    /** Whether an event is written as JSON. */
    public static boolean writes(Object event) {
        return event instanceof OverrideRecord || event instanceof OperatorCommand;
    }

    /** Whether a record is JSON. Avro in Confluent's format begins with a zero byte. */
    public static boolean wrote(byte[] value) {
        return value.length > 0 && value[0] == '{';
    }

    public static byte[] written(Object event) {
        try {
            return Json.bytes(switch (event) {
                case OperatorOverride override -> fields(override);
                case OverrideRelease release -> fields(release);
                case OperatorCommand operatorCommand -> fields(operatorCommand);
                default ->
                    throw new IllegalArgumentException("not an override or command: " + event.getClass().getName());
            });
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("texts and numbers are always JSON", impossible);
        }
    }

    private static Map<String, Object> fields(OperatorOverride override) {
        var fields = new LinkedHashMap<String, Object>();
        if (override.id() != null) {
            fields.put("id", override.id());
        }
        fields.put("kind", override.kind().name());
        fields.put("subject", override.subject().toString());
        fields.putAll(fields(override.by()));
        fields.put("reason", override.reason());
        fields.put("sentAt", override.setAt().toString());
        override.lasting().ifPresent(lasting -> fields.put(LASTS, lasting.toString()));
        if (override instanceof OperatorOverride.Hold hold) {
            fields.put(SILENCE, hold.silencing());
        }
        return fields;
    }

    private static Map<String, Object> fields(OverrideRelease release) {
        var fields = new TreeMap<String, Object>(Map.of(RELEASED, release.key(), "reason", release.reason()));
        fields.putAll(fields(release.by()));
        return fields;
    }

    private static Map<String, Object> fields(Author author) {
        return new TreeMap<>(Map.of("by", author.name(), VERIFIED, author.verified()));
    }

    private static Map<String, Object> fields(OperatorCommand operatorCommand) {
        var fields = new TreeMap<String, Object>(Map.of("id", operatorCommand.id(), "reason", operatorCommand.reason(),
                "sentAt", operatorCommand.givenAt().toString(), LASTS,
                Duration.between(operatorCommand.givenAt(), operatorCommand.expiresAt()).toString()));
        fields.putAll(fields(operatorCommand.by()));
        fields.putAll(switch (operatorCommand.instruction()) {
            case Approve approve -> fields(approve);
            case Acknowledge(var incident) -> Map.of("command", "ACKNOWLEDGE", "incident", incident);
            case Instruction.Note(var change) -> Map.of("command", "NOTE", "change", change);
            case Resume(var subject) -> Map.of("command", "RESUME", "subject", subject.toString());
            case Unblock(var incident, var subject, var forced) -> Map.of("command", "UNBLOCK", "incident", incident,
                    "subject", subject, "forced", forced.stream().map(GateName::label).toList());
            case Switch move -> fields("SWITCH", move, move.to(), move.within());
            case Replace replace -> fields("REPLACE", replace, replace.instance(), replace.within());
        });
        return fields;
    }

    private static Map<String, Object> fields(Approve approve) {
        var fields = new TreeMap<String, Object>(
                Map.of("command", "APPROVE", "incident", approve.incident(), "subject", approve.subject()));
        if (approve.version() != null) {
            fields.put("version", approve.version());
        }
        return fields;
    }

    private static Map<String, Object> fields(String kind, Instruction.Start start, String target, Duration within) {
        return Map.of("command", kind, "incident", start.incident(), "subject", start.subject(), "target", target,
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
            return json.has("command") ? command(json) : overrideRecord(json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new UndecodableEventException(Reason.REJECTED, "invalid override or command: " + e.getMessage(), e);
        }
    }

    private static OverrideRecord overrideRecord(JsonNode json) {
        if (json.has(RELEASED)) {
            return new OverrideRelease(text(json, RELEASED), author(json), text(json, "reason"));
        }
        var sent = Instant.parse(text(json, "sentAt"));
        var expiry = json.has(LASTS) ? new Expiry.At(sent.plus(duration(json, LASTS))) : Expiry.never();
        var kind = OperatorOverride.Kind.valueOf(text(json, "kind"));
        var terms = new OperatorOverride.Terms(id(json), kind.subject(text(json, "subject")),
                text(json, "by").isBlank() ? Author.UNKNOWN : author(json), text(json, "reason"), sent, expiry);

        return kind == OperatorOverride.Kind.HOLD
                ? new OperatorOverride.Hold(terms, json.path(SILENCE).asBoolean())
                : kind.with(terms);
    }

    private static Author author(JsonNode json) {
        return new Author(text(json, "by"), json.path(VERIFIED).booleanValue());
    }

    private static @Nullable String id(JsonNode json) {
        String id = json.path("id").asText("");
        return id.isEmpty() ? null : id;
    }

    private static OperatorCommand command(JsonNode json) {
        var sent = Instant.parse(text(json, "sentAt"));
        return new OperatorCommand(text(json, "id"), instruction(json), author(json), text(json, "reason"), sent,
                sent.plus(duration(json, LASTS)));
    }

    private static Instruction instruction(JsonNode json) {
        String incident = text(json, "incident");
        String subject = text(json, "subject");
        return switch (text(json, "command")) {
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
            default -> throw new IllegalArgumentException("unknown kind " + text(json, "command"));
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
