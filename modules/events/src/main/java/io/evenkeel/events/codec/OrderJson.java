package io.evenkeel.events.codec;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OperationOptions;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Orders of operators as JSON. All other events are Avro, which needs a schema registry: an order must work as long as
 * Kafka does (docs/decisions/0045). Readers ignore fields that they do not know.
 */
public final class OrderJson {

    private static final String LASTS = "lasts";
    private static final String RELEASED = "released";

    private OrderJson() {}

    /** Whether an event is written as JSON. */
    public static boolean writes(Object event) {
        return event instanceof StandingOrder || event instanceof OneTimeOrder;
    }

    /** Whether a record is JSON. Avro in Confluent's format begins with a zero byte. */
    public static boolean wrote(byte[] value) {
        return value.length > 0 && value[0] == '{';
    }

    public static byte[] written(Object event) {
        try {
            return Json.bytes(switch (event) {
                case StandingOrder order -> fields(order);
                case OneTimeOrder order -> fields(order);
                default -> throw new IllegalArgumentException("no order: " + event.getClass().getName());
            });
        } catch (JsonProcessingException impossible) {
            throw new IllegalStateException("texts and numbers are always JSON", impossible);
        }
    }

    private static Map<String, Object> fields(StandingOrder order) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("id", order.id());
        fields.put("kind", order.kind().name());
        fields.put("subject", order.subject());
        fields.put("by", order.by());
        fields.put("reason", order.reason());
        fields.put("sentAt", order.setAt().toString());
        if (order.expiresAt().equals(Instant.EPOCH)) {
            fields.put(RELEASED, true);
        } else if (!order.expiresAt().equals(Instant.MAX)) {
            fields.put(LASTS, Duration.between(order.setAt(), order.expiresAt()).toString());
        }
        return fields;
    }

    private static Map<String, Object> fields(OneTimeOrder order) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put("id", order.id());
        fields.put("order", order.kind().name());
        fields.put("incident", order.incident());
        fields.put("subject", order.subject());
        fields.put("by", order.by());
        fields.put("reason", order.reason());
        fields.put("sentAt", order.givenAt().toString());
        fields.put(LASTS, Duration.between(order.givenAt(), order.expiresAt()).toString());
        fields.put("version", order.version());
        var options = order.options();
        if (options != null) {
            fields.put("target", options.target());
            fields.put("forced", options.forced().stream().map(GateName::label).toList());
            fields.put("within", options.within().toString());
        }
        return fields;
    }

    /** @throws UndecodableEventException for anything else, and for a kind that this version does not know */
    public static Object read(byte[] value) {
        var json = Json.tree(new String(value, StandardCharsets.UTF_8));
        try {
            return json.has("order") ? oneTime(json) : standing(json);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new UndecodableEventException(Reason.REJECTED, "no order: " + e.getMessage(), e);
        }
    }

    private static StandingOrder standing(JsonNode json) {
        var sent = Instant.parse(text(json, "sentAt"));
        return new StandingOrder(text(json, "id"), StandingOrder.Kind.valueOf(text(json, "kind")),
                text(json, "subject"), text(json, "by"), text(json, "reason"), sent, expiry(json, sent));
    }

    private static Instant expiry(JsonNode json, Instant sent) {
        if (json.path(RELEASED).asBoolean()) {
            return Instant.EPOCH;
        }
        return json.has(LASTS) ? sent.plus(Duration.parse(text(json, LASTS))) : Instant.MAX;
    }

    private static OneTimeOrder oneTime(JsonNode json) {
        var sent = Instant.parse(text(json, "sentAt"));
        return new OneTimeOrder(text(json, "id"), OneTimeOrder.Kind.valueOf(text(json, "order")),
                text(json, "incident"), text(json, "subject"), text(json, "by"), text(json, "reason"), sent,
                sent.plus(Duration.parse(text(json, LASTS))), json.path("version").asLong(),
                json.has("target") ? options(json) : null);
    }

    private static OperationOptions options(JsonNode json) {
        var forced = json.path("forced")
                .valueStream()
                .map(gate -> GateName.parse(gate.asText()).orElse(GateName.UNKNOWN))
                .toList();
        return new OperationOptions(text(json, "target"), forced, Duration.parse(text(json, "within")));
    }

    private static String text(JsonNode json, String field) {
        return json.path(field).asText();
    }
}
