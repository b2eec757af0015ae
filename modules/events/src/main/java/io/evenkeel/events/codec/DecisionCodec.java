package io.evenkeel.events.codec;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.events.avro.DecisionAction;
import io.evenkeel.events.avro.FactAge;
import io.evenkeel.events.avro.GateVerdict;
import io.evenkeel.events.avro.StopKind;
import io.evenkeel.events.avro.Verdict;
import java.util.Objects;

/** Decisions with the answers of their gates. */
final class DecisionCodec {

    private DecisionCodec() {}

    static io.evenkeel.events.avro.Decision encode(Decision decision) {
        return io.evenkeel.events.avro.Decision.newBuilder()
                .setIncident(decision.incident())
                .setSubject(decision.subject())
                .setAction(AvroValues.same(DecisionAction.class, decision.action()))
                .setVerdict(AvroValues.same(Verdict.class, decision.verdict()))
                .setReason(decision.reason())
                .setGates(decision.gates().stream().map(DecisionCodec::gate).toList())
                .setStep(Objects.toString(decision.step(), ""))
                .setRequestId(decision.requestId())
                .setAtMicros(AvroValues.micros(decision.at()))
                .setNextCheckAtMicros(AvroValues.micros(decision.nextCheckAt()))
                .setTransitionVersion(decision.transitionVersion())
                .setPolicyRevision(decision.policyRevision())
                .setFactAges(decision.factAges()
                        .stream()
                        .map(fact -> new FactAge(fact.group(), AvroValues.micros(fact.age())))
                        .toList())
                .setStop(decision.stop() == null ? null : stop(decision.stop()))
                .build();
    }

    static Decision decode(io.evenkeel.events.avro.Decision avro) {
        return new Decision(avro.getIncident(), avro.getSubject(), AvroValues.same(Action.class, avro.getAction()),
                AvroValues.same(Decision.Verdict.class, avro.getVerdict()), avro.getReason(),
                avro.getGates().stream().map(DecisionCodec::gate).toList(), avro.getRequestId(),
                AvroValues.instant(avro.getAtMicros()), AvroValues.instant(avro.getNextCheckAtMicros()),
                avro.getTransitionVersion(), avro.getPolicyRevision(),
                avro.getFactAges()
                        .stream()
                        .map(fact -> new Decision.FactAge(fact.getGroup(), AvroValues.duration(fact.getAgeMicros())))
                        .toList(),
                OperationStep.parse(avro.getStep()).orElse(null), avro.getStop() == null ? null : stop(avro.getStop()));
    }

    private static io.evenkeel.events.avro.StopCause stop(StopCause stop) {
        return new io.evenkeel.events.avro.StopCause(AvroValues.same(StopKind.class, stop.kind()), stop.scope(),
                stop.finding());
    }

    private static StopCause stop(io.evenkeel.events.avro.StopCause avro) {
        return new StopCause(AvroValues.same(StopCause.Kind.class, avro.getKind()), avro.getScope(), avro.getFinding());
    }

    private static io.evenkeel.events.avro.GateAnswer gate(GateAnswer answer) {
        return new io.evenkeel.events.avro.GateAnswer(answer.gate().label(),
                AvroValues.same(GateVerdict.class, answer.answer()), answer.detail(),
                AvroValues.micros(answer.nextCheckAt()), RemedyCodec.toAvro(answer.remedies()), answer.lacksData());
    }

    private static GateAnswer gate(io.evenkeel.events.avro.GateAnswer avro) {
        return new GateAnswer(GateName.parse(avro.getGate()).orElse(GateName.UNKNOWN),
                AvroValues.same(GateAnswer.Answer.class, avro.getAnswer()), avro.getDetail(),
                AvroValues.instant(avro.getNextCheckAtMicros()), RemedyCodec.fromAvro(avro.getRemedies()),
                avro.getLacksData());
    }
}
