package io.evenkeel.dashboard.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DocPagesTest {

    private final DocPages pages = new DocPages();

    @Test
    void theRunbookOfEachAlertIsAHeadingOfAPageThatIsServed() {
        for (var name : AlertName.values()) {
            var address = World.alert(name.label(), "primary", Alert.Severity.PAGE).runbook().split("#", 2);

            assertThat(pages.find("/" + address[0]).orElseThrow().body().toString())
                    .contains(" id=\"" + address[1] + "\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/docs/operate/none.md", "/docs/../openapi.json", "/docs/operate/../start/lab.md",
            "/docs/operate"})
    void nothingElseIsServed(String path) {
        assertThat(pages.find(path)).isEmpty();
    }
}
