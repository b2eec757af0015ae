package io.evenkeel.replication.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.Position;
import io.evenkeel.replication.rules.Registry;
import io.evenkeel.replication.rules.ReplicationException;
import io.evenkeel.replication.rules.ReplicationReport;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Two versions of Evenkeel can share the state of replication. {@code BaselineTest} checks the types themselves. */
final class StoredJsonTest {

    private static final String LINK = """
            {"selectedBy": "shop*", "sourceCluster": "c", "sourceVersion": 7, "sourceUuid": "s",
             "sourceCreatedAt": "2027-01-01T00:00:00Z", "targetUuid": "t", "targetCreatedAt": null,
             "soleAliases": ["shop"], "aliases": ["shop"], "movingAliases": [], "isTurned": true MORE}""";

    /** A document of each type. {@code MORE} ends each record, and stands for the fields of a newer version. */
    private static final Map<String, String> DOCUMENTS = Map.of("position",
            """
                    {"source": {"history": "a", "term": 1, "copiedUpTo": 9, "highestCopied": 9, "writtenUpTo": 9, "deletedUpTo": 8 MORE},
                     "target": {"history": "b", "ownUpTo": 9, "documents": 10, "claims": {"batches": [
                       {"at": "2027-01-01T00:00:00Z", "claims": [{"id": "1", "replaces": 3, "digest": 42,
                       "versioned": {"routing": "r", "term": 1, "isRepeatable": false MORE} MORE}] MORE}] MORE} MORE},
                     "rejected": {"2": {"routing": null, "reason": "too large" MORE}},
                     "outdated": [{"id": "3", "routing": "r" MORE}], "rewoundAt": null,
                     "versions": {"checkedUpTo": 4, "dueAt": 9, "unverified": [{"id": "4", "routing": null MORE}],
                     "isTargetAhead": true MORE},
                     "stopped": {"code": "FOREIGN_WRITE", "message": "any text" MORE} MORE}""",
            "registry", """
                    {"links": {"shop-2": LINK}, "definitions": {"templates.shop": [1]}, "retired": [
                      {"name": "shop-1", "uuid": "u", "at": "2027-01-01T00:00:00Z", "deleted": LINK, "mayExpire": true,
                       "awaitsSuccessor": false MORE}],
                     "closures": {"shop-2": {"uuid": "t", "at": "2027-01-01T00:00:00Z", "undo": null MORE}},
                     "definitionSources": {"templates.shop": "c"},
                     "cloneBlocks": {"shop-2": {"uuid": "t", "at": "2027-01-01T00:00:00Z" MORE}} MORE}""", "report",
            """
                    {"at": "2027-01-01T00:00:00Z", "selection": ["shop*"], "hasCaughtUp": true,
                     "problems": [{"state": "STOPPED", "index": "shop", "reason": "any text" MORE}],
                     "memory": {"closedInBoth": ["shop-1"], "sourceSeqNos": "d", "differing": {}, "settled": ["s"], "sharedAliases": {},
                     "verified": {"shop": {"histories": "d", "isOpen": true, "writes": 9, "documents": 8 MORE}},
                     "names": {"live": {"old": 7, "kept": 9, "last": 8, "isAlias": true, "rolledOverFrom": null MORE}},
                     "pendingAliases": [{"alias": "live", "indices": {"shop": {"uuid": "s", "definition": "{}", "seqNos": [8] MORE}} MORE}] MORE},
                     "data": {"checkedAt": "2027-01-01T00:00:00Z", "progressAt": null,
                     "sync": {"percent": 42, "documentsPerSecond": 900, "remainingSeconds": 60 MORE},
                     "indices": {"total": 1, "versioned": ["shop"], "appendOnly": ["logs"], "worst": [{"name": "shop", "documents": 9, "uncopied": 3,
                     "completeAsOf": "2027-01-01T00:00:00Z", "flaw": "DIFFERS" MORE}] MORE},
                     "lags": [{"entry": "shop*", "name": "shop", "hasAlias": true, "writesAsOf": "2027-01-01T00:00:00Z",
                     "deletesAsOf": "2027-01-01T00:00:00Z", "uncopied": 3, "activity": {"lastWriteAt": null, "failedReads": null,
                     "pauses": [{"from": "2027-01-01T00:00:00Z", "to": "2027-01-01T00:00:01Z" MORE}] MORE} MORE}],
                     "shortfalls": [{"name": "live", "found": 1, "expected": 9, "hasAlias": true MORE}],
                     "flaws": [{"cause": "REJECTED", "index": "shop", "missing": 1, "documents": 9, "hasAlias": true, "undeleted": 2, "foreignWrites": 3 MORE}] MORE} MORE}""",
            "seeds",
            """
                    {"running": {"shop": {"sourceCluster": "c", "sourceUuid": "s", "repository": "r",
                        "attempts": ["00000000-0000-0000-0000-000000000001"], "end": [9], "copyUuid": "t", "discarded": null,
                        "noted": [{"history": "a", "term": 1, "checkpoint": 7 MORE}] MORE}},
                     "leftovers": [{"cluster": "c", "repository": "r", "attempt": "00000000-0000-0000-0000-000000000002",
                        "index": "shop" MORE}] MORE}""",
            "lifecycles", """
                    {"indices": {"logs-1": {"kind": "ISM", "policy": "daily",
                        "settings": {"index.plugins.index_state_management.rollover_alias": "logs"} MORE}} MORE}""",
            "partial", """
                    {"foundAt": "2027-01-01T00:00:00Z" MORE}""", "owners", """
                    {"patterns": {"search": ["shop*"]} MORE}""", "unreplicated",
            """
                    {"service": "search", "index": "shop", "aliases": [], "id": "1", "routing": null, "source": "e30=",
                     "otherIndex": "u", "base": {"seqNo": 1, "primaryTerm": 1 MORE}, "wasAbsent": false, "note": null, "version": 7,
                     "writtenAfter": "2026-12-31T23:59:00Z", "savedAt": "2027-01-01T00:00:00Z" MORE}""");

