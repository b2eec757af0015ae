package io.evenkeel.cli.replication;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.cli.ProgressBar;
import io.evenkeel.cli.TerminalWriter;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.text.Counts;
import io.evenkeel.core.text.Printable;
import io.evenkeel.core.text.ShellLine;
import io.evenkeel.core.time.Durations;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.events.json.Json;
import io.evenkeel.replication.IndexStatus;
import io.evenkeel.replication.IndexStatus.State;
import io.evenkeel.replication.Plan;
import io.evenkeel.replication.ReplicationStatus;
import io.evenkeel.replication.SyncMeter;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The output of {@code replicate}: results go to standard output, and progress to standard error. Thread-safe. */
final class ReplicationDisplay {

    static final int INCOMPLETE = 1;
    static final int UNREACHABLE = 4;

    /** How often the lag is printed when the output is not a terminal. */
    private static final Duration LAG_EVERY = Duration.ofSeconds(10);
    private static final String CLEAR_LINE = "\r\033[K";

    /**
     * Identifies a line that is printed only once. The failure message is not part of the identity, because it may
     * contain a number that changes.
     *
     * @param subject what has failed, or the whole line if there is no code
     */
    private record Finding(String subject, @Nullable FailureCode code) {}

    private final CommandLine command;
    private final OutputOption output;
    private final List<String> patterns;
    private final boolean isOnce;
    private final boolean isTerminal;
    private final ProgressBar bar;
    private final SyncMeter meter = new SyncMeter();
    private Set<Finding> reported = Set.of();
    private Deadline nextLag = Deadline.after(Duration.ZERO);
    /** A new process needs a moment to read its positions. Until then, a complete copy would look empty. */
    private final Deadline startEnds = Deadline.after(LAG_EVERY);
    private boolean wasSyncing;

    ReplicationDisplay(CommandLine command, OutputOption output, List<String> patterns, boolean isOnce) {
        this.command = command;
        this.output = output;
        this.patterns = patterns;
        this.isOnce = isOnce;
        isTerminal = command.getColorScheme().ansi().enabled();
        bar = new ProgressBar(command);
    }

    synchronized void event(String text) {
        clearLine();
        command.getErr().println(Printable.line(text));
    }

    private void clearLine() {
        TerminalWriter.control(command.getErr(), isTerminal ? CLEAR_LINE : "");
    }

    /**
     * Prints new findings, and then the progress of the initial sync or the current lag.
     *
     * @param documents the number of documents that this process has written so far
     */
    synchronized void update(ReplicationStatus status, long documents, Instant now) throws JsonProcessingException {
        // With --once, the other findings are printed with the final result.
        var findings = new LinkedHashMap<>(findWaits(status));
        (isOnce ? List.<String>of() : findings(status))
                .forEach(finding -> findings.put(new Finding(finding, null), finding));
        status.listAdvice().forEach(advice -> findings.put(new Finding(advice, null), advice));
        findings.entrySet()
                .stream()
                .filter(finding -> !reported.contains(finding.getKey()))
                .map(Map.Entry::getValue)
                .forEach(this::event);
        reported = Set.copyOf(findings.keySet());
        var syncing = status.indices().stream().filter(index -> index.state() == State.SYNCING).toList();
        var sync = meter.measure(status, documents, now);
        if (!syncing.isEmpty() && status.failure() == null) {
            showProgress(status, syncing, sync);
        } else if (wasSyncing && status.failure() == null
                && status.indices()
                        .stream()
                        .allMatch(index -> index.state() == State.FOLLOWING || index.state() == State.CLOSED)) {
            bar.report("caught up", 1, 1);
        } else if (!isOnce && !output.isJson() && (isTerminal || nextLag.hasPassed())) {
            clearLine();
            command.getErr().print(summary(status, now) + (isTerminal ? "" : "\n"));
            command.getErr().flush();
            nextLag = Deadline.after(LAG_EVERY);
        }
        wasSyncing = !syncing.isEmpty();
        if (!isOnce && output.isJson() && nextLag.hasPassed() && (syncing.isEmpty() || startEnds.hasPassed())) {
            output.printDocument(new String(Json.bytes(status), UTF_8));
            nextLag = Deadline.after(LAG_EVERY);
        }
    }

    private void showProgress(ReplicationStatus status, List<IndexStatus> syncing, Optional<SyncProgress> sync) {
        var all = status.indices().stream().map(IndexStatus::progress).toList();
        // An index that has not been created yet has no counts. Adding one per syncing index keeps the bar below 100%.
        long writes = all.stream().mapToLong(IndexStatus.Progress::writes).sum() + syncing.size();
        bar.report("copying " + (syncing.size() == 1 ? syncing.getFirst().index() : "the indices"),
                all.stream().mapToLong(progress -> Math.min(progress.copiedWrites(), progress.writes())).sum(), writes,
                describeSync(syncing, sync));
    }

