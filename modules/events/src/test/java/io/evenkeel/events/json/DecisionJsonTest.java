package io.evenkeel.events.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.events.testing.SampleEvents;
import org.junit.jupiter.api.Test;

class DecisionJsonTest {

    @Test
    void eachKindOfDecisionHasItsTypeAndItsSubject() throws Exception {
        var decisions =
                SampleEvents.events().stream().filter(Decision.class::isInstance).map(Decision.class::cast).toList();
        var json = Json.tree(Json.pretty(decisions.toArray(Decision[]::new)));
        assertThat(json).extracting(each -> each.path("type").asText())
                .containsOnly("ActionVerdict", "OperationProgress", "Stop");
        assertThat(json).extracting(each -> each.path("subject").asText())
                .containsExactlyElementsOf(decisions.stream().map(Decision::subject).toList());
    }
}