    static Set<String> types() {
        return StoredJson.TYPES.keySet();
    }

    private static String document(String type, String newerFields) {
        return DOCUMENTS.get(type).replace("LINK", LINK).replace("MORE", newerFields);
    }

    private static <T> T read(String json, Class<T> type) throws ReplicationException {
        return StoredJson.read(json.getBytes(UTF_8), type, "under test");
    }

    @ParameterizedTest
    @MethodSource("types")
    void unknownFieldsAreIgnoredAtEachLevelAndKnownOnesAreKept(String type) throws ReplicationException {
        var value = read(document(type, ", \"added\": {\"list\": [1]}"), StoredJson.TYPES.get(type));

        assertThat(Json.tree(new String(StoredJson.write(value), UTF_8))).isEqualTo(Json.tree(document(type, "")));
    }

    @Test
    void aRegistryWithoutTheSourcesOfItsDefinitionsOpensWhole() throws ReplicationException {
        var registry = read(document("registry", "").replace("definitionSources", "absent"), Registry.class);

        assertThat(registry.hasWritten("templates.shop", 1)).isTrue();
        assertThat(registry.findSource("templates.shop")).isNull();
    }

    @Test
    void aStopWithAnUnknownCodeRemainsAStop() throws ReplicationException {
        var stop = read(document("position", "").replace("FOREIGN_WRITE", "ADDED"), Position.class).stopped();

        assertThat(stop).isEqualTo(FailureCode.UNKNOWN.because("any text"));
        assertThat(stop.effect()).isEqualTo(FailureCode.Effect.STOP);
    }

    @Test
    void aFlawWithAnUnknownCauseRemainsAFlaw() throws ReplicationException {
        var report = read(document("report", "").replace("REJECTED", "ADDED"), ReplicationReport.class);

        assertThat(report.data().flaws().getFirst().cause()).isEqualTo(ReplicatedData.Cause.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"position, copiedUpTo", "position, ownUpTo", "position, code", "unreplicated, source"})
    void aRenamedFieldIsNeverGuessed(String type, String field) {
        assertUnreadable(type, document(type, "").replace(field, "renamed"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            position, /source
            position, /source/history
            position, /target/claims
            position, /target/claims/batches
            position, /rejected
            position, /outdated
            position, /outdated/0/id
            registry, /links
            registry, /retired
            registry, /definitions
            registry, /links/shop-2/sourceUuid
            registry, /links/shop-2/isTurned
            report, /at
            report, /problems/0/state
            owners, /patterns
            unreplicated, /id
            unreplicated, /aliases
            """)
    void aRequiredFieldMayBeNeitherNullNorMissing(String type, String path) {
        var document = Json.tree(document(type, ""));
        var field = JsonPointer.compile(path);
        var parent = (ObjectNode) document.at(field.head());

        parent.putNull(field.last().getMatchingProperty());
        assertUnreadable(type, document.toString());
        parent.remove(field.last().getMatchingProperty());
        assertUnreadable(type, document.toString());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            position, /stopped, "a sentence"
            position, /stopped/code, 2
            position, /source/copiedUpTo, 99999999999999999999
            position, /source/copiedUpTo, ""
            position, /rejected, []
            position, /outdated, [null]
            registry, /links/shop-2, null
            report, /problems/0/state, "ADDED"
            report, /at, "yesterday"
            unreplicated, /source, {}
            unreplicated, /source, "%"
            """)
    void aValueOfAnotherTypeIsNeverGuessed(String type, String path, String value) {
        var document = Json.tree(document(type, ""));
        var field = JsonPointer.compile(path);
        var parent = (ObjectNode) document.at(field.head());

        parent.set(field.last().getMatchingProperty(), Json.tree(value));

        assertUnreadable(type, document.toString());
    }

    private static void assertUnreadable(String type, String json) {
        assertThatThrownBy(() -> read(json, StoredJson.TYPES.get(type))).isInstanceOfSatisfying(
                ReplicationException.class,
                failed -> assertThat(Failure.of(failed).code()).isEqualTo(FailureCode.STATE_UNREADABLE));
    }
}
