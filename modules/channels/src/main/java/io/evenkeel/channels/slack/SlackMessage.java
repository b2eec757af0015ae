package io.evenkeel.channels.slack;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.channels.content.Content;
import io.evenkeel.channels.content.TextLimits;
import io.evenkeel.core.notification.Notification;
import java.util.ArrayList;
import java.util.stream.Stream;

/**
 * Formats a notification as a Block Kit message. The limits come from Slack's reference pages for the blocks "header"
 * (150 characters), "section" (text 3000, 10 fields of 2000) and "context" (10 elements), and for "Blocks" (50 per
 * message).
 */
final class SlackMessage {

    static final int MAX_HEADER = 150;
    static final int MAX_TEXT = 3000;
    static final int MAX_FIELDS = 10;

    private static final ObjectMapper JSON = new ObjectMapper();

    private SlackMessage() {}

    /**
     * Returns the JSON of the message. Besides the blocks, it has the headline in the field {@code text}, for lock
     * screens and screen readers.
     */
    static ObjectNode of(Notification notification) {
        var content = Content.of(notification);
        var message = JSON.createObjectNode().put("text", Mrkdwn.line(content.headline()));
        var blocks = message.putArray("blocks");
        header(blocks, TextLimits.cut(symbol(notification) + " " + content.headline(), MAX_HEADER));
        if (content.summary() != null) {
            section(blocks, Mrkdwn.line(content.summary()));
        }
        // The links come before the details, so that a phone shows them without scrolling.
        if (!content.links().isEmpty()) {
            section(blocks, Mrkdwn.joined(content.links().stream().map(Mrkdwn::link).toList(), MAX_TEXT));
        }
        if (!content.commands().isEmpty()) {
            section(blocks, Mrkdwn
                    .joined(Stream
                            .concat(Stream.ofNullable(content.runOn()).map(Mrkdwn::line),
                                    content.commands().stream().map(Mrkdwn::code))
                            .toList(), MAX_TEXT));
        }
        fields(blocks, content);
        if (!content.items().isEmpty()) {
            blocks.addObject().put("type", "divider");
        }
        content.items().forEach(item -> section(blocks, text(item)));
        if (content.more() != null) {
            section(blocks, "*" + Mrkdwn.line(content.more()) + "*");
        }

        var context = blocks.addObject().put("type", "context");
        mrkdwn(context.putArray("elements").addObject(), Mrkdwn.line(content.footer()));
        return message;
    }

    private static String symbol(Notification notification) {
        return switch (notification.kind()) {
            case FIRING, UPDATED, REMINDER -> switch (notification.severity()) {
                case PAGE -> ":rotating_light:";
                case WARN -> ":warning:";
                case INFO -> ":information_source:";
            };
            case ACKNOWLEDGED -> ":eyes:";
            case RESOLVED -> ":white_check_mark:";
            case TEST, EVENT, HEARTBEAT -> ":information_source:";
        };
    }

    private static void header(ArrayNode blocks, String text) {
        blocks.addObject()
                .put("type", "header")
                .putObject("text")
                .put("type", "plain_text")
                .put("text", text)
                .put("emoji", true);
    }

    private static void fields(ArrayNode blocks, Content content) {
        if (content.facts().isEmpty()) {
            return;
        }
        var fields = blocks.addObject().put("type", "section").putArray("fields");
        content.facts()
                .stream()
                .limit(MAX_FIELDS)
                .forEach(fact -> mrkdwn(fields.addObject(), "*" + Mrkdwn.escaped(TextLimits.cut(fact.name(), 50))
                        + "*\n" + Mrkdwn.escaped(TextLimits.cut(fact.value(), 300))));
    }

    private static String text(Content.Item item) {
        var lines = new ArrayList<String>();
        lines.add("*" + Mrkdwn.line(item.title()) + "*");
        lines.add("_" + Mrkdwn.line(item.when()) + "_");
        item.lines().forEach(line -> lines.add("\u2022 " + Mrkdwn.line(line)));
        return Mrkdwn.joined(lines, MAX_TEXT);
    }

    private static void section(ArrayNode blocks, String text) {
        mrkdwn(blocks.addObject().put("type", "section").putObject("text"), text);
    }

    private static void mrkdwn(ObjectNode node, String text) {
        node.put("type", "mrkdwn").put("text", text);
    }
}
