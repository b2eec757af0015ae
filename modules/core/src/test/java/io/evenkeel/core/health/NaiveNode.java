package io.evenkeel.core.health;

import io.evenkeel.core.health.event.NodeState;
import io.evenkeel.core.health.event.Vote;
import io.evenkeel.core.health.policy.Consequence;
import io.evenkeel.core.health.policy.HealthDefaults;
import io.evenkeel.core.health.policy.HealthPolicy;
import io.evenkeel.core.health.policy.NodePolicy;
import io.evenkeel.core.probe.FailureReason;
import io.evenkeel.core.probe.ProbeResult.NodeProbed;
import io.evenkeel.core.probe.ProbeResult.Outcome;
import io.evenkeel.core.probe.ProbeResult.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * A second, naive implementation of the rules of a node: it keeps all results, and counts them again at every step. Its
 * transitions must be those of {@link ClusterHealth}.
 */
final class NaiveNode {

    /** A change of the state, or of the allowed action while DOWN. */
    record Change(NodeState to, Consequence mayFollow, boolean confirmed, Instant at) {}

    private record Seen(NodeProbed result, Instant observed, boolean unreliable, boolean counted) {
        private boolean success() {
            return result.outcome() instanceof Outcome.Success;
        }

        private FailureReason reason() {
            return ((Outcome.Failure) result.outcome()).reason();
        }

        private boolean scheduled() {
            return result.purpose() == Purpose.SCHEDULED;
        }
    }

    private final HealthPolicy policy;
    private final NodePolicy numbers;
    private final Map<String, List<Seen>> results = new HashMap<>();
    private Map<String, List<Seen>> kept = Map.of();
    private boolean keptNew = true;
    private final List<Instant> flaps = new ArrayList<>();
    private final Instant expectedSince;
    private NodeState state = NodeState.JOINING;
    private Consequence mayFollow = Consequence.NOTHING;
    private boolean confirmed;
    /** Those that voted DOWN in the last change. */
    private List<String> voters = List.of();
    private Instant downSince = Instant.MAX;
    private boolean bad;
    /** Whether JOINING is published as FLAPPING. */
    private boolean failedStart;

    NaiveNode(HealthPolicy policy, Instant expectedSince) {
        this.policy = policy;
        this.numbers = policy.node();
        this.expectedSince = expectedSince;
    }

    List<Change> hear(NodeProbed result, EvaluationTime moment) {
        if (result.timing().ageAtSend().compareTo(Duration.ofSeconds(10)) > 0) {
            return List.of();
        }
        if (result.incarnation().equals("i-1")) {
            take(result, moment);
        }
        return judge(moment);
    }

    private void take(NodeProbed result, EvaluationTime moment) {
        var all = results.computeIfAbsent(result.source().vantage(), _ -> new ArrayList<>());
        var observed = moment.now().minus(result.timing().ageAtSend());
        if (!all.isEmpty()) {
            var last = all.getLast();
            boolean sameBoot = last.result().source().bootId().equals(result.source().bootId());
            if (sameBoot
                    ? result.source().counter() <= last.result().source().counter()
                    : observed.isBefore(last.observed())) {
                return;
            }
            if (silent(last, moment)) {
                all.clear();
            }
        }
        boolean failure = result.outcome() instanceof Outcome.Failure;
        boolean unreliable = failure && (result.source().unreliableReason() != null
                || result.timing().lateness().compareTo(HealthDefaults.MAX_LATENESS) > 0);
        boolean twice =
                failure && !all.isEmpty() && !all.getLast().result().source().bootId().equals(result.source().bootId())
                        && observed.isBefore(all.getLast().observed().plus(result.timing().interval().dividedBy(2)))
                        && failingRun(all);
        all.add(new Seen(result, observed, unreliable, result.purpose() == Purpose.SCHEDULED && !unreliable && !twice));
    }

