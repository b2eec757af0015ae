package io.evenkeel.lab.scenario;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.text.ReportTimes;
import io.evenkeel.testkit.receiver.LabPager.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Shows what the lab's pager has received, as the person on call would read it. */
final class PageText {

    private static final int MAX_DETAILS = 2;
    private static final String MARGIN = "  | ";
    /** As many words as fit into 100 columns, with the margin. A longer word stays whole. */
    private static final Pattern LINE = Pattern.compile("\\S(.{0,94}\\S)?(?=\\s|$)|\\S+");

    private PageText() {}

    /** The page about the failed primary, otherwise the first urgent page. */
    static Optional<Page> choose(List<Page> pages) {
        return pages.stream()
                .filter(page -> NotificationChecks.isPageFor(page, AlertName.CLUSTER_FAILED))
                .findFirst()
                .or(() -> pages.stream().filter(Page::isUrgent).findFirst());
    }

    /** The {@linkplain #choose chosen} page, and its last update. Empty without a page. */
    static List<String> of(List<Page> pages, Instant fault) {
        var urgent = choose(pages);
        if (urgent.isEmpty()) {
            return List.of();
        }
        var page = urgent.get();
        var details = page.payload().path("custom_details");
        var lines = new ArrayList<String>();
        lines.add("The person on call got this page after " + seconds(fault, page) + ":");
        quote(page.summary(), lines);
        details.at("/alerts/0/lines").valueStream().limit(MAX_DETAILS).forEach(line -> quote(line.asText(), lines));
        details.path("next").forEach(command -> quote("Next: " + command.asText(), lines));

        var last = pages.stream()
                .filter(other -> other.key().equals(page.key()) && other.action().equals("trigger"))
                .toList()
                .getLast();
        if (!last.equals(page)) {
            lines.add("Its last update, after " + seconds(fault, last) + ":");
            quote(last.summary(), lines);
        }
        return lines;
    }

    private static String seconds(Instant fault, Page page) {
        return ReportTimes.seconds(Duration.between(fault, page.receivedAt()));
    }

    private static void quote(String text, List<String> lines) {
        LINE.matcher(text).results().forEach(line -> lines.add(MARGIN + line.group()));
    }
}
