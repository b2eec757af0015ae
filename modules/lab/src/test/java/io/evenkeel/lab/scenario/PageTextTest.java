package io.evenkeel.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.receiver.LabPager.Page;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PageTextTest {

    private static final Instant FAULT = Instant.parse("2026-12-01T00:00:00Z");

    @Test
    void theFirstUrgentPageIsShownWithItsLastUpdate() {
        var pages = List.of(page("other", "warning", "a node is down", true, 1),
                page("key", "critical", "search is down", true, 4), page("key", "critical", "traffic moves", false, 8),
                page("key", "critical", "search works again", false, 15));

        assertThat(PageText.of(pages, FAULT)).containsExactly("The person on call got this page after 4.0 s:",
                "  | search is down", "  | primary is FAILED", "  | Next: evenkeel why search",
                "Its last update, after 15.0 s:", "  | search works again");
    }

    @Test
    void aLongLineIsWrappedAndLosesNoWord() {
        String summary = "word ".repeat(50).strip();

        var lines = PageText.of(List.of(page("key", "critical", summary, true, 4)), FAULT);

        assertThat(lines).allMatch(line -> line.length() <= 100);
        assertThat(String.join("", lines).replace("  | ", " ")).contains(summary);
    }

    @Test
    void aWarningIsNoPage() {
        assertThat(PageText.of(List.of(page("key", "warning", "a node is down", true, 1)), FAULT)).isEmpty();
    }

    private static Page page(String key, String severity, String summary, boolean rang, int seconds) {
        return new Page("trigger", key, Json.tree("""
                {"severity": "%s", "summary": "%s",
                 "custom_details": {"alerts": [{"lines": ["primary is FAILED"]}], "next": ["evenkeel why search"]}}
                """.formatted(severity, summary)), rang, FAULT.plusSeconds(seconds));
    }
}