    /** Whether the newest results that count are failures, with a scheduled one among them. */
    private static boolean failingRun(List<Seen> all) {
        for (var seen : all.reversed()) {
            if (seen.success()) {
                return false;
            }
            if (seen.counted()) {
                return true;
            }
        }
        return false;
    }

    private boolean silent(Seen seen, EvaluationTime moment) {
        var from = moment.consumingSince() != null && seen.observed().isBefore(moment.consumingSince())
                ? moment.consumingSince()
                : seen.observed();
        return from.plus(policy.staleAfter()).isBefore(moment.now());
    }

    /** As after a crash: only the saved results remain. */
    void moves() {
        results.clear();
        kept.forEach((vantage, all) -> results.put(vantage, new ArrayList<>(all)));
    }

    /** Everything except successes of a node that has never been UP and has no failure. */
    private void keep() {
        boolean isNew = state == NodeState.JOINING && !failedStart && results.values().stream().allMatch(this::clean);
        if (!isNew || !keptNew) {
            kept = new HashMap<>();
            results.forEach((vantage, all) -> kept.put(vantage, List.copyOf(all)));
            keptNew = isNew;
        }
    }

    private boolean clean(List<Seen> all) {
        var counted = all.stream().filter(seen -> seen.counted() || (seen.success() && seen.scheduled())).toList();
        return !all.getLast().unreliable() && !inSpell(all)
                && counted.subList(Math.max(0, counted.size() - 16), counted.size()).stream().allMatch(Seen::success);
    }

    private boolean inSpell(List<Seen> all) {
        int good = 0;
        boolean wasFailure = false;
        boolean spell = false;
        for (var seen : all.stream().filter(seen -> !seen.unreliable()).toList()) {
            if (seen.success()) {
                good = wasFailure ? 1 : good + (seen.scheduled() ? 1 : 0);
                spell = spell && good < numbers.successThreshold();
            } else {
                good = 0;
                spell = true;
            }
            wasFailure = !seen.success();
        }
        return spell;
    }

    List<Change> judge(EvaluationTime moment) {
        var changes = judged(moment);
        keep();
        return changes;
    }

    private List<Change> judged(EvaluationTime moment) {
        var now = moment.now();
        var stands = stands(moment);
        boolean hadFailedStart = failedStart;
        boolean down = majority(stands, Vote.State.DOWN, Vote.State.CONFIRMED_DOWN);
        boolean failing = majority(stands, Vote.State.DOWN, Vote.State.CONFIRMED_DOWN, Vote.State.FAILING);
        downSince = !down ? Instant.MAX : downSince.equals(Instant.MAX) ? now : downSince;
        if (failing && !bad && state != NodeState.JOINING) {
            flaps.add(now);
        }
        bad = failing;
        var next = next(stands, moment);
        failedStart = next == NodeState.JOINING && (failedStart || hasFailedToStart(stands));
        var allowed = Consequence.NOTHING;
        boolean sure = false;
        if (next == NodeState.DOWN) {
            allowed = down ? allowed(stands) : mayFollow;
            sure = down ? majority(stands, Vote.State.CONFIRMED_DOWN) : confirmed;
        }
        var stillThere = stands.stream()
                .filter(vote -> voters.contains(vote.vantage()) && vote.isCounted())
                .map(vote -> new Vote(vote.vantage(), vote.zone(), Vote.State.DOWN, 0))
                .toList();
        boolean replaced = state == NodeState.DOWN && down && !majority(stillThere, Vote.State.DOWN);
        if (next == state && allowed == mayFollow && sure == confirmed && !replaced && failedStart == hadFailedStart) {
            return List.of();
        }
        voters = stands.stream()
                .filter(vote -> vote.state() == Vote.State.DOWN || vote.state() == Vote.State.CONFIRMED_DOWN)
                .map(Vote::vantage)
                .toList();
        state = next;
        mayFollow = allowed;
        confirmed = sure;
        return List.of(new Change(failedStart ? NodeState.FLAPPING : next, allowed, sure, now));
    }

