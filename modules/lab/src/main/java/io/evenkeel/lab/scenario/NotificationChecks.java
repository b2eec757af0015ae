package io.evenkeel.lab.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.receiver.LabPager.Page;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks what the pager and the chat received since the fault. */
final class NotificationChecks {

    private static final Duration NOTIFIED_WITHIN = Duration.ofSeconds(30);

    private NotificationChecks() {}

    /** Waits until this alert about the primary has woken the person on call. No other page counts. */
    static void awaitPaged(Stage stage, AlertName name) throws InterruptedException {
        stage.await("the pager has " + name.label(),
                () -> stage.pages().stream().anyMatch(page -> isPageFor(page, name)) && !stage.messages().isEmpty(),
                NOTIFIED_WITHIN);
    }

    /** Checks the page that the lab prints after the primary has died, and that no outdated one has followed it. */
    static void requireTruePage(Stage stage) {
        var pages = stage.pages();
        var printed = PageText.choose(pages).orElseThrow();
        stage.require("the page says that shop is down, and that traffic moves",
                () -> printed.summary().contains(LabPlan.SERVICE + " is down")
                        && printed.summary().contains(" moves "));
        stage.require("no later page says that traffic stays",
                () -> pages.stream()
                        .dropWhile(page -> !page.equals(printed))
                        .noneMatch(page -> isPageFor(page, AlertName.SEARCHES_FAILING)));
    }

    static boolean isPageFor(Page page, AlertName name) {
        return page.isUrgent() && page.incident().startsWith(LabPlan.PRIMARY.value())
                && page.payload()
                        .at("/custom_details/alerts")
                        .valueStream()
                        .anyMatch(alert -> firesAsPage(alert, name));
    }

    private static boolean firesAsPage(JsonNode alert, AlertName name) {
        return alert.path("labels").path(Labels.NAME).asText().equals(name.label())
                && alert.path("status").asText().equals(Alert.Status.FIRING.name())
                && alert.path("severity").asText().equals(Alert.Severity.PAGE.label());
    }

    /** Expects one incident of the primary or of its node, from trigger to resolve, and nothing after that. */
    static void awaitOneIncidentResolved(Stage stage, String subject) throws InterruptedException {
        stage.await("pager resolved", () -> about(stage).stream().anyMatch(NotificationChecks::endsIncident),
                NOTIFIED_WITHIN);
        stage.await("chat notified: resolved", () -> stage.messages()
                .stream()
                .anyMatch(message -> message.startsWith("[resolved]") && message.contains(LabPlan.PRIMARY.value())),
                NOTIFIED_WITHIN);
        stage.require("the pager got one incident", () -> triggered(stage).size() == 1);
        // An incident has the name of its first alert. When a cluster dies, the alert of a master can be the first.
        stage.require("it is named after what has failed", () -> triggered(stage).stream()
                .allMatch(incident -> incident.startsWith(subject + "@") || incident.startsWith(subject + "/")));
        stage.require("it was resolved once, at the end",
                () -> about(stage).stream().filter(NotificationChecks::endsIncident).count() == 1
                        && about(stage).getLast().action().equals("resolve"));
    }

    /** Incidents of the primary that began after the fault. Older ones may end only now. */
    private static Set<String> triggered(Stage stage) {
        return stage.pages()
                .stream()
                .filter(Page::rang)
                .map(Page::incident)
                .filter(key -> key.startsWith(LabPlan.PRIMARY.value()))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static List<Page> about(Stage stage) {
        var incidents = triggered(stage);
        return stage.pages().stream().filter(page -> incidents.contains(page.incident())).toList();
    }

    /** The first alert of an incident is resolved last. */
    private static boolean endsIncident(Page page) {
        return page.action().equals("resolve") && page.key().equals(page.incident());
    }
}
