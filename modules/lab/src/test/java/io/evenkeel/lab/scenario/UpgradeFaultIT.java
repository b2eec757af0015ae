package io.evenkeel.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.alert.Delivery;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.lab.CommandResult;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.lab.command.OwnCommandLine;
import io.evenkeel.testkit.aws.HeldCalls;
import io.evenkeel.testkit.elasticsearch.ElasticsearchNode;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows docs/operate/upgrade.md there and back, while the primary is dead. {@code .ci/full upgrade} builds the
 * baseline.
 */
@Tag("long")
@Tag("upgrade")
final class UpgradeFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final List<String> present = OwnCommandLine.wordsWith(Path.of("../cli/target/dist/lib"));
    private final List<String> baseline = OwnCommandLine.wordsWith(Path.of(System.getProperty("baseline.lib", "")));
    @AutoClose
    private Lab lab;
    private Stage stage;

    @Test
    void noActionPageOrWriteIsLostOrRepeated() throws Exception {
        lab = TestLab.startReleased(baseline);
        stage = new Stage(lab, System.out::println);
        new ReplicationScenario(stage).fill(1_000);
        var copy = describeCopy();
        try (var products = new ProductClient(lab)) {
            var writes = new SteadyWrites(products, 5);
            try (writes) {
                openIncident();
                upgrade();
                rollBackDuringTheFailover();
            }
            ClusterScenarios.goBack(stage);
            writes.awaitApplied(stage);
        }

        assertThat(describeCopy()).as("nothing was copied again").isEqualTo(copy);
        assertThat(lab.aws().journal().calls()).filteredOn(TestLab::isFailover).hasSize(1);
        assertThat(stage.calls("SetInstanceHealth")).isZero();
        assertThat(stage.all(ActionVerdict.class, verdict -> verdict.actsOnFault(Action.FAIL_OVER))).hasSize(1);
        NotificationChecks.awaitOneIncidentResolved(stage, LabPlan.PRIMARY.value());
        assertEachNotificationWasDeliveredOnce();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(runDoctor()).returns(0, CommandResult::exitCode));
    }

    /** The lab saturates two cores, so the default timeout would end most checks before they have a result. */
    private CommandResult runDoctor() {
        return lab.command(List.of("doctor", "--timeout", "1m"));
    }

    /** The UUID of the standby's copy, and the number of documents that were written to it. */
    private String describeCopy() {
        return Indices.call(lab.standby().url(), "GET",
                "/_cat/indices/" + LabPlan.REPLICATED_INDEX + "?h=uuid,pri.indexing.index_total", "");
    }

    /** The hold keeps the failover waiting, so that the next version must take it over. */
    private void openIncident() throws InterruptedException {
        stage.command("hold", "primary", "--reason", "upgrade");
        stage.fault("kill -9 every primary node",
                () -> lab.primaryNodes().parallelStream().forEach(ElasticsearchNode::kill9));
        stage.await("paged", () -> pagesOfTheOutage() > 0, LIMIT);
    }

    private void upgrade() throws Exception {
        lab.processes().use(present);
        for (var process : lab.processes().all()) {
            replace(process);
        }
        assertThat(runDoctor().exitCode()).as("doctor, with a dead primary").isOne();
        assertThat(lab.aws().journal().calls()).as("the hold is still in force").noneMatch(TestLab::isFailover);
        assertThat(pagesOfTheOutage()).isOne();
    }

    /** The present version decides and calls AWS. The baseline must complete that action. */
    private void rollBackDuringTheFailover() throws Exception {
        lab.processes().use(baseline);
        for (var process : lab.processes().all().reversed()) {
            if (!process.equals(lab.pipeline())) {
                replace(process);
            }
        }
        var call = lab.aws().faults().hold(lab.failoverCall(), "", HeldCalls.Moment.BEFORE_EFFECT);
        stage.command("release", "primary");
        stage.await("the failover is in flight", () -> call.arrived() > 0, LIMIT);
        lab.pipeline().kill9();
        call.letGo();
        replace(lab.pipeline());
        ClusterScenarios.awaitFailover(stage);
        assertThat(pagesOfTheOutage()).isOne();
    }

    private void replace(ChildProcess old) throws InterruptedException {
        old.stop(LIMIT);
        long started = starts(old);
        lab.processes().startMissing();
        stage.await(old.name() + " is replaced", () -> starts(old) > started, LIMIT);
    }

    /** All processes of one name append to one log. */
    private static long starts(ChildProcess process) {
        return Assertions.linesOf(process.log()).stream().filter(line -> line.contains("process has started")).count();
    }

    private long pagesOfTheOutage() {
        return stage.pages()
                .stream()
                .filter(page -> page.isUrgent() && page.summary().contains("shop is down"))
                .count();
    }

    /** A newer notification of an incident may take the place of one that is still queued. */
    private void assertEachNotificationWasDeliveredOnce() {
        await().atMost(LIMIT).untilAsserted(() -> {
            var sent = stage.all(Notification.class, each -> each.channels().contains("pager"))
                    .stream()
                    .map(Notification::id)
                    .toList();
            var receipts = stage.all(Delivery.class, each -> each.channel().equals("pager")
                    && Set.of(Delivery.Outcome.DELIVERED, Delivery.Outcome.SUPERSEDED).contains(each.outcome()));
            assertThat(sent).isNotEmpty().doesNotHaveDuplicates();
            assertThat(receipts).extracting(each -> Notification.id(each.incident(), each.sequence()))
                    .doesNotHaveDuplicates()
                    .containsAll(sent);
        });
    }
}
