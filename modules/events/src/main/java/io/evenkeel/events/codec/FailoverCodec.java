package io.evenkeel.events.codec;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.event.FailoverTransition;
import io.evenkeel.core.decision.event.ServicePhase;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.facts.TrafficCheck;
import org.jspecify.annotations.Nullable;

/** Failover transitions, the states of services, and where their traffic goes. */
final class FailoverCodec {

    private FailoverCodec() {}

    static io.evenkeel.events.avro.FailoverTransition encode(FailoverTransition transition) {
        return io.evenkeel.events.avro.FailoverTransition.newBuilder()
                .setService(transition.service().value())
                .setActive(transition.active().value())
                .setSwitchingTo(switchingTo(transition.phase()))
                .setAtMicros(AvroValues.micros(transition.at()))
                .setVersion(transition.version())
                .setPreviousVersion(transition.previousVersion())
                .setIncident(transition.incident())
                .setReason(transition.reason())
                .build();
    }

    static FailoverTransition decode(io.evenkeel.events.avro.FailoverTransition avro) {
        return new FailoverTransition(new ServiceId(avro.getService()), new ClusterId(avro.getActive()),
                phase(avro.getSwitchingTo()), AvroValues.instant(avro.getAtMicros()), avro.getVersion(),
                avro.getPreviousVersion(), avro.getIncident(), avro.getReason());
    }

    static io.evenkeel.events.avro.ServiceStatus encode(ServiceStatus status) {
        return io.evenkeel.events.avro.ServiceStatus.newBuilder()
                .setService(status.service().value())
                .setActive(status.active().value())
                .setSwitchingTo(switchingTo(status.phase()))
                .setSinceMicros(AvroValues.micros(status.since()))
                .setVersion(status.version())
                .build();
    }

    static ServiceStatus decode(io.evenkeel.events.avro.ServiceStatus avro) {
        return new ServiceStatus(new ServiceId(avro.getService()), new ClusterId(avro.getActive()),
                phase(avro.getSwitchingTo()), AvroValues.instant(avro.getSinceMicros()), avro.getVersion());
    }

    static io.evenkeel.events.avro.TrafficCheck encode(TrafficCheck check) {
        return new io.evenkeel.events.avro.TrafficCheck(check.service().value(), AvroValues.micros(check.age()),
                check.record(), check.name(), check.searchable(), check.problems(), check.notChecked());
    }

    static TrafficCheck decode(io.evenkeel.events.avro.TrafficCheck avro) {
        return new TrafficCheck(new ServiceId(avro.getService()), AvroValues.duration(avro.getAgeAtSendMicros()),
                avro.getRecord(), avro.getDnsName(), avro.getSearchable(), avro.getProblems(), avro.getNotChecked());
    }

    private static @Nullable String switchingTo(ServicePhase phase) {
        return phase instanceof ServicePhase.Switching(var to) ? to.value() : null;
    }

    private static ServicePhase phase(@Nullable String switchingTo) {
        return switchingTo == null ? new ServicePhase.Stable() : new ServicePhase.Switching(new ClusterId(switchingTo));
    }
}
