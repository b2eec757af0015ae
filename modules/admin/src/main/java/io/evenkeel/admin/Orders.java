package io.evenkeel.admin;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.alert.Labels;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.OperationPlan;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OperationOptions;
import io.evenkeel.core.order.StandingOrder;
import io.evenkeel.core.order.StandingOrder.Kind;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.whatif.DecisionSnapshot;
import io.evenkeel.events.kafka.OperatorLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Validates and publishes the orders of operators. A method returns when Kafka has stored the order. Otherwise it
 * throws {@link OrderRefusedException}, {@link ReadFailedException} or
 * {@link io.evenkeel.events.kafka.NotAcknowledgedException}.
 *
 * <p>
 * Stopping must work when little else does. The brake, and a hold of anything but a node, read no topic and need no
 * schema registry. Thread-safe.
 */
public final class Orders {
    private static final int ID_LENGTH = 8;

    private final FleetView fleet;
    private final History history;
    private final OperatorLog log;
    private final InstantSource clock;
    private final OrderSubjects subjects;

    /** @param stillDisarmed orders on other subjects, which win where they overlap */
    public record Armed(StandingOrder order, List<StandingOrder> stillDisarmed) {}

    /** @param remaining orders of the same kind on the same subject that stay in force */
    public record Released(List<StandingOrder> ended, List<StandingOrder> remaining) {}

    /** @param decision the newest one before the approval; null while the schema registry is down */
    public record Approved(OneTimeOrder order, @Nullable ActionVerdict decision) {
        /** The node or the service that may be acted on. */
        public String subject() {
            return order.subject();
        }
    }

    public Orders(FleetView fleet, History history, OperatorLog log, InstantSource clock) {
        this.fleet = fleet;
        this.history = history;
        this.log = log;
        this.clock = clock;
        subjects = new OrderSubjects(fleet);
    }

    public StandingOrder hold(String subject, Duration lasting, Author author) throws InterruptedException {
        return set(shortId(), Kind.HOLD, subjects.checkAny(subject), lasting, author);
    }

    public StandingOrder startMaintenance(String subject, Duration lasting, Author author) throws InterruptedException {
        return set(shortId(), Kind.MAINTENANCE, subjects.checkAny(subject), lasting, author);
    }

    public StandingOrder brake(Author author) throws InterruptedException {
        // The account that runs Evenkeel has the same name as the author of a brake that has tripped, which stops less.
        var person = author.name().equals(StandingOrder.ITSELF)
                ? new Author("the account " + author.name(), author.reason())
                : author;
        return set("", Kind.BRAKE, StandingOrder.EVERYTHING, null, person);
    }

    /** Adds a silence beside all others. */
    public StandingOrder silence(String subject, Duration lasting, Author author) throws InterruptedException {
        return set(shortId(), Kind.SILENCE, subjects.checkSilenced(subject), lasting, author);
    }

    /** Keeps one silence for each author and subject, so that a program can safely repeat its request. */
    public StandingOrder putSilence(String subject, Duration lasting, Author author) throws InterruptedException {
        return set(author.name(), Kind.SILENCE, subjects.checkSilenced(subject), lasting, author);
    }

    /**
     * Ends the dry run.
     *
     * @param action null for all
     * @param lasting null for ever, which also ends the orders that disarm the same subject
     */
    public Armed arm(String subject, @Nullable String action, @Nullable Duration lasting, Author author)
            throws InterruptedException {
        var order = set(shortId(), Kind.ARM, subjects.checkArmed(subject, action), lasting, author);
        var active = fleet.orders();
        if (lasting == null) {
            end(active.of(Kind.DISARM, order.subject()));
        }
        return new Armed(order,
                active.of(Kind.DISARM).stream().filter(other -> !other.subject().equals(order.subject())).toList());
    }

    /**
     * Ends the dry run that follows a loss of orders, if the policy arms everything anyway. Then no further order is
     * needed, and {@code armed: false} keeps its meaning.
     *
     * @return false if there is no such dry run, or if the policy does not arm
     */
    public boolean confirmOrders() throws InterruptedException {
        if (!fleet.hasPolicy()) {
            throw new OrderRefusedException("'evenkeel run' has not started on these topics yet. Start it first");
        }
        boolean waits = fleet.orders().all().stream().anyMatch(order -> order.key().equals(StandingOrder.AFTER_LOSS));
        if (!waits || fleet.newestPolicy().filter(policy -> policy.decision().armed()).isEmpty()) {
            return false;
        }
        log.release(StandingOrder.AFTER_LOSS);
        return true;
    }

    /** @param action null for all */
    public StandingOrder disarm(String subject, @Nullable String action, Author author) throws InterruptedException {
        var order = set(shortId(), Kind.DISARM, subjects.checkArmed(subject, action), null, author);
        end(fleet.orders().of(Kind.ARM, order.subject()));
        return order;
    }

