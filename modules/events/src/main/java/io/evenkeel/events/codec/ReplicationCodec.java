package io.evenkeel.events.codec;

import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.core.facts.ReplicationReading;
import io.evenkeel.core.facts.ReplicationReading.State;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.time.Gaps;
import io.evenkeel.events.avro.CopiedIndex;
import io.evenkeel.events.avro.CopyFlaw;
import io.evenkeel.events.avro.NameShortfall;
import io.evenkeel.events.avro.ReplicationLag;
import io.evenkeel.events.avro.ReplicationProblem;
import io.evenkeel.events.avro.WritePause;
import java.util.Arrays;

/** Converts the readings of replication to and from Avro. */
final class ReplicationCodec {

    private ReplicationCodec() {}

    static io.evenkeel.events.avro.ReplicationReading encode(ReplicationReading reading) {
        var problems = reading.problems()
                .stream()
                .map(problem -> new ReplicationProblem(problem.state().name(), problem.index(), problem.reason()));
        return new io.evenkeel.events.avro.ReplicationReading(reading.service().value(), reading.cluster().value(),
                problems.toList(), reading.unreplicated(), reading.data() == null ? null : encode(reading.data()),
                AvroValues.micros(reading.readAt()));
    }

    private static io.evenkeel.events.avro.ReplicatedData encode(ReplicatedData data) {
        var flaws = data.flaws()
                .stream()
                .map(flaw -> new CopyFlaw(flaw.cause().name(), flaw.index(), flaw.missing(), flaw.documents(),
                        flaw.hasAlias(), flaw.undeleted(), flaw.foreignWrites()));
        var sync = data.sync();
        return new io.evenkeel.events.avro.ReplicatedData(AvroValues.micros(data.checkedAt()),
                data.lags().stream().map(ReplicationCodec::encode).toList(), flaws.toList(),
                AvroValues.microsOrNull(data.progressAt()),
                sync == null
                        ? null
                        : new io.evenkeel.events.avro.SyncProgress(
                                sync.percent(), sync.documentsPerSecond(), sync.remainingSeconds()),
                data.indices() == null ? null : encode(data.indices()),
                data.shortfalls()
                        .stream()
                        .map(each -> new NameShortfall(each.name(), each.found(), each.expected(), each.hasAlias()))
                        .toList());
    }

    private static io.evenkeel.events.avro.CopiedIndices encode(CopiedIndices indices) {
        var worst = indices.worst()
                .stream()
                .map(index -> new CopiedIndex(index.name(), index.documents(), index.uncopied(),
                        AvroValues.microsOrNull(index.completeAsOf()),
                        index.flaw() == null ? null : index.flaw().name()));
        return new io.evenkeel.events.avro.CopiedIndices(worst.toList(), indices.total(), indices.versioned(),
                indices.appendOnly());
    }

    private static ReplicationLag encode(ReplicatedData.Lag lag) {
        var activity = lag.activity();
        return new ReplicationLag(lag.entry(), lag.name(), lag.hasAlias(), AvroValues.micros(lag.writesAsOf()),
                AvroValues.micros(lag.deletesAsOf()), lag.uncopied(), AvroValues.microsOrNull(activity.lastWriteAt()),
                activity.pauses().stream().map(ReplicationCodec::encode).toList(),
                activity.failedReads() == null ? null : encode(activity.failedReads()));
    }

    private static WritePause encode(Gaps.Gap period) {
        return new WritePause(AvroValues.micros(period.from()), AvroValues.micros(period.to()));
    }

    static ReplicationReading decode(io.evenkeel.events.avro.ReplicationReading avro) {
        return new ReplicationReading(new ServiceId(avro.getService()), new ClusterId(avro.getCluster()),
                avro.getProblems().stream().map(ReplicationCodec::decode).toList(), avro.getUnreplicated(),
                avro.getData() == null ? null : decode(avro.getData()), AvroValues.instant(avro.getReadAtMicros()));
    }

    /** A state that only a newer version of Evenkeel knows is read as STOPPED, which allows no planned switch. */
    private static ReplicationReading.Problem decode(ReplicationProblem avro) {
        var state = Arrays.stream(State.values()).filter(each -> each.name().equals(avro.getState())).findFirst();
        return new ReplicationReading.Problem(state.orElse(State.STOPPED), AvroValues.cutOrNull(avro.getIndex()),
                AvroValues.cut(avro.getReason()));
    }

    private static ReplicatedData decode(io.evenkeel.events.avro.ReplicatedData avro) {
        var flaws = avro.getFlaws()
                .stream()
                .map(flaw -> new ReplicatedData.Flaw(ReplicatedData.Cause.parse(flaw.getCause()),
                        AvroValues.cutOrNull(flaw.getIndex()), flaw.getMissing(), flaw.getDocuments(),
                        flaw.getHasAlias(), flaw.getUndeleted(), flaw.getForeignWrites()));
        var sync = avro.getSync();
        return new ReplicatedData(AvroValues.instant(avro.getCheckedAtMicros()),
                avro.getLags().stream().map(ReplicationCodec::decode).toList(), flaws.toList(),
                AvroValues.instantOrNull(avro.getProgressAtMicros()),
                sync == null
                        ? null
                        : new SyncProgress(sync.getPercent(), sync.getDocumentsPerSecond(), sync.getRemainingSeconds()),
                avro.getIndices() == null ? null : decode(avro.getIndices()),
                avro.getShortfalls().stream().map(ReplicationCodec::decode).toList());
    }

    private static ReplicatedData.Shortfall decode(NameShortfall avro) {
        return new ReplicatedData.Shortfall(AvroValues.cut(avro.getName()), avro.getFound(), avro.getExpected(),
                avro.getHasAlias());
    }

    private static CopiedIndices decode(io.evenkeel.events.avro.CopiedIndices avro) {
        var worst = avro.getWorst()
                .stream()
                .limit(CopiedIndices.LISTED)
                .map(index -> new CopiedIndices.Index(AvroValues.cut(index.getName()), index.getDocuments(),
                        index.getUncopied(), AvroValues.instantOrNull(index.getCompleteAsOfMicros()),
                        index.getFlaw() == null ? null : ReplicatedData.Cause.parse(index.getFlaw())));
        return new CopiedIndices(worst.toList(), avro.getTotal(),
                avro.getVersioned().stream().map(AvroValues::cut).toList(),
                avro.getAppendOnly().stream().map(AvroValues::cut).toList());
    }

    private static ReplicatedData.Lag decode(ReplicationLag avro) {
        var activity = new ReplicatedData.Activity(AvroValues.instantOrNull(avro.getLastWriteAtMicros()),
                avro.getPauses().stream().map(ReplicationCodec::decode).toList(),
                avro.getFailedReads() == null ? null : decode(avro.getFailedReads()));
        return new ReplicatedData.Lag(avro.getEntry(), AvroValues.cutOrNull(avro.getName()), avro.getHasAlias(),
                AvroValues.instant(avro.getWritesAsOfMicros()), AvroValues.instant(avro.getDeletesAsOfMicros()),
                avro.getUncopied(), activity);
    }

    private static Gaps.Gap decode(WritePause avro) {
        return new Gaps.Gap(AvroValues.instant(avro.getFromMicros()), AvroValues.instant(avro.getToMicros()));
    }
}