    private static Optional<String> describeSync(List<IndexStatus> syncing, Optional<SyncProgress> sync) {
        var seed = syncing.size() == 1 ? syncing.getFirst().seed() : null;
        if (seed == null) {
            return sync.map(SyncProgress::describeRate);
        }
        return Optional.of(seed.describe() + sync.map(known -> ", " + known.describeRemaining()).orElse(""));
    }

    /** Puts the indices that have no lag first, so that nobody takes the lag of the others for theirs. */
    private static String summary(ReplicationStatus status, Instant now) {
        String without = countStates(status, Set.of(State.SYNCING, State.REFUSED, State.STOPPED));
        return (without.isEmpty() ? "" : without + ". Without these: ") + describeLag(status, now);
    }

    /** Returns a text such as {@code write lag 0.4 s, delete lag 1.2 s, 52,000 documents in 3 indices, 1 waiting}. */
    private static String describeLag(ReplicationStatus status, Instant now) {
        var copied = status.findFollowing();
        var text = new StringJoiner(", ").add("write lag " + worstLag(status, IndexStatus.Progress::writesAsOf, now))
                .add("delete lag " + worstLag(status, IndexStatus.Progress::deletesAsOf, now))
                .add(Counts.exact(copied.stream().mapToLong(index -> index.progress().documents()).sum(), "document")
                        + " in " + copied.size() + (copied.size() == 1 ? " index" : " indices"));
        long rejected = copied.stream().mapToLong(index -> index.progress().rejected()).sum();
        if (rejected > 0) {
            text.add(Counts.exact(rejected) + " rejected");
        }
        String flawed = countStates(status, Set.of(State.INCOMPLETE, State.WAITING));
        return text + (flawed.isEmpty() ? "" : ", " + flawed);
    }

    private static String countStates(ReplicationStatus status, Set<State> states) {
        var text = new StringJoiner(", ");
        status.indices()
                .stream()
                .filter(index -> states.contains(index.state()))
                .collect(Collectors.groupingBy(IndexStatus::state, TreeMap::new, Collectors.counting()))
                .forEach((state, count) -> text.add(count + " " + word(state)));
        return text.toString();
    }

    private static String worstLag(ReplicationStatus status, Function<IndexStatus.Progress, @Nullable Instant> asOf,
            Instant now) {
        return status.findOldest(asOf).map(time -> lag(time, now)).orElse("unknown");
    }

    private static String lag(@Nullable Instant completeAsOf, Instant now) {
        if (completeAsOf == null) {
            return "-";
        }
        var lag = Duration.between(completeAsOf, now);
        return lag.toMinutes() > 0
                ? Durations.text(Duration.ofSeconds(lag.toSeconds()))
                : String.format(Locale.ROOT, "%.1f s", lag.toMillis() / 1e3);
    }

    private static Map<Finding, String> findWaits(ReplicationStatus status) {
        var waits = new LinkedHashMap<Finding, String>();
        if (status.failure() != null) {
            waits.put(new Finding("both clusters", status.failure().code()), "Waiting: " + status.failure().message());
        }
        status.indices()
                .stream()
                .filter(index -> index.state() == State.WAITING)
                .forEach(index -> waits.put(new Finding(index.index(), requireNonNull(index.failure()).code()),
                        describe(index)));
        return waits;
    }

    private List<String> findings(ReplicationStatus status) {
        var lines = new ArrayList<String>();
        for (var index : status.indices()) {
            if (index.state() == State.STOPPED || index.state() == State.REFUSED) {
                lines.add(describe(index));
            }
            Stream.concat(index.progress().examples().stream(), index.differences().stream())
                    .forEach(cause -> lines.add(index.index() + " is incomplete: " + cause));
            if (index.progress().rejected() > 0) {
                lines.add(index.index() + ": correct the rejected documents, or the mapping, in the source."
                        + " Replication retries them every 30 s, and names up to three");
            }
        }
        if (status.indices().isEmpty() && status.failure() == null) {
            lines.add(noMatch());
        }
        lines.addAll(status.problems());
        lines.addAll(status.warnings());
        return lines;
    }

    private String noMatch() {
        boolean namesGenerations = patterns.stream().anyMatch(pattern -> pattern.startsWith(BackingIndex.PREFIX));
        return "The source has no index that matches " + String.join(", ", patterns)
                + (namesGenerations ? ". Select a data stream by its own name" : "");
    }

    private static String describe(IndexStatus index) {
        return describe(index.index(), index.state(), requireNonNull(index.failure()));
    }

