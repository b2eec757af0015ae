package io.evenkeel.events.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.evenkeel.core.action.Action;
import io.evenkeel.core.action.ActionOutcome;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.OperationStep;
import io.evenkeel.core.decision.event.StopCause;
import io.evenkeel.core.health.event.ClusterState;
import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.VantageState;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.events.UndecodableEventException;
import io.evenkeel.events.UndecodableEventException.Reason;
import io.evenkeel.events.avro.AllowedResponse;
import io.evenkeel.events.avro.CommandKind;
import io.evenkeel.events.avro.DecisionAction;
import io.evenkeel.events.avro.OperationStatus;
import io.evenkeel.events.avro.OutcomeStatus;
import io.evenkeel.events.avro.ProbeReason;
import io.evenkeel.events.avro.ProbeResult;
import io.evenkeel.events.avro.RemedyKind;
import io.evenkeel.events.avro.StopKind;
import io.evenkeel.events.avro.Tick;
import io.evenkeel.events.testing.SampleEvents;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaParser;
import org.apache.avro.generic.IndexedRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class EventCodecTest {

    static List<Object> events() {
        return SampleEvents.events();
    }

    private static List<Schema> schemas() {
        return events().stream().map(event -> EventCodec.encode(event).getSchema()).distinct().toList();
    }

    private static List<File> schemaFiles(String... directories) {
        return Stream.of(directories)
                .map(directory -> new File("../../schemas", directory).listFiles((_, name) -> name.endsWith(".avsc")))
                .flatMap(Stream::of)
                .toList();
    }

    @Test
    void samplesHaveAnEventOfEverySchema() {
        assertThat(schemas()).map(schema -> schema.getName() + ".avsc")
                .containsExactlyInAnyOrderElementsOf(
                        schemaFiles("public", "internal").stream().map(File::getName).toList());
    }

    @Test
    void thePublicSchemasNeedNoInternalSchema() throws IOException {
        var parser = new SchemaParser();
        for (var file : schemaFiles("public/types", "public")) {
            parser.parse(file);
        }

        // This call fails if a schema refers to a type that none of the parsed files defines.
        assertThat(parser.getParsedNamedSchemas()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("events")
    void everyEventIsEqualAfterEncodingAndDecoding(Object event) {
        assertThat(EventCodec.decode(EventCodec.encode(event))).isEqualTo(event);
    }

    @Test
    void samplesGiveEveryFieldAValueOtherThanItsDefault() {
        var differing = new HashSet<String>();
        events().forEach(event -> collectDiffering(EventCodec.encode(event), differing));
        var fields = new TreeSet<String>();
        schemas().forEach(schema -> collectFields(schema, fields));
        assertThat(differing).containsExactlyInAnyOrderElementsOf(fields);
    }

    @ParameterizedTest
    @EnumSource(FailureReason.class)
    void everyFailureReasonHasItsSymbol(FailureReason reason) {
        var decoded = (NodeProbed) EventCodec.decode(EventCodec.encode(SampleEvents.nodeProbed(reason)));
        assertThat(decoded.outcome()).isEqualTo(new Outcome.Failure(reason, "said no"));
    }

    @Test
    void theLongestDurationThatIsReadCanBeWrittenAgain() {
        assertThat(AvroValues.micros(AvroValues.duration(Long.MAX_VALUE))).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void everyStateHasItsSymbol() {
        assertThat(names(io.evenkeel.events.avro.NodeState.values())).isEqualTo(names(NodeState.values()));
        assertThat(names(io.evenkeel.events.avro.ClusterState.values())).isEqualTo(names(ClusterState.values()));
        assertThat(names(io.evenkeel.events.avro.VantageState.values())).containsAll(names(VantageState.values()));
        assertThat(names(ProbeReason.values())).containsAll(names(FailureReason.values()));
        assertThat(names(AllowedResponse.values())).containsAll(names(Consequence.values()));
        assertThat(names(DecisionAction.values())).containsAll(names(Action.values()));
        assertThat(names(io.evenkeel.events.avro.OperationStep.values())).containsAll(names(OperationStep.values()));
        assertThat(names(OperationStatus.values())).containsAll(names(OperationProgress.Status.values()));
        assertThat(names(StopKind.values())).containsAll(names(StopCause.Kind.values()));
        assertThat(names(OutcomeStatus.values())).containsAll(names(ActionOutcome.Status.values()));
    }

    @Test
    void aCommandOfANewerWriterIsRejected() {
        var avro = (io.evenkeel.events.avro.ActionRequest) EventCodec.encode(SampleEvents.replaceRequest());
        avro.setCommand(CommandKind.UNKNOWN);
        assertThatThrownBy(() -> EventCodec.decode(avro)).isInstanceOfSatisfying(UndecodableEventException.class,
                poison -> assertThat(poison.reason()).isEqualTo(Reason.REJECTED));
    }

    @Test
    void statusOfANewerWriterCountsAsUnknownEffect() {
        var avro = (io.evenkeel.events.avro.ActionOutcome) EventCodec.encode(SampleEvents.first(ActionOutcome.class));
        avro.setStatus(OutcomeStatus.UNKNOWN);
        assertThat(((ActionOutcome) EventCodec.decode(avro)).status()).isEqualTo(ActionOutcome.Status.UNKNOWN_EFFECT);
    }

    @Test
    void anEventWithAForbiddenValueIsRejected() {
        var badName = (ProbeResult) EventCodec.encode(SampleEvents.nodeProbed(FailureReason.DISK));
        badName.setNode("no/slash");
        assertThatThrownBy(() -> EventCodec.decode(badName)).isInstanceOf(UndecodableEventException.class)
                .hasMessageContaining("ProbeResult")
                .hasMessageContaining("no/slash");
        var badAge = (ProbeResult) EventCodec.encode(SampleEvents.nodeProbed(FailureReason.DISK));
        badAge.setAgeAtSendMicros(-1);
        assertThatThrownBy(() -> EventCodec.decode(badAge)).isInstanceOf(UndecodableEventException.class);
    }

    @Test
    void anObjectThatIsNotAnEventIsRejected() {
        assertThatThrownBy(() -> EventCodec.encode("text")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> EventCodec.decode(new io.evenkeel.events.avro.Vantage("a", "b")))
                .isInstanceOfSatisfying(UndecodableEventException.class,
                        poison -> assertThat(poison.reason()).isEqualTo(Reason.UNKNOWN_TYPE));
    }

    @Test
    void everyFieldIsDocumentedAndEveryEnumHasADefault() {
        schemas().forEach(schema -> checkDocumented(schema, new HashSet<>()));
        assertThat(Tick.SCHEMA$.getDoc()).isNotBlank();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNKNOWN")
    void aRemedyThatLacksItsFieldsIsRefused(RemedyKind kind) {
        var remedy = io.evenkeel.events.avro.Remedy.newBuilder().setKind(kind).build();
        assertThatThrownBy(() -> RemedyCodec.fromAvro(List.of(remedy))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("must have the field");
    }

    @Test
    void anUnknownSeverityCountsAsPageAndAnUnknownStatusAsFiring() {
        var avro = (io.evenkeel.events.avro.Alert) EventCodec.encode(SampleEvents.alert(Alert.Severity.INFO));
        avro.setSeverity(io.evenkeel.events.avro.Severity.UNKNOWN);
        avro.setStatus(io.evenkeel.events.avro.AlertStatus.UNKNOWN);
        var alert = (Alert) EventCodec.decode(avro);
        assertThat(alert.severity()).isEqualTo(Alert.Severity.PAGE);
        assertThat(alert.status()).isEqualTo(Alert.Status.FIRING);
    }

    private static void collectDiffering(IndexedRecord avro, Set<String> differing) {
        for (var field : avro.getSchema().getFields()) {
            Object value = avro.get(field.pos());
            if (isSomething(value)) {
                differing.add(avro.getSchema().getName() + "." + field.name());
            }
            Stream<?> parts = value instanceof List<?> list ? list.stream() : Stream.of(value == null ? "" : value);
            parts.filter(IndexedRecord.class::isInstance)
                    .forEach(part -> collectDiffering((IndexedRecord) part, differing));
        }
    }

    private static boolean isSomething(Object value) {
        return value != null && !value.equals("") && !value.equals(0) && !value.equals(0L) && !value.equals(false)
                && !value.equals(List.of()) && !value.toString().equals("UNKNOWN");
    }

    private static void collectFields(Schema schema, Set<String> fields) {
        records(schema).forEach(type -> type.getFields().forEach(field -> {
            if (fields.add(type.getName() + "." + field.name())) {
                collectFields(field.schema(), fields);
            }
        }));
    }

    private static Stream<Schema> records(Schema schema) {
        return switch (schema.getType()) {
            case RECORD -> Stream.of(schema);
            case ARRAY -> records(schema.getElementType());
            case UNION -> schema.getTypes().stream().flatMap(EventCodecTest::records);
            case null, default -> Stream.of();
        };
    }

    private static void checkDocumented(Schema schema, Set<String> seen) {
        switch (schema.getType()) {
            case RECORD -> {
                if (seen.add(schema.getName())) {
                    assertThat(schema.getDoc()).as(schema.getName()).isNotBlank();
                    schema.getFields().forEach(field -> {
                        assertThat(field.doc()).as(schema.getName() + "." + field.name()).isNotBlank();
                        checkDocumented(field.schema(), seen);
                    });
                }
            }
            case ENUM -> assertThat(schema.getEnumDefault()).as(schema.getName()).isIn("UNKNOWN", "OTHER");
            case ARRAY -> checkDocumented(schema.getElementType(), seen);
            case UNION -> schema.getTypes().forEach(type -> checkDocumented(type, seen));
            case null, default -> assertThat(schema.getType()).isNotNull();
        }
    }

    private static List<String> names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Enum::name).toList();
    }
}
