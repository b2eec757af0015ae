package io.evenkeel.core.data;

import static java.util.Objects.requireNonNull;

import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.facts.CopiedIndices;
import io.evenkeel.core.facts.ReplicatedData.Flaw;
import io.evenkeel.core.facts.ReplicatedData.Lag;
import io.evenkeel.core.facts.ReplicatedData.Shortfall;
import io.evenkeel.core.facts.ReplicationReading.Problem;
import io.evenkeel.core.text.Counts;
import io.evenkeel.core.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Derives the facts about the replicated indices of a service from the writer's report.
 *
 * <p>
 * An index is <em>unused</em> if it has no alias, and its entry has {@code aliasesOnly}. Clients cannot see what such
 * an index lacks, so its lag and its flaws make it only {@link DataFact.OutOfSync}.
 */
record ReplicationFacts(Service service, KnownReplication known) {

    List<DataFact> list(Excuses excuses, Instant now) {
        var data = known.data().orElse(null);
        if (data == null) {
            return List.of(new DataFact.Unknown(name() + " cannot be checked" + why(null)));
        }
        var facts = new ArrayList<DataFact>();
        data.flaws().forEach(flaw -> facts.addAll(toFacts(flaw)));
        data.shortfalls().forEach(shortfall -> facts.add(toFact(shortfall)));
        var writes = new ArrayList<DataFact.Lag>();
        for (var lag : data.lags()) {
            var excused = excuses.forShards(lag.activity());
            var behind = toFact(lag, roundUp(excused.between(lag.writesAsOf(), now)));
            var deletes = roundUp(excused.between(lag.deletesAsOf(), now));
            if (isUnused(lag)) {
                if (behind.isExceeded()) {
                    facts.add(asUnused(behind));
                }
                continue;
            }
            writes.add(behind);
            if (!behind.isExceeded()) {
                facts.add(new DataFact.PendingDeletes(deletes, behind.maxLag(),
                        "the deletes of " + copy(lag.entry()) + " are " + describe(deletes, behind.maxLag())));
            }
        }
        // Name each lag that blocks. If none does, name only the one that is closest to its limit.
        writes.sort(Comparator.comparing(lag -> lag.maxLag().minus(lag.lag())));
        long blocking = writes.stream().filter(DataFact.Lag::isExceeded).count();
        facts.addAll(writes.stream().limit(Math.max(1, blocking)).toList());
        known.reading().problems().forEach(problem -> toFact(problem).ifPresent(facts::add));
        return facts;
    }

    private DataFact.Lag toFact(Lag lag, Duration behind) {
        var maxLag = DirectIndex.maxLagOf(service.replicated(), lag.entry());
        String detail = copy(Objects.requireNonNullElse(lag.name(), lag.entry())) + " is " + describe(behind, maxLag);
        if (behind.compareTo(maxLag) > 0) {
            detail += describeUncopied(lag) + why(lag.name());
            if (!lag.hasAlias() && !isUnused(lag) && hasAliases(lag.entry())) {
                detail += ". It has no alias. If clients use only aliases, set aliasesOnly: true for " + lag.entry();
            }
        }
        return new DataFact.Lag(behind, maxLag, detail,
                "would lack the writes after " + Times.second(oldest(Lag::writesAsOf).orElse(lag.writesAsOf())));
    }

    private String describeUncopied(Lag lag) {
        if (known.wentBack()) {
            return ", and it is unknown how many writes it lacks";
        }
        return lag.uncopied() == 0 ? "" : ", and lacked " + Counts.exact(lag.uncopied(), "write") + " at the last poll";
    }

    private static String describe(Duration lag, Duration maxLag) {
        return lag.toSeconds() + " s behind, " + maxLag.toSeconds() + " s allowed";
    }

    private List<DataFact> toFacts(Flaw flaw) {
        var facts = new ArrayList<DataFact>();
        var undeleted = flaw.undeleted();
        if (undeleted == null || flaw.missing() > 0) {
            facts.add(asUsed(flaw));
        }
        if (undeleted != null) {
            facts.add(new DataFact.Undeleted(
                    nameCopy(flaw) + " still has about " + Counts.exact(undeleted, "deleted document")));
        }
        return isUnused(flaw) ? facts.stream().map(ReplicationFacts::asUnused).toList() : facts;
    }

    private String nameCopy(Flaw flaw) {
        return flaw.index() == null ? known.reading().cluster().value() : copy(flaw.index());
    }

