package io.evenkeel.events.codec;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.events.avro.RemedyKind;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a {@link Remedy}, the next step that Evenkeel suggests to an operator, to and from Avro. */
final class RemedyCodec {

    private RemedyCodec() {}

    static List<io.evenkeel.events.avro.Remedy> toAvro(List<Remedy.ForGate> remedies) {
        return remedies.stream().map(remedy -> builder(remedy).build()).toList();
    }

    private static io.evenkeel.events.avro.Remedy.Builder builder(Remedy.ForGate remedy) {
        return switch (remedy) {
            case Remedy.Approve(var incident, var service) ->
                builder(RemedyKind.APPROVE, service).setIncident(incident);
            case Remedy.Arm(var subject, var action) -> builder(RemedyKind.ARM, subject).setAction(name(action));
            case Remedy.Disarm(var subject, var action) -> builder(RemedyKind.DISARM, subject).setAction(name(action));
            case Remedy.Hold(var subject) -> builder(RemedyKind.HOLD, subject);
            case Remedy.Release(var kind, var subject, var id) ->
                builder(RemedyKind.RELEASE, subject).setOverrideKind(kind.name()).setOverrideId(id);
            case Remedy.Resume(var subject) -> builder(RemedyKind.RESUME, subject);
            case Remedy.Switch(var service, var to, var forced) ->
                builder(RemedyKind.SWITCH, service).setTo(to.value()).setForced(forced == null ? null : forced.label());
        };
    }

    private static io.evenkeel.events.avro.Remedy.Builder builder(RemedyKind kind, @Nullable Object subject) {
        return io.evenkeel.events.avro.Remedy.newBuilder().setKind(kind).setSubject(Objects.toString(subject, null));
    }

    private static @Nullable String name(@Nullable Action action) {
        return action == null ? null : action.name();
    }

    /** Decodes a gate's remedies, leaving out the kinds that this Evenkeel version does not know. */
    static List<Remedy.ForGate> fromAvro(List<io.evenkeel.events.avro.Remedy> remedies) {
        return remedies.stream().flatMap(avro -> Stream.ofNullable(remedy(avro))).toList();
    }

    private static Remedy.@Nullable ForGate remedy(io.evenkeel.events.avro.Remedy avro) {
        return switch (avro.getKind()) {
            case APPROVE -> new Remedy.Approve(AvroValues.required("incident", avro.getIncident()),
                    avro.getSubject() == null ? null : new ServiceId(subject(avro)));
            case ARM -> new Remedy.Arm(Subject.parse(subject(avro)), action(avro));
            case DISARM -> new Remedy.Disarm(Subject.parse(subject(avro)), action(avro));
            case HOLD -> new Remedy.Hold(Subject.parse(subject(avro)));
            case RELEASE -> {
                var kind = OperatorOverride.Kind.valueOf(AvroValues.required("overrideKind", avro.getOverrideKind()));
                yield new Remedy.Release(kind, kind.subject(subject(avro)), avro.getOverrideId());
            }
            case RESUME -> new Remedy.Resume(Subject.parse(subject(avro)));
            case SWITCH ->
                new Remedy.Switch(new ServiceId(subject(avro)), new ClusterId(AvroValues.required("to", avro.getTo())),
                        avro.getForced() == null ? null : GateName.parse(avro.getForced()).orElse(GateName.UNKNOWN));
            case UNKNOWN -> null;
        };
    }

    private static String subject(io.evenkeel.events.avro.Remedy avro) {
        return AvroValues.required("subject", avro.getSubject());
    }

    private static @Nullable Action action(io.evenkeel.events.avro.Remedy avro) {
        return avro.getAction() == null ? null : Action.valueOf(avro.getAction());
    }
}
