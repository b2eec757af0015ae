package io.evenkeel.dashboard.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.admin.Change;
import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.operator.Instruction;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.events.Topics;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OperatorEndpointsTest {

    private static final String HOLD_EVERYTHING =
            "{\"subject\": \"*\", \"reason\": \"bad image\", \"for\": \"forever\"}";
    private static final String INCIDENT = "primary/d1@1";

    private final World world = new World();
    private final ApiServer server = ApiServer.start(new ApiSettings("127.0.0.1", 0, Optional.empty()),
            new Tokens(List.of(new Token("ann", "a test", Permission.ACT, () -> Client.TOKEN))), world.ports());
    private final Client client = new Client(server.port());

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void aHoldLastsUntilItIsReleased() throws Exception {
        var hold = client.post("/api/v1/holds", "{\"subject\": \"primary\", \"reason\": \"upgrade\", \"for\": \"1h\"}");

        assertThat(hold.body().path("until").asText()).isEqualTo("2026-11-22T11:00:00.250Z");
        assertThat(client.delete("/api/v1/holds?subject=primary&id=other").status()).isEqualTo(400);
        assertThat(client.delete("/api/v1/holds?subject=primary").body()).containsExactly(hold.body());
        assertThat(world.log.view().overrides().all()).isEmpty();
        assertThat(world.log.view().recentChanges()).extracting(Change::text)
                .containsExactlyInAnyOrder("ann set the hold on primary: upgrade", "ann released the hold on primary");
    }

    @Test
    void aHoldOfEverythingWorksWhileNoTopicCanBeRead() throws Exception {
        world.log.setReadable(false);
        assertThat(client.post("/api/v1/holds", HOLD_EVERYTHING).status()).isEqualTo(201);

        world.log.setReadable(true);
        assertThat(world.log.view().overrides().of(OperatorOverride.Kind.HOLD)).singleElement()
                .returns(Optional.empty(), OperatorOverride::expiresAt);
    }

    @Test
    void theReleaseOfAHoldOfEverythingNeedsAReason() throws Exception {
        client.post("/api/v1/holds", HOLD_EVERYTHING);

        assertThat(client.delete("/api/v1/holds?subject=*").status()).isEqualTo(400);
        assertThat(client.delete("/api/v1/holds?subject=*&reason=fixed").status()).isEqualTo(200);
        assertThat(world.log.view().overrides().all()).isEmpty();
        assertThat(world.log.view().recentChanges()).extracting(Change::text)
                .containsExactlyInAnyOrder("ann set the hold on everything: bad image",
                        "ann released the hold on everything: fixed");
    }

    @Test
    void anApprovalCountsOnlyForTheFailureThatThePersonSaw() throws Exception {
        decide(1, GateAnswer.notYet(GateName.APPROVAL, "a person must approve it"));
        String seen = preview();
        decide(2, GateAnswer.notYet(GateName.APPROVAL, "a person must approve it"));

        assertThat(approve(seen)).isEqualTo(409);
        assertThat(world.log.operatorCommands()).isEmpty();
        assertThat(approve(preview())).isEqualTo(202);
        assertThat(world.log.operatorCommands()).extracting(OperatorCommand::instruction)
                .containsExactly(new Instruction.Approve(INCIDENT, "primary/d1", 2L));
    }

    @Test
    void newNumbersOfAGateAreNoNewSituation() throws Exception {
        decide(1, GateAnswer.notYet(GateName.REPLACE_AFTER, "down for 10 s"));
        String seen = preview();
        decide(1, GateAnswer.notYet(GateName.REPLACE_AFTER, "down for 11 s"));

        assertThat(approve(seen)).isEqualTo(202);
    }

    @Test
    void anActionThatNothingBlocksIsNotApproved() throws Exception {
        decide(1, GateAnswer.yes(GateName.APPROVAL, "by bob"));

        assertThat(approve(preview())).isEqualTo(409);
        assertThat(world.log.operatorCommands()).isEmpty();
    }

    private void decide(long version, GateAnswer gate) {
        world.log.commit(new Topics().decisionGroup(), World.NOW);
        world.log.publish(new Topics().decisions(),
                new ActionVerdict(INCIDENT, "primary/d1", Action.REPLACE_INSTANCE,
                        gate.isYes() ? Verdict.ACT : gate.verdict(), gate.detail(), List.of(gate), World.NOW, version,
                        "policy"));
    }

    private String preview() throws Exception {
        return client.get("/api/v1/approvals/preview?subject=primary/d1&incident=" + INCIDENT)
                .body()
                .path("version")
                .asText();
    }

    private int approve(String version) throws Exception {
        return client
                .post("/api/v1/approvals",
                        """
                                {"incident": "%s", "subject": "primary/d1", "version": "%s", "reason": "dead"}"""
                                .formatted(INCIDENT, version))
                .status();
    }
}