    /**
     * Ends the orders of one person on a subject.
     *
     * @param id if not empty, ends this order instead, whoever gave it
     */
    public Released release(Kind kind, String subject, String by, String id) throws InterruptedException {
        if (kind == Kind.BRAKE) {
            throw new IllegalArgumentException("the release of the brake needs an author: use releaseBrake");
        }
        var active = fleet.orders();
        var all = active.of(kind, subject);
        var ended = all.stream().filter(order -> id.isEmpty() ? order.by().equals(by) : order.id().equals(id)).toList();
        var others = all.stream().filter(order -> !ended.contains(order)).toList();
        if (!ended.isEmpty()) {
            end(ended);
        } else if (kind == Kind.HOLD && hasRuleError(subject)) {
            log.release(StandingOrder.key(kind, subject));
        } else if (others.isEmpty()) {
            throw active.missing(kind, subject);
        } else {
            throw new OrderRefusedException("you (" + by + ") have given no " + ActiveOrders.name(kind, subject)
                    + ". Others have. To end theirs:" + ActiveOrders.releaseCommands(others));
        }
        return new Released(ended, others);
    }

    /** After a rule error, DECISION takes no action on the cluster until a hold is released, even if there was none. */
    private boolean hasRuleError(String subject) {
        return fleet.alerts()
                .stream()
                .filter(alert -> alert.label(Labels.NAME).equals(AlertName.RULE_ERROR.label()))
                .anyMatch(alert -> subject.equals(StandingOrder.EVERYTHING)
                        || subject.equals(alert.label(Labels.CLUSTER)));
    }

    public void releaseBrake(Author author) throws InterruptedException {
        var active = fleet.orders();
        if (active.of(Kind.BRAKE).isEmpty()) {
            throw active.missing(Kind.BRAKE, StandingOrder.EVERYTHING);
        }
        log.set(StandingOrder.brakeRelease(author.name(), author.reason(), now()));
    }

    /** @param subject a cluster or {@code zone:NAME} */
    public void resume(String subject, Author author) throws InterruptedException {
        log.give(OneTimeOrder.resumption(uniqueId(), subjects.checkResumed(subject), author.name(), author.reason(),
                now()));
    }

    /**
     * @param to the id of a cluster of the service, or its role: {@code primary} or {@code standby}
     * @param forced labels of gates
     */
    public OrderDraft draftSwitch(String service, String to, List<String> forced, Duration within, Author author) {
        var snapshot = fleet.decision();
        String target =
                snapshot.policies().decision().service(service).map(known -> resolveSide(known, to).value()).orElse(to);
        var gates = forced.stream().map(Orders::forceable).toList();
        return draft(snapshot, OneTimeOrder.Kind.SWITCH, subjects.checkService(service),
                new OperationOptions(target, gates, within), author);
    }

    /**
     * The cluster of a service that a person means. An id wins over a role, because a cluster with the id
     * {@code standby} may have become the primary.
     */
    public static ClusterId resolveSide(DecisionPolicy.Service service, String side) {
        if (side.equals(service.primary().value()) || side.equals(service.standby().value())) {
            return new ClusterId(side);
        }
        return switch (side) {
            case "primary" -> service.primary();
            case "standby" -> service.standby();
            default -> throw new OrderRefusedException(service.id() + " can switch to " + service.primary() + " or "
                    + service.standby() + ", not to '" + side + "'");
        };
    }

    private static GateName forceable(String label) {
        return GateName.parse(label)
                .filter(OperationOptions.FORCEABLE::contains)
                .orElseThrow(() -> new OrderRefusedException(
                        "'" + label + "' cannot be forced. These gates can: " + OperationOptions.FORCEABLE));
    }

    public OrderDraft draftUnblock(String service, Author author) {
        return draft(fleet.decision(), OneTimeOrder.Kind.UNBLOCK, subjects.checkService(service), OperationOptions.NONE,
                author);
    }

    /** @param node {@code cluster/node} or {@code cluster/instance} */
    public OrderDraft draftReplacement(String node, Duration within, Author author) {
        var target = subjects.findNode(node);
        return draft(fleet.decision(), OneTimeOrder.Kind.REPLACE, target.node().toString(),
                new OperationOptions(target.incarnation(), List.of(), within), author);
    }

    private OrderDraft draft(DecisionSnapshot snapshot, OneTimeOrder.Kind kind, String subject,
            OperationOptions options, Author author) {
        var order = OneTimeOrder.operation(uniqueId(), kind, subject, options, author.name(), author.reason(), now());
        return new OrderDraft(order,
                OperationPlan.of(snapshot.state(), snapshot.policies().decision(), order, snapshot.asOf()));
    }

    /** DECISION asks the gates again. Its answer and each step are decisions of the order's incident. */
    public void start(OrderDraft draft) throws InterruptedException {
        log.give(draft.order());
    }

    /** Returns the time at which Kafka has stored it. */
    public Instant store(DrillRun run) throws InterruptedException {
        return log.store(run);
    }

    /** Returns one line about the incident. */
    public String acknowledge(String incident, Author author) throws InterruptedException {
        String title = describe(incident).orElseThrow(() -> new OrderRefusedException(History.unknown(incident)));
        log.give(OneTimeOrder.acknowledgement(uniqueId(), incident, author.name(), author.reason(), now()));
        return title;
    }

