package io.evenkeel.drills.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.text.Product;
import io.evenkeel.core.text.ReportTimes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders a report as one self-contained HTML file, without scripts or references to other files. */
public record ReportPage(Report report) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    public String html() {
        var verdict = report.verdict();
        return """
                <!doctype html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
                <title>%1$s</title>
                <style>%2$s</style>
                </head>
                <body>
                <main>
                <header><h1>%1$s</h1>%3$s</header>
                <p>%4$s</p>
                <p class="muted">%5$s</p>
                %6$s
                </main>
                </body>
                </html>
                """.formatted(escape(report.title()), style(),
                verdict == null ? "" : badge(verdict == DrillRun.Status.PASSED, verdict.name()),
                escape(report.description()), escape(facts()),
                join(report.reasons(), reason -> "<p class=\"reason\">" + escape(reason) + "</p>")
                        + join(report.notes(), note -> "<p>" + escape(note) + "</p>") + objectives() + stages()
                        + clients() + timeline());
    }

    private String facts() {
        return "Began at %s, and took %s. Pages: %d. Actions on AWS: %d. Id: %s. Written by %s.".formatted(
                TIME.format(report.startedAt()), ReportTimes.length(report.length()), report.course().pages(),
                report.course().actions(), report.id(), Product.NAME_AND_VERSION);
    }

    private String objectives() {
        return section("Objectives",
                table(List.of("Objective", "Limit", "Measured", "Result"), report.objectives(),
                        objective -> List.of(escape(objective.name()), seconds(objective.limit()),
                                seconds(objective.measured()),
                                badge(objective.isMet(), objective.isMet() ? "met" : "missed"))));
    }

    private String stages() {
        var stages = report.course().stages();
        var bars = new StringBuilder();
        var previous = Duration.ZERO;
        for (var reached : stages) {
            double total = Math.max(1, stages.getLast().after().toMillis());
            bars.append(String.format(Locale.ROOT,
                    "<tr><th scope=\"row\">%s</th><td>%s</td><td class=\"track\"><i style=\"margin-left:%.1f%%;width:%.1f%%\"></i></td></tr>%n",
                    reached.stage().title(), seconds(reached.after()), 100 * previous.toMillis() / total,
                    100 * reached.after().minus(previous).toMillis() / total));
            previous = reached.after();
        }
        return section("Stages, since the fault",
                stages.isEmpty() ? "" : "<table class=\"stages\">\n" + bars + "</table>");
    }

    private String clients() {
        if (report.clients().isEmpty()) {
            return report.verdict() == null
                    ? section("Clients",
                            "<p class=\"muted\">Evenkeel has no data on client errors or lost writes for an incident. A drill measures both.</p>")
                    : "";
        }
        String outages = table(List.of("Client", "Outage", "During failback", "Moves until recovery"), report.clients(),
                client -> List.of(escape(client.name()), seconds(client.outage()), seconds(client.outageOnWayBack()),
                        Objects.toString(client.moves(), "not measured")));
        String searches = table(List.of("Client", "Searches", "Failed", "Fallback", "Outdated", "Longest pause"),
                report.clients(),
                client -> List.of(escape(client.name()), client.reads().total(), client.reads().failed(),
                        client.reads().fallback(), client.reads().outdated(), seconds(client.reads().longestPause())));
        String writes = table(List.of("Client", "Writes", "Acknowledged", "Failed", "Lost", "Doubled", "Late"),
                report.clients(),
                client -> List.of(escape(client.name()), client.kind().label(), client.writes().acknowledged(),
                        client.writes().failed(), client.writes().describeLost(), client.writes().doubled(),
                        client.writes().late()));
        return section("Success rate of the clients",
                join(report.clients(),
                        client -> "<h3>" + escape(client.name()) + "</h3>" + new SuccessChart(client.seconds()).svg())
                        + SuccessChart.LEGEND)
                + section("What the clients saw", outages + searches + writes
                        + """
                                <p class="muted">Each client sends five searches and five numbered writes per second. An outage lasts from a failed call until the next one that works. \
                                A failed write counts as outage, not as lost. A write is lost if it was acknowledged, and missing after the recovery. It is late if searches found it only after 10 s. \
                                A fallback is a search that the passive cluster served. Search results are outdated if they lack a write that is 10 s old. Neither is a failure. \
                                The client 'plain' is the official Java client, and the objectives do not apply to it. It keeps its connections when traffic moves, so its outage may end only because the drill restarts it: see the timeline.</p>""");
    }

    private String timeline() {
        return section("Timeline", table(List.of("After", "Source", "Event"), report.course().timeline(),
                entry -> List.of(seconds(entry.after()), entry.source(), escape(entry.text()))));
    }

    private static String section(String title, String body) {
        return body.isEmpty() ? "" : "<section><h2>" + title + "</h2>\n" + body + "</section>\n";
    }

    /**
     * Renders an HTML table, or an empty string if there are no rows.
     *
     * @param cells returns the cells of a row as HTML, which this method does not escape
     */
    private static <T> String table(List<String> headings, List<T> rows, Function<T, List<Object>> cells) {
        return rows.isEmpty()
                ? ""
                : "<table><thead><tr>" + join(headings, heading -> "<th>" + heading + "</th>") + "</tr></thead>\n"
                        + join(rows,
                                row -> "<tr>" + join(cells.apply(row), cell -> "<td>" + cell + "</td>") + "</tr>\n")
                        + "</table>\n";
    }

    private static <T> String join(List<T> items, Function<T, String> html) {
        return items.stream().map(html).collect(Collectors.joining());
    }

    private static String badge(boolean good, String text) {
        return "<b class=\"badge " + (good ? "good" : "bad") + "\">" + text + "</b>";
    }

    private static String seconds(Duration time) {
        return ReportTimes.seconds(time).replace(" ", "&nbsp;");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }

    private static String style() {
        try (var css = Objects.requireNonNull(ReportPage.class.getResourceAsStream("report.css"))) {
            return new String(css.readAllBytes(), UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
