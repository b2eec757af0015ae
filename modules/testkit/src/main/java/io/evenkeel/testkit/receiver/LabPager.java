package io.evenkeel.testkit.receiver;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A pager with PagerDuty's Events API v2. It rejects what PagerDuty rejects. Thread-safe.
 *
 * @see <a href="https://developer.pagerduty.com/docs/events-api-v2/trigger-events/">trigger events</a>
 */
public final class LabPager {

    /** 32 characters, as routing keys are. */
    public static final String ROUTING_KEY = "0123456789abcdef0123456789abcdef";
    private static final Logger LOG = LoggerFactory.getLogger(LabPager.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> ACTIONS = Set.of("trigger", "acknowledge", "resolve");
    private static final Set<String> SEVERITIES = Set.of("critical", "error", "warning", "info");

    private final List<Page> pages = new CopyOnWriteArrayList<>();
    private final List<String> links = new CopyOnWriteArrayList<>();
    private final Set<String> open = ConcurrentHashMap.newKeySet();

    /**
     * @param action trigger, acknowledge or resolve
     * @param key of the alert
     * @param payload missing unless it is a trigger
     * @param rang whether a person was called. A trigger for an alert that is open or acknowledged calls nobody
     */
    public record Page(String action, String key, JsonNode payload, boolean rang, Instant receivedAt) {

        public String summary() {
            return payload.path("summary").asText();
        }

        /** Whether it wakes the person on call. */
        public boolean isUrgent() {
            return rang && payload.path("severity").asText().equals("critical");
        }

        /** An incident that gets worse has several alerts. */
        public String incident() {
            return key.replaceFirst("/page-[0-9]+$", "");
        }
    }

    /** All so far, in order. */
    public List<Page> pages() {
        return List.copyOf(pages);
    }

    /** The links of all pages so far, in order. */
    public List<String> links() {
        return List.copyOf(links);
    }

    void onEvent(HttpExchange exchange) throws IOException {
        var wrong = taken(exchange);
        LabReceiver.answer(exchange, wrong.isEmpty() ? 202 : 400, JSON.writeValueAsString(wrong.isEmpty()
                ? Map.of("status", "success", "message", "Event processed", "dedup_key", pages.getLast().key())
                : Map.of("status", "invalid event", "message", "Event object is invalid", "errors", List.of(wrong))));
    }

    /** Returns what is wrong with the event, or an empty text. */
    private String taken(HttpExchange exchange) throws IOException {
        JsonNode event;
        try {
            event = JSON.readTree(exchange.getRequestBody());
        } catch (JsonProcessingException e) {
            return "no JSON";
        }
        LOG.atInfo().setMessage("pager received").addKeyValue("event", event).log();
        String action = event.path("event_action").asText();
        var payload = event.path("payload");
        if (!event.path("routing_key").asText().equals(ROUTING_KEY)) {
            return "'routing_key' is unknown";
        }
        if (!ACTIONS.contains(action) || event.path("dedup_key").asText().isEmpty()
                || event.path("dedup_key").asText().length() > 255) {
            return "'event_action' or 'dedup_key' is wrong";
        }
        if (action.equals("trigger") && (payload.path("summary").asText().isEmpty()
                || payload.path("summary").asText().length() > 1024 || payload.path("source").asText().isEmpty()
                || !SEVERITIES.contains(payload.path("severity").asText()))) {
            return "'payload' lacks a summary, a source or a severity";
        }
        String key = event.path("dedup_key").asText();
        if (action.equals("resolve")) {
            open.remove(key);
        }
        links.addAll(event.path("links").findValuesAsText("href"));
        pages.add(new Page(action, key, payload, action.equals("trigger") && open.add(key), Instant.now()));
        return "";
    }
}
