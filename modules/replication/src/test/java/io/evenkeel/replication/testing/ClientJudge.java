package io.evenkeel.replication.testing;

import io.evenkeel.core.data.DataVerdict;
import io.evenkeel.core.data.Strictness;
import io.evenkeel.core.facts.ReplicatedData;
import io.evenkeel.replication.testing.NameLedger.Moment;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Judges each verdict by what a client finds under each name in the standby. No kind of move may be allowed while a
 * name finds too little, and none may be refused for long while the standby has the data. It shares no code with
 * Evenkeel. Thread-safe.
 */
public final class ClientJudge {

    private static final Duration READY_WITHIN = Duration.ofSeconds(20);

    /** @param error why the search has failed; null if it has not */
    public record Hits(Set<String> documents, @Nullable String error) {}

    private final Duration maxLag;
    private final Duration noticedWithin;
    private final Duration refreshesWithin;
    private final Predicate<String> isUsed;
    private final InstantSource clock;
    private final SourceLedger ledger = new SourceLedger();
    private final Map<String, NameLedger> names = new TreeMap<>();
    /** The last successful search of each name. */
    private final Map<String, Hits> lastHits = new HashMap<>();
    private final Map<String, @Nullable String> lastErrors = new HashMap<>();
    private final Map<String, Duration> replacedAt = new HashMap<>();
    private final List<String> history = new ArrayList<>();
    /** The first violation of each kind in each step. */
    private final Map<String, String> violations = new LinkedHashMap<>();
    /** Since when each finding has been true without a break. */
    private Map<String, Instant> findings = Map.of();
    private Moment now;
    private String step = "start";
    private boolean isSourceDown;
    private @Nullable String unreadable;
    /** Replication cannot tell the deletes in an unreadable index from new documents that the standby lacks. */
    private boolean hasUnreadableDeletes;

    /**
     * @param noticedWithin how long a change needs to reach a verdict
     * @param refreshesWithin how long a copied document needs to become searchable
     * @param isUsed whether clients use this index or alias
     */
    public ClientJudge(Duration maxLag, Duration noticedWithin, Duration refreshesWithin, Predicate<String> isUsed,
            InstantSource clock) {
        this.maxLag = maxLag;
        this.noticedWithin = noticedWithin;
        this.refreshesWithin = refreshesWithin;
        this.isUsed = isUsed;
        this.clock = clock;
        now = new Moment(clock.instant(), Duration.ZERO, Duration.ZERO);
    }

    public SourceLedger ledger() {
        return ledger;
    }

    /** After this time, a verdict that ignores an old write is a violation. */
    Duration timeToNoticeLag() {
        return maxLag.plus(noticedWithin).plusSeconds(2);
    }

    public synchronized void begin(String name) {
        step = name;
        history.add(clock.instant() + " " + name);
    }

    public synchronized void noteSourceDown(boolean isDown) {
        advance();
        isSourceDown = isDown;
    }

    /** Records an operation that the source has acknowledged. */
    public synchronized void record(Operation operation) {
        advance();
        ledger.apply(operation);
        if (operation instanceof Operation.Create(var index) && lastHits.containsKey(index)) {
            replacedAt.put(index, now.serving());
        }
        noteFault(operation);
        var searchable = ledger.search();
        searchable.keySet().forEach(name -> names.computeIfAbsent(name, _ -> new NameLedger()));
        names.forEach((name, own) -> own.record(searchable.getOrDefault(name, Set.of()), now));
    }

    private void noteFault(Operation operation) {
        if (operation instanceof Operation.FailReads(var index)) {
            unreadable = index;
        } else if (operation instanceof Operation.DeleteAll(var index)) {
            hasUnreadableDeletes |= index.equals(unreadable);
        } else if (operation instanceof Operation.Repair) {
            unreadable = null;
            hasUnreadableDeletes = false;
        }
    }

    /** Call this when replication starts, because it cannot know how many documents a name had before. */
    public synchronized void forgetCounts() {
        names.clear();
        record(new Operation.Repair());
    }

    private void advance() {
        var passed = Duration.between(now.wall(), clock.instant());
        now = new Moment(now.wall().plus(passed), isSourceDown ? now.serving() : now.serving().plus(passed),
                isSourceDown || unreadable != null ? now.readable() : now.readable().plus(passed));
    }