    private DataFact asUsed(Flaw flaw) {
        String copy = nameCopy(flaw);
        String amount = Counts.exact(flaw.missing()) + " of " + Counts.exact(flaw.documents(), "document");
        Function<String, DataFact> lacksSome = detail -> new DataFact.Missing(flaw.missing(), flaw.documents(), detail);
        Function<String, DataFact> lacksAll = detail -> new DataFact.Missing(1, 1, detail);
        return switch (flaw.cause()) {
            case INITIAL_SYNC -> new DataFact.OtherHistory(copy + " is in its initial sync" + why(flaw.index()));
            case NEEDS_REWIND ->
                new DataFact.OtherHistory(copy + " is not rewound yet" + why(flaw.index()), "may lack every write that "
                        + service.other(known.reading().cluster()) + " has accepted since the traffic moved");
            case HISTORY_CHANGED -> new DataFact.OtherHistory(copy + " was restored, or has lost writes");
            case NOT_COPIED ->
                lacksAll.apply(known.reading().cluster() + " has no copy of " + flaw.index() + ", which has documents");
            case DELETED -> lacksAll.apply(copy + " was deleted");
            case CLOSED ->
                lacksAll.apply(copy + " is closed, but its source is open. Open the copy, or close the source");
            case READ_BLOCKED -> lacksAll.apply(copy + " rejects searches. Remove its setting index.blocks.read");
            case CLOSING -> lacksSome.apply(known.describeClosing().orElseThrow());
            case FOREIGN_WRITES -> lacksSome.apply(
                    "another program has written to " + copy + (flaw.missing() == 0 ? "" : ", which lacks " + amount));
            case REJECTED -> lacksSome.apply(copy + " has rejected " + amount);
            case DIFFERS -> lacksSome.apply(copy + " lacks about " + amount + ", or has outdated versions of them");
            case REPLACEMENT -> lacksSome.apply(copy + " has replaced another index, and still lacks " + amount);
            case UNKNOWN -> new DataFact.Unknown(copy + " cannot be checked" + why(flaw.index()));
        };
    }

    private DataFact toFact(Shortfall shortfall) {
        var fact = new DataFact.Missing(shortfall.expected() - shortfall.found(), shortfall.expected(),
                "a search of " + copy(shortfall.name()) + " finds " + Counts.exact(shortfall.found()) + " of "
                        + Counts.exact(shortfall.expected(), "document") + why(shortfall.name()));
        return !shortfall.hasAlias() && isOnlyForAliases(shortfall.name()) ? asUnused(fact) : fact;
    }

    private Optional<DataFact> toFact(Problem problem) {
        return switch (problem.state()) {
            case REWINDING -> Optional.of(
                    new DataFact.OutOfSync(known.reading().cluster() + " is not rewound yet: " + problem.describe()));
            case REFUSED, STOPPED, WRITTEN ->
                Optional.of(new DataFact.OutOfSync(name() + " is stopped: " + problem.describe()));
            // If the source has lost data, this cluster may have the only good copy. So a switch to it must be
            // possible.
            case COPYING, SOURCE_LOST, UNKNOWN -> Optional.empty();
        };
    }

    private static DataFact asUnused(DataFact fact) {
        return new DataFact.OutOfSync(fact.detail() + ", but no alias points to it");
    }

    /** Lists what is wrong with the copies apart from the lag of those that clients use. No line changes with time. */
    List<String> describeFlaws() {
        var data = known.reading().data();
        if (data == null) {
            return List.of();
        }
        var lines = new ArrayList<String>();
        data.flaws().forEach(flaw -> toFacts(flaw).forEach(fact -> lines.add(fact.detail())));
        data.shortfalls().forEach(shortfall -> lines.add(toFact(shortfall).detail()));
        var completeUpTo = oldest(Lag::writesAsOf).orElse(null);
        for (var lag : data.lags()) {
            if (isUnused(lag) && completeUpTo != null && lag.writesAsOf().isBefore(completeUpTo)) {
                lines.add(copy(requireNonNull(lag.name())) + " has no alias, and has only the writes up to "
                        + Times.second(lag.writesAsOf()));
            }
        }
        return lines;
    }