    private static String describe(String index, State state, Failure failure) {
        return index + " is " + word(state) + ": " + failure.message()
        // The message of a definition conflict contains its own fix, which is rarely a resync.
                + (state == State.STOPPED && failure.code() != FailureCode.DEFINITION_CONFLICT
                        ? ". If the source is right, add " + ShellLine.option("--resync", index)
                                + ". The target keeps what it has"
                        : "");
    }

    /** Prints the final state of each index, and returns the exit code. */
    synchronized int printResult(ReplicationStatus status, Instant now) throws JsonProcessingException {
        clearLine();
        var table = new TextTable("INDEX", "STATE", "DOCUMENTS", "REJECTED", "WRITE LAG", "DELETE LAG");
        for (var index : status.indices()) {
            var progress = index.progress();
            boolean hasLag = index.failure() == null && index.state() != State.CLOSED;
            table.row(index.index(), index.state() == State.FOLLOWING ? "caught up" : word(index.state()),
                    progress.writes() == 0 && progress.completeAsOf() == null
                            ? "-"
                            : Counts.exact(progress.documents()),
                    Counts.exact(progress.rejected()), hasLag ? lag(progress.writesAsOf(), now) : "-",
                    hasLag ? lag(progress.deletesAsOf(), now) : "-");
        }
        var versioned = status.indices()
                .stream()
                .filter(index -> index.progress().keepsVersions())
                .map(index -> index.index() + " keeps its external versions");
        var kept = status.retired().stream().map(name -> "The target keeps the old copy " + name);
        print(status, status.indices().isEmpty() ? null : table,
                Stream.of(findWaits(status).values().stream(), findings(status).stream(), versioned, kept)
                        .flatMap(lines -> lines));
        return switch (status.outcome()) {
            case CAUGHT_UP -> 0;
            case SYNCING, INCOMPLETE -> INCOMPLETE;
            case WAITING -> UNREACHABLE;
        };
    }

    /** Prints the plan of a dry run, and returns the exit code. */
    int printPlan(Plan plan) throws JsonProcessingException {
        var table = new TextTable("INDEX", "DOCUMENTS", "PLAN");
        var problems = new ArrayList<String>();
        for (var entry : plan.indices()) {
            table.row(entry.index(), Counts.exact(entry.documents()), switch (entry.action()) {
                case CREATE -> entry.usesSnapshot() ? "restore from a snapshot, and sync" : "create and sync";
                case CONTINUE -> entry.changedSettings().isEmpty()
                        ? "continue"
                        : "continue, and change " + String.join(", ", entry.changedSettings());
                case CLOSED -> "nothing to copy: it is closed in the source, and its copy is complete";
                case RESYNC -> "keep what the target has as a hidden index, and resync"
                        + (entry.usesSnapshot() ? " from a snapshot" : "");
                case RETIRE -> "keep the copy as a hidden index: the source has deleted its original";
                case WAIT -> note(problems, entry, State.WAITING);
                case REFUSE -> note(problems, entry, State.REFUSED);
                case STOP -> note(problems, entry, State.STOPPED);
            });
        }
        problems.addAll(plan.indices().isEmpty() ? List.of(noMatch()) : plan.problems());
        print(plan, plan.indices().isEmpty() ? null : table,
                Stream.of(describeExcluded(plan), plan.definitions().stream().map(path -> "It would copy " + path),
                        plan.deletions().stream().map(path -> "It would delete " + path), problems.stream(),
                        plan.warnings().stream(), Stream.of("Nothing was changed.")).flatMap(lines -> lines));
        if (plan.indices().stream().anyMatch(entry -> entry.action() == Plan.Action.WAIT)) {
            return UNREACHABLE;
        }
        return problems.isEmpty() ? 0 : INCOMPLETE;
    }

    /** Lists the excluded indices, so that the operator notices a mistyped exclusion before the first copy. */
    private Stream<String> describeExcluded(Plan plan) {
        if (patterns.stream().noneMatch(pattern -> pattern.startsWith("-"))) {
            return Stream.empty();
        }
        return Stream.of(plan.excluded().isEmpty()
                ? "The exclusions match no index of the source. They do not apply to aliases."
                : "Excluded: " + String.join(", ", plan.excluded()));
    }

    private static String note(List<String> problems, Plan.Entry entry, State state) {
        problems.add(describe(entry.index(), state, requireNonNull(entry.failure())));
        return word(state);
    }

    private void print(Object json, @Nullable TextTable table, Stream<String> lines) throws JsonProcessingException {
        if (output.isJson()) {
            output.printJson(json);
            return;
        }
        var out = command.getOut();
        if (table != null) {
            table.print(out);
        }
        lines.forEach(line -> out.println(Printable.line(line)));
        out.flush();
    }

    private static String word(State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }
}
