package io.evenkeel.channels.content;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Renders a notification as plain text, for SNS and webhooks. Lines end with a line feed. */
public final class PlainText {

    /**
     * Longer lines are truncated, because RFC 5322 allows only 998 bytes per line of an email, and SNS does not fold
     * the lines of the emails that it sends.
     */
    private static final int MAX_LINE = 900;

    private final List<String> lines = new ArrayList<>();

    private PlainText() {}

    public static String of(Content content) {
        var text = new PlainText();
        text.paragraph(List.of(content.headline()));
        text.paragraph(content.summary() == null ? List.of() : List.of(content.summary()));
        text.paragraph(content.links().stream().map(link -> link.text() + ": " + link.url()).toList());
        text.paragraph(Stream
                .concat(Stream.ofNullable(content.runOn()), content.commands().stream().map(command -> "  " + command))
                .toList());
        text.paragraph(facts(content.facts()));
        content.items().forEach(item -> text.paragraph(item(item)));
        text.paragraph(content.more() == null ? List.of() : List.of(content.more()));
        text.lines.add("-- evenkeel, " + content.footer());
        return String.join("\n", text.lines.stream().map(line -> TextLimits.cut(line, MAX_LINE)).toList()) + "\n";
    }

    private void paragraph(List<String> more) {
        if (!more.isEmpty()) {
            lines.addAll(more);
            lines.add("");
        }
    }

    private static List<String> facts(List<Content.Fact> facts) {
        int width = facts.stream().mapToInt(fact -> fact.name().length()).max().orElse(0);
        return facts.stream()
                .map(fact -> fact.name() + ":" + " ".repeat(width - fact.name().length() + 1) + fact.value())
                .toList();
    }

    private static List<String> item(Content.Item item) {
        var lines = new ArrayList<>(List.of(item.title(), "  " + item.when()));
        item.lines().forEach(line -> lines.add("  - " + line));
        return lines;
    }
}