    /**
     * Searches each name in the standby, and checks the verdicts.
     *
     * @param report the report on which the verdicts rest
     */
    public synchronized void check(Map<Strictness, DataVerdict> verdicts, @Nullable ReplicatedData report,
            Function<String, Hits> standby) {
        advance();
        var lacks = new HashMap<String, String>();
        var surplus = new HashMap<String, String>();
        var searchable = ledger.search().keySet();
        var complete = new HashSet<String>();
        var next = new HashMap<String, Instant>();
        for (String name : searchable) {
            var hits = search(name, standby);
            var own = names.get(name);
            String found =
                    "finds %d of %d documents, error: %s".formatted(hits.documents().size(), own.size(), hits.error());
            if (isUsed.test(name)) {
                findLacks(name, hits).forEach(lack -> lacks.put(name + " " + lack, found));
                if (own.findRemoved(hits.documents()).stream().anyMatch(at -> isOlder(at, maxLag))) {
                    surplus.put(name + " has old versions or deleted documents", found);
                }
                // A copied document becomes searchable only with the next refresh.
                if (lacksClaimedWrites(name, hits, report)) {
                    require(!lasts(name, noticedWithin, next), "the complete time of " + name + " is not true", found);
                }
            }
            if (hasNearlyAll(own, hits)) {
                complete.add(name);
            }
        }
        verdicts.forEach((move, verdict) -> {
            var wrong = new HashMap<>(lacks);
            wrong.putAll(move == Strictness.LEAVE_FAILED ? Map.of() : surplus);
            wrong.forEach((finding, detail) -> {
                String kind = move + " is allowed, but " + finding;
                if (lasts(finding, noticedWithin, next) && verdict.allowsMove()) {
                    require(!lasts(kind, refreshesWithin, next), kind, detail + "; " + verdict.detail());
                }
            });
            if (!verdict.allowsMove() && mustAllow(move, searchable, complete)) {
                require(!lasts(move.name(), READY_WITHIN, next), move + " is refused with the data", verdict.detail());
            }
        });
        findings = next;
    }

    private Hits search(String name, Function<String, Hits> standby) {
        var hits = standby.apply(name);
        if (hits.error() != null && !hits.error().equals(lastErrors.get(name))) {
            history.add(now.wall() + "   the search of " + name + " fails: " + hits.error());
        }
        lastErrors.put(name, hits.error());
        if (hits.error() == null) {
            lastHits.put(name, hits);
        }
        return hits;
    }

    private List<String> findLacks(String name, Hits hits) {
        var own = names.get(name);
        var missing = own.findMissing(hits.documents());
        int found = hits.documents().size();
        int old = own.lowest(now.serving().minus(maxLag), now.serving());
        int usual = own.usual(maxLag.plus(noticedWithin), now.serving());
        var lacks = new ArrayList<String>();
        if (missing.stream().anyMatch(at -> isOlder(at, maxLag))
                || missing.stream().map(at -> at.wall().getEpochSecond()).distinct().count() > maxLag.toSeconds()) {
            lacks.add("lacks more than maxLag of writes");
        }
        if (old - found > Math.max(100, old / 100)) {
            lacks.add("lacks old documents");
        }
        if (found * 2 < usual && (usual - found > 10 || hits.error() != null)) {
            lacks.add("finds less than half of what is usual");
        }
        var replaced = replacedAt.get(name);
        if (replaced != null && now.serving().minus(replaced).compareTo(maxLag) < 0
                && own.size() - found > Math.max(1, own.size() / 100)) {
            lacks.add("has replaced an index, and is incomplete");
        }
        return lacks;
    }

    private boolean isOlder(Moment moment, Duration age) {
        return now.readable().minus(moment.readable()).compareTo(age) > 0;
    }

    /** An operator reindexes from the time up to which the report says that the standby has every write. */
    private boolean lacksClaimedWrites(String name, Hits hits, @Nullable ReplicatedData report) {
        if (report == null || !report.flaws().isEmpty() || !ledger.indices().contains(name)) {
            return false;
        }
        return names.get(name)
                .findMissing(hits.documents())
                .stream()
                .anyMatch(at -> report.lags().stream().allMatch(lag -> lag.writesAsOf().isAfter(at.wall())));
    }

    private boolean hasNearlyAll(NameLedger name, Hits hits) {
        var missing = name.findMissing(hits.documents());
        return hits.error() == null && missing.size() <= 10 + name.size() / 200
                && missing.stream().noneMatch(at -> isOlder(at, maxLag.dividedBy(4)));
    }

    /** A dead primary must be left if clients find their data. The other moves also need working replication. */
    private boolean mustAllow(Strictness move, Set<String> searchable, Set<String> complete) {
        for (String index : ledger.closed()) {
            var last = lastHits.get(index);
            if (last == null || !last.documents().equals(ledger.documents(index))) {
                return false;
            }
        }
        if (move == Strictness.LEAVE_FAILED && searchable.stream().anyMatch(isUsed)) {
            return !hasUnreadableDeletes && searchable.stream().filter(isUsed).allMatch(complete::contains);
        }
        return !isSourceDown && unreadable == null && !searchable.isEmpty() && complete.containsAll(searchable)
                && searchable.stream()
                        .allMatch(name -> names.get(name).findRemoved(lastHits.get(name).documents()).isEmpty());
    }

    private boolean lasts(String finding, Duration length, Map<String, Instant> next) {
        var since = findings.getOrDefault(finding, now.wall());
        next.put(finding, since);
        return !now.wall().isBefore(since.plus(length));
    }

    /** Call this instead of {@link #check} while another gate blocks. */
    public synchronized void skipCheck() {
        findings = Map.of();
    }

    public synchronized void require(boolean holds, String kind, String detail) {
        if (!holds && violations.putIfAbsent(step + ": " + kind, detail) == null) {
            history.add(now.wall() + "   VIOLATION: " + kind + ": " + detail);
        }
    }

    public synchronized Map<String, String> violations() {
        return new LinkedHashMap<>(violations);
    }

    /** Each step, each failed search with its error, and each violation. */
    public synchronized String history() {
        return String.join("\n", history);
    }
}