    private boolean hasFailedToStart(List<Vote> stands) {
        boolean responded = stands.stream()
                .anyMatch(vote -> vote.isCounted() && recent(vote.vantage()).contains("+")
                        && (vote.state() == Vote.State.CONFIRMED_DOWN || met(vote.vantage()) == Consequence.REPLACE));
        long alternating = stands.stream()
                .filter(vote -> vote.isCounted() && recent(vote.vantage()).split("\\+-", -1).length > 3)
                .count();
        return (responded && allowed(stands) == Consequence.REPLACE) || alternating >= 2;
    }

    /** The last 16 scheduled results, the oldest first: + for a success, - for a sign of death, ? for the rest. */
    private String recent(String vantage) {
        var text = new StringBuilder();
        for (var seen : results.getOrDefault(vantage, List.of())) {
            if (seen.success() && seen.scheduled()) {
                text.append('+');
            } else if (seen.counted()) {
                text.append(numbers.of(seen.reason()).mayFollow() == Consequence.REPLACE ? '-' : '?');
            }
        }
        return text.substring(Math.max(0, text.length() - 16));
    }

    List<Vote> stands(EvaluationTime moment) {
        return HealthWorld.VANTAGES.stream()
                .map(vantage -> new Vote(vantage.name(), vantage.zone(), voteState(vantage.name(), moment), 0))
                .toList();
    }

    private NodeState next(List<Vote> stands, EvaluationTime moment) {
        var now = moment.now();
        boolean up = majority(stands, Vote.State.UP);
        if (state == NodeState.JOINING) {
            if (up) {
                return NodeState.UP;
            }
            if (now.isBefore(expectedSince.plus(numbers.startupGrace()))) {
                return NodeState.JOINING;
            }
        }
        long live = stands.stream()
                .filter(vote -> vote.state() != Vote.State.SILENT && vote.state() != Vote.State.UNRELIABLE)
                .count();
        if (live < 2) {
            return live == 1 && (state == NodeState.UP || state == NodeState.SUSPECT)
                    ? NodeState.SUSPECT
                    : NodeState.UNKNOWN;
        }
        boolean flapping = score(now) >= numbers.flapping().high();
        if (!downSince.equals(Instant.MAX)) {
            boolean held = !now.isBefore(downSince.plus(numbers.overrideFlappingAfter()));
            return !held && (state == NodeState.FLAPPING || (state != NodeState.DOWN && flapping))
                    ? NodeState.FLAPPING
                    : NodeState.DOWN;
        }
        boolean healthyForLong = stands.stream()
                .filter(vote -> vote.state() == Vote.State.UP)
                .noneMatch(vote -> now.isBefore(goodSince(vote.vantage()).plus(numbers.minimumHealthy())));
        return switch (state) {
            case FLAPPING ->
                score(now) < numbers.flapping().low() && up && healthyForLong ? NodeState.UP : NodeState.FLAPPING;
            case DOWN, RECOVERING -> {
                if (flapping && majority(stands, Vote.State.UP, Vote.State.RECOVERING)) {
                    yield NodeState.FLAPPING;
                }
                if (up) {
                    yield healthyForLong ? NodeState.UP : NodeState.RECOVERING;
                }
                yield stands.stream()
                        .anyMatch(vote -> vote.state() == Vote.State.UP || vote.state() == Vote.State.RECOVERING)
                                ? NodeState.RECOVERING
                                : state;
            }
            case JOINING, UNKNOWN -> up ? NodeState.UP : state;
            default -> {
                if (flapping) {
                    yield NodeState.FLAPPING;
                }
                yield stands.stream()
                        .anyMatch(vote -> vote.state() == Vote.State.FAILING || vote.state() == Vote.State.DOWN
                                || vote.state() == Vote.State.CONFIRMED_DOWN) ? NodeState.SUSPECT : NodeState.UP;
            }
        };
    }