    /** See {@link DataJudge#describeMissingWrites}. */
    Optional<String> describeMissingWrites() {
        var listed = known.findIndices().orElse(null);
        if (listed == null || known.wentBack()) {
            return Optional.empty();
        }
        var behind = listed.worst()
                .stream()
                .filter(index -> index.uncopied() > 0)
                .sorted(Comparator.comparingLong(CopiedIndices.Index::uncopied).reversed())
                .toList();
        if (behind.isEmpty()) {
            return Optional.empty();
        }
        long writes = behind.stream().mapToLong(CopiedIndices.Index::uncopied).sum();
        return Optional.of(known.reading().cluster() + " lacks at least " + Counts.exact(writes, "write") + ", in "
                + behind.getFirst().name() + (behind.size() == 1 ? "" : " and " + (behind.size() - 1) + " more"));
    }

    /** See {@link DataJudge#describeCompleteness}. */
    Optional<String> describeCompleteness() {
        var writes = oldest(Lag::writesAsOf).orElse(null);
        if (writes == null) {
            return Optional.empty();
        }
        var deletes = oldest(Lag::deletesAsOf).orElseThrow();
        return Optional.of(describeMissingWrites().map(missing -> missing + ". ").orElse("")
                + (known.lacksDocuments() ? "Apart from the documents that it is known to lack, " : "")
                + known.reading().cluster() + " has every replicated write up to " + Times.second(writes)
                + (deletes.getEpochSecond() < writes.getEpochSecond()
                        ? ", and every delete up to " + Times.second(deletes)
                        : ""));
    }

    /** See {@link DataJudge#replicationLag}. */
    Optional<Duration> lag(Instant now) {
        var offset = Duration.between(known.reading().readAt(), known.at());
        return oldest(lag -> Collections.min(List.of(lag.writesAsOf(), lag.deletesAsOf())))
                .map(time -> roundUp(Duration.between(time.plus(offset), now)));
    }

    /**
     * Returns the oldest time of the indices that clients use, or empty if one of them was never complete or is lost.
     * The time is on the writer's clock, so that it is the same in each reading of one report.
     */
    private Optional<Instant> oldest(Function<Lag, Instant> asOf) {
        var data = known.reading().data();
        if (data == null || data.flaws().stream().anyMatch(flaw -> !isUnused(flaw) && flaw.cause().voidsLag())) {
            return Optional.empty();
        }
        return data.lags().stream().filter(lag -> !isUnused(lag)).map(asOf).min(Comparator.naturalOrder());
    }

    private boolean isUnused(Lag lag) {
        return !lag.hasAlias() && findEntry(lag.entry()).filter(this::usesOnlyAliases).isPresent();
    }

    private boolean isUnused(Flaw flaw) {
        String index = flaw.index();
        return !flaw.hasAlias() && index != null && isOnlyForAliases(index);
    }

    private boolean isOnlyForAliases(String index) {
        for (var entry : service.replicated()) {
            if (entry.covers(index)) {
                return usesOnlyAliases(entry);
            }
        }
        return false;
    }

    /** An entry whose indices have no alias at all is probably a mistake. It must not turn all checks off. */
    private boolean usesOnlyAliases(DirectIndex entry) {
        return entry.aliasesOnly() && hasAliases(entry.pattern().inclusion());
    }

    private boolean hasAliases(String entry) {
        var data = known.reading().data();
        return data != null && data.lags()
                .stream()
                .anyMatch(lag -> lag.entry().equals(entry) && lag.name() != null && lag.hasAlias());
    }

    private Optional<DirectIndex> findEntry(String inclusion) {
        return service.replicated()
                .stream()
                .filter(entry -> entry.pattern().inclusion().equals(inclusion))
                .min(Comparator.comparing(DirectIndex::maxLag));
    }

    private static Duration roundUp(Duration lag) {
        return Duration.ofSeconds(Math.max(0, Math.ceilDiv(lag.toMillis(), 1_000)));
    }

    private String copy(String name) {
        return known.reading().cluster() + "/" + name;
    }

    private String name() {
        return "the replication into " + known.reading().cluster();
    }

    /**
     * Returns the reason for the state of one index, with a leading colon. It never quotes the problem of another
     * index.
     */
    private String why(@Nullable String index) {
        if (known.failure() != null) {
            return ": " + known.failure();
        }
        for (var problem : known.reading().problems()) {
            if (problem.index() == null || problem.index().equals(index)) {
                return ": " + problem.reason();
            }
        }
        return "";
    }
}