    private Optional<String> describe(String incident) {
        try {
            return fleet.alerts()
                    .stream()
                    .filter(alert -> alert.key().equals(incident))
                    .map(Alert::title)
                    .findFirst()
                    .or(() -> history.describe(incident));
        } catch (ReadFailedException failed) {
            if (!failed.isRegistryDown()) {
                throw failed;
            }
            return history.knows(incident) ? Optional.of(incident) : Optional.empty();
        }
    }

    /** @param service may be empty, unless several services use the cluster that failed */
    public Approved approve(String incident, String service, Duration lasting, Author author)
            throws InterruptedException {
        Approved approved;
        try {
            var decisions = history.decisions(incident);
            var decision = newestVerdict(decisions, incident, service);
            checkWaits(decision, decisions);
            approved = new Approved(approval(decision, lasting, author), decision);
        } catch (ReadFailedException failed) {
            if (!failed.isRegistryDown()) {
                throw failed;
            }
            // The version is unknown then. The other gates still see whether the failure is the same.
            var id = IncidentId.parse(incident).orElseThrow(() -> noDecision(incident));
            if (!history.hasDecision(incident)) {
                throw noDecision(incident);
            }
            approved = new Approved(approval(incident, service.isEmpty() ? id.subject() : service, 0, lasting, author),
                    null);
        }
        log.give(approved.order());
        return approved;
    }

    /** An approval must not be reported as given if no action can follow it. */
    private static void checkWaits(ActionVerdict decision, List<Decision> decisions) {
        var newest = decisions.stream().filter(each -> each.subject().equals(decision.subject())).toList().getLast();
        boolean isOver = decision.verdict() == Verdict.CLOSED
                || (newest instanceof OperationProgress progress && progress.status() == OperationProgress.Status.DONE);
        var reason = isOver
                ? Optional.of(newest.reason())
                : decision.gates()
                        .stream()
                        .filter(gate -> gate.answer() == GateAnswer.Answer.NO)
                        .filter(gate -> gate.gate() != GateName.ATTEMPTS && !gate.gate().isDryRun())
                        .findFirst()
                        .map(gate -> gate.gate() + ": " + gate.detail());
        if (reason.isPresent()) {
            throw new OrderRefusedException(
                    "nothing waits for approval of " + decision.subject() + ": " + reason.get());
        }
    }

    /** Approves the action of this decision. DECISION asks again if the failure has changed since. */
    public void approveAsSeen(ActionVerdict seen, Duration lasting, Author author) throws InterruptedException {
        log.give(approval(seen, lasting, author));
    }

    private OneTimeOrder approval(ActionVerdict seen, Duration lasting, Author author) {
        return approval(seen.incident(), seen.subject(), Objects.requireNonNull(seen.transitionVersion()), lasting,
                author);
    }

    /** The verdict that an approval would answer. */
    public ActionVerdict newestVerdict(String incident, String service) {
        return newestVerdict(history.decisions(incident), incident, service);
    }

    private static ActionVerdict newestVerdict(List<Decision> decisions, String incident, String service) {
        var bySubject = new TreeMap<String, ActionVerdict>();
        for (var decision : decisions) {
            if (decision instanceof ActionVerdict verdict && !verdict.answersOrder()) {
                bySubject.put(verdict.subject(), verdict);
            }
        }
        if (bySubject.isEmpty()) {
            throw decisions.isEmpty()
                    ? noDecision(incident)
                    : new OrderRefusedException(
                            "nothing waits for approval in " + incident + ": " + decisions.getLast().reason());
        }
        var decision = bySubject.get(service.isEmpty() && bySubject.size() == 1 ? bySubject.firstKey() : service);
        if (decision == null) {
            String commands = bySubject.values()
                    .stream()
                    .map(each -> CommandLine.of(Remedy.Approve.of(each.incident(), each.action(), each.subject())))
                    .map("%n  %s"::formatted)
                    .collect(Collectors.joining());
            throw new OrderRefusedException("say which action you approve:" + commands);
        }
        return decision;
    }

    private static OrderRefusedException noDecision(String incident) {
        return new OrderRefusedException("there is no decision about an incident '" + incident
                + "'. To see the incidents: " + CommandLine.of(new Remedy.ListAlerts()));
    }

    private OneTimeOrder approval(String incident, String subject, long version, Duration lasting, Author author) {
        var now = now();
        return new OneTimeOrder(uniqueId(), OneTimeOrder.Kind.APPROVE, incident, subject, author.name(),
                author.reason(), now, now.plus(lasting), version);
    }

    private StandingOrder set(String id, Kind kind, String subject, @Nullable Duration lasting, Author author)
            throws InterruptedException {
        var now = now();
        var expiresAt = lasting == null ? Instant.MAX : now.plus(lasting);
        return log.set(new StandingOrder(id, kind, subject, author.name(), author.reason(), now, expiresAt));
    }

    private void end(List<StandingOrder> orders) throws InterruptedException {
        for (var order : orders) {
            log.release(order.key());
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private static String uniqueId() {
        return UUID.randomUUID().toString();
    }

    /** People type the id of a standing order to release it. */
    private static String shortId() {
        return uniqueId().substring(0, ID_LENGTH);
    }
}