    private double score(Instant now) {
        return flaps.stream()
                .mapToDouble(flap -> Math.pow(0.5,
                        (double) Duration.between(flap, now).toMillis() / numbers.flapping().halfLife().toMillis()))
                .sum();
    }

    /** Three vantages in three zones: two, and so two zones. */
    private static boolean majority(List<Vote> stands, Vote.State... wanted) {
        var zones = new HashSet<String>();
        stands.stream().filter(vote -> List.of(wanted).contains(vote.state())).forEach(vote -> zones.add(vote.zone()));
        return zones.size() >= 2;
    }

    private Consequence allowed(List<Vote> stands) {
        var most = Consequence.NOTHING;
        for (var candidate : Consequence.values()) {
            long votes = stands.stream()
                    .filter(vote -> vote.state() == Vote.State.DOWN || vote.state() == Vote.State.CONFIRMED_DOWN)
                    .filter(vote -> (vote.state() == Vote.State.CONFIRMED_DOWN
                            && candidate.compareTo(numbers.of(FailureReason.CONNECT_REFUSED).mayFollow()) <= 0)
                            || met(vote.vantage()).compareTo(candidate) >= 0)
                    .count();
            most = votes >= 2 ? candidate : most;
        }
        return most;
    }

    private Vote.State voteState(String vantage, EvaluationTime moment) {
        var all = results.getOrDefault(vantage, List.of());
        if (all.isEmpty() || silent(all.getLast(), moment)) {
            return Vote.State.SILENT;
        }
        if (all.getLast().unreliable()) {
            return Vote.State.UNRELIABLE;
        }
        var sure = all.stream().filter(seen -> !seen.unreliable()).toList();
        int refused = 0;
        int good = 0;
        boolean wasFailure = false;
        boolean spell = false;
        for (var seen : sure) {
            if (seen.success()) {
                refused = 0;
                good = wasFailure ? 1 : good + (seen.scheduled() ? 1 : 0);
                spell = spell && good < numbers.successThreshold();
            } else {
                boolean gone = seen.reason() == FailureReason.CONNECT_REFUSED || seen.reason() == FailureReason.RESET;
                refused += !seen.scheduled() && gone ? 1 : 0;
                good = 0;
                spell = true;
            }
            wasFailure = !seen.success();
        }
        if (refused >= numbers.confirmations()) {
            return Vote.State.CONFIRMED_DOWN;
        }
        if (!spell) {
            return good >= numbers.successThreshold() ? Vote.State.UP : Vote.State.RECOVERING;
        }
        if (met(vantage) != Consequence.NOTHING) {
            return Vote.State.DOWN;
        }
        return wasFailure ? Vote.State.FAILING : Vote.State.RECOVERING;
    }

    /** The most that a class allows whose threshold is met. */
    private Consequence met(String vantage) {
        var counted = results.getOrDefault(vantage, List.of())
                .stream()
                .filter(seen -> seen.counted() || (seen.success() && seen.scheduled()))
                .toList()
                .reversed();
        var window = counted.subList(0, Math.min(16, counted.size()));
        var most = Consequence.NOTHING;
        for (var failed : window) {
            if (!failed.success()) {
                var wanted = numbers.of(failed.reason());
                long count = window.stream()
                        .limit(wanted.threshold().window())
                        .filter(seen -> !seen.success()
                                && numbers.of(seen.reason()).mayFollow().compareTo(wanted.mayFollow()) >= 0)
                        .count();
                boolean more = wanted.mayFollow().compareTo(most) > 0;
                most = more && count >= wanted.threshold().failures() ? wanted.mayFollow() : most;
            }
        }
        return most;
    }

    /** When the first of the newest successes in a row was observed. */
    private Instant goodSince(String vantage) {
        var since = Instant.MIN;
        for (var seen : results.getOrDefault(vantage, List.of())
                .stream()
                .filter(seen -> !seen.unreliable())
                .toList()
                .reversed()) {
            if (!seen.success()) {
                return since;
            }
            since = seen.observed();
        }
        return since;
    }
}
