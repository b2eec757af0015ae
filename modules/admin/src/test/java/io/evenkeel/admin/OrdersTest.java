package io.evenkeel.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.admin.log.LogRecord;
import io.evenkeel.admin.testing.InMemoryLog;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import io.evenkeel.core.testing.SampleAlerts;
import io.evenkeel.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrdersTest {
    private static final Topics TOPICS = new Topics();
    private static final Author ANN = new Author("ann", "upgrade");
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = SampleAlerts.T0;
    private final InMemoryLog log = new InMemoryLog(() -> now);
    private final FleetView fleet = log.view("primary");
    private final Orders orders = new Orders(fleet, new History(TOPICS, log, () -> now), log, () -> now);

    private void decide(String incident, String service) {
        log.publish(TOPICS.decisions(), new ActionVerdict(incident, service, Action.FAIL_OVER, Verdict.WAIT, "approval",
                List.of(), now, 7, "r1"));
    }

    @Test
    void holdAndBrakeWorkWhileNothingCanBeRead() throws Exception {
        log.setReadable(false);
        var hold = orders.hold("primary", HOUR, ANN);
        var brake = orders.brake(ANN);

        log.setReadable(true);
        assertThat(fleet.orders().all()).containsExactly(hold, brake);
    }

    @Test
    void anOrderNeedsANameAndAReason() {
        assertThatThrownBy(() -> orders.brake(new Author("ann", " "))).hasMessageContaining("the reason is empty");
        assertThatThrownBy(() -> orders.brake(new Author("", "upgrade"))).hasMessageContaining("the name is empty");
    }

    @Test
    void aReleaseLeavesTheOrdersOfOthers() throws Exception {
        orders.hold("primary", HOUR, ANN);
        var bobs = orders.hold("primary", HOUR, new Author("bob", "new disks"));

        assertThat(orders.release(Kind.HOLD, "primary", "ann", "").remaining()).containsExactly(bobs);
        assertThat(fleet.orders().all()).containsExactly(bobs);
    }

    @Test
    void anOrderThatCannotBeDecodedIsListedAndCanBeReleased() throws Exception {
        log.append(TOPICS.standingOrders(),
                new LogRecord("hold/primary#1", now, new byte[0], _ -> "of a newer version"));
        assertThat(fleet.orders().of(Kind.HOLD)).hasSize(1);

        orders.release(Kind.HOLD, "primary", "ann", "1");

        assertThat(fleet.orders().all()).isEmpty();
    }

    @Test
    void anApprovalNamesItsServiceIfThereAreSeveral() throws Exception {
        decide(SampleAlerts.INCIDENT, "search");
        decide(SampleAlerts.INCIDENT, "catalogue");

        assertThatThrownBy(() -> orders.approve(SampleAlerts.INCIDENT, "", HOUR, ANN))
                .hasMessageContainingAll("say which action", "search", "catalogue");
        orders.approve(SampleAlerts.INCIDENT, "search", HOUR, ANN);

        assertThat(log.oneTimeOrders()).singleElement()
                .returns("search", OneTimeOrder::subject)
                .returns(7L, OneTimeOrder::version);
    }

    @Test
    void withoutTheRegistryOnlyKnownIncidentsAreAccepted() throws Exception {
        decide(SampleAlerts.INCIDENT, "search");
        log.publish(TOPICS.alerts(), SampleAlerts.failed());
        log.stopRegistry();

        orders.approve(SampleAlerts.INCIDENT, "search", HOUR, ANN);
        orders.acknowledge(SampleAlerts.INCIDENT, ANN);
        assertThatThrownBy(() -> orders.acknowledge("typo@1", ANN)).isInstanceOf(OrderRefusedException.class);

        assertThat(log.oneTimeOrders()).hasSize(2);
    }

    @Test
    void anApprovalReadsNoDecisionsOfEarlierDays() throws Exception {
        now = SampleAlerts.T0.minus(Duration.ofDays(1));
        decide("primary@1", "search");
        now = SampleAlerts.T0;
        decide(SampleAlerts.INCIDENT, "search");

        orders.approve(SampleAlerts.INCIDENT, "", HOUR, ANN);

        assertThat(log.recordsRead()).isOne();
    }
}
