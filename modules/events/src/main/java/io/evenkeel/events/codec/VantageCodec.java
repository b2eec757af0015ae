package io.evenkeel.events.codec;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Vantage;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.event.VantageStatus;
import io.evenkeel.core.health.event.VantageTransition;

/** Transitions and states of vantages. */
final class VantageCodec {

    private VantageCodec() {}

    static io.evenkeel.events.avro.VantageTransition encode(VantageTransition transition) {
        return io.evenkeel.events.avro.VantageTransition.newBuilder()
                .setCluster(transition.cluster().value())
                .setVantage(vantage(transition.vantage()))
                .setFrom(AvroValues.same(io.evenkeel.events.avro.VantageState.class, transition.from()))
                .setTo(AvroValues.same(io.evenkeel.events.avro.VantageState.class, transition.to()))
                .setAtMicros(AvroValues.micros(transition.at()))
                .setVersion(transition.version())
                .setPreviousVersion(transition.previousVersion())
                .setReason(transition.reason())
                .setPolicyRevision(transition.policyRevision())
                .build();
    }

    static VantageTransition decode(io.evenkeel.events.avro.VantageTransition avro) {
        return new VantageTransition(new ClusterId(avro.getCluster()), vantage(avro.getVantage()),
                AvroValues.same(VantageState.class, avro.getFrom()), AvroValues.same(VantageState.class, avro.getTo()),
                AvroValues.instant(avro.getAtMicros()), avro.getVersion(), avro.getPreviousVersion(), avro.getReason(),
                avro.getPolicyRevision());
    }

    static io.evenkeel.events.avro.VantageStatus encode(VantageStatus status) {
        return io.evenkeel.events.avro.VantageStatus.newBuilder()
                .setCluster(status.cluster().value())
                .setVantage(vantage(status.vantage()))
                .setState(AvroValues.same(io.evenkeel.events.avro.VantageState.class, status.state()))
                .setSinceMicros(AvroValues.micros(status.since()))
                .setVersion(status.version())
                .setReason(status.reason())
                .build();
    }

    static VantageStatus decode(io.evenkeel.events.avro.VantageStatus avro) {
        return new VantageStatus(new ClusterId(avro.getCluster()), vantage(avro.getVantage()),
                AvroValues.same(VantageState.class, avro.getState()), AvroValues.instant(avro.getSinceMicros()),
                avro.getVersion(), avro.getReason());
    }

    private static io.evenkeel.events.avro.Vantage vantage(Vantage vantage) {
        return new io.evenkeel.events.avro.Vantage(vantage.name(), vantage.zone());
    }

    private static Vantage vantage(io.evenkeel.events.avro.Vantage avro) {
        return new Vantage(avro.getName(), avro.getZone());
    }
}
