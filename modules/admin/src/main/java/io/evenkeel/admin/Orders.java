package io.evenkeel.admin;

import io.evenkeel.admin.log.ReadFailedException;
import io.evenkeel.core.action.Author;
import io.evenkeel.core.action.GateName;
import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.decision.OperationPlan;
import io.evenkeel.core.decision.OwnStops;
import io.evenkeel.core.decision.event.ActionVerdict;
import io.evenkeel.core.decision.event.Decision;
import io.evenkeel.core.decision.event.GateAnswer;
import io.evenkeel.core.decision.event.OperationProgress;
import io.evenkeel.core.decision.event.Verdict;
import io.evenkeel.core.decision.policy.DecisionPolicy;
import io.evenkeel.core.drill.DrillRun;
import io.evenkeel.core.health.IncidentId;
import io.evenkeel.core.notification.Silences;
import io.evenkeel.core.order.Expiry;
import io.evenkeel.core.order.Instruction;
import io.evenkeel.core.order.OneTimeOrder;
import io.evenkeel.core.order.OrderKeys;
import io.evenkeel.core.order.OrderRelease;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates and publishes the orders of operators. A method returns when Kafka has stored the order. Otherwise it
 * throws {@link OrderRefusedException}, {@link ReadFailedException} or
 * {@link io.evenkeel.events.kafka.NotAcknowledgedException}.
 *
 * <p>
 * Stopping must work when little else does. A hold of anything but a node reads no topic and needs no schema registry.
 * Thread-safe.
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

    /**
     * @param subject the node or the service that may be acted on
     * @param decision the newest one before the approval; null while the schema registry is down
     */
    public record Approved(String subject, @Nullable ActionVerdict decision) {}

    public Orders(FleetView fleet, History history, OperatorLog log, InstantSource clock) {
        this.fleet = fleet;
        this.history = history;
        this.log = log;
        this.clock = clock;
        subjects = new OrderSubjects(fleet);
    }

    /**
     * Adds a hold beside all others, so a short one never shortens a long one.
     *
     * @param lasting null for ever
     * @param silencing whether it also suppresses the alerts that planned work causes
     */
    public StandingOrder hold(Subject subject, @Nullable Duration lasting, boolean silencing, Attribution attribution)
            throws InterruptedException {
        if (silencing && lasting == null) {
            throw new OrderRefusedException(
                    "nothing is held: a hold that silences alerts must expire. Add a duration, such as --for 4h, or leave out --silence");
        }
        return log.set(
                new StandingOrder.Hold(terms(shortId(), subjects.checkAny(subject), lasting, attribution), silencing));
    }

    /** Adds a silence beside all others. */
    public StandingOrder silence(Subject subject, Duration lasting, Attribution attribution)
            throws InterruptedException {
        return silence(shortId(), subjects.checkSilenced(subject), lasting, attribution);
    }

    /** Keeps one silence for each author and subject, so that a program can safely repeat its request. */
    public StandingOrder putSilence(Subject subject, Duration lasting, Attribution attribution)
            throws InterruptedException {
        return silence(attribution.by().name(), subjects.checkSilenced(subject), lasting, attribution);
    }

    private StandingOrder silence(String id, Subject subject, Duration lasting, Attribution attribution)
            throws InterruptedException {
        String key = OrderKeys.of(Kind.SILENCE, subject, id);
        var others = silencesOf(attribution.by()).filter(order -> !order.key().equals(key)).map(StandingOrder::subject);
        if (!Silences.areAffordable(Stream.concat(others, Stream.of(subject)))) {
            throw new OrderRefusedException("nothing is silenced: " + attribution.by().name()
                    + " has too many silences, or their conditions are too large. Release some of them");
        }
        return set(id, Kind.SILENCE, subject, lasting, attribution);
    }

    /** Empty while they cannot be read, which must not keep a person from giving an order. */
    private Stream<StandingOrder> silencesOf(Author author) {
        try {
            return fleet.orders().of(Kind.SILENCE).stream().filter(order -> order.by().name().equals(author.name()));
        } catch (ReadFailedException _) {
            return Stream.empty();
        }
    }

    /**
     * Ends the dry run.
     *
     * @param action null for all
     * @param lasting null for ever, which also ends the orders that disarm the same subject
     */
    public Armed arm(Subject subject, @Nullable String action, @Nullable Duration lasting, Attribution attribution)
            throws InterruptedException {
        var order = set(shortId(), Kind.ARM, subjects.checkArmed(subject, action), lasting, attribution);
        var active = fleet.orders();
        if (lasting == null) {
            end(active.of(Kind.DISARM, order.subject()), order.by(), order.reason());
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
    public boolean confirmOrders(Attribution attribution) throws InterruptedException {
        if (!fleet.hasPolicy()) {
            throw new OrderRefusedException("'evenkeel run' has not started on these topics yet. Start it first");
        }
        boolean waits = fleet.orders().all().stream().anyMatch(order -> order.key().equals(OrderKeys.AFTER_LOSS));
        if (!waits || fleet.newestPolicy().filter(policy -> policy.decision().armed()).isEmpty()) {
            return false;
        }
        log.release(new OrderRelease(OrderKeys.AFTER_LOSS, attribution.by(), attribution.reason()));
        return true;
    }

    /** @param action null for all */
    public StandingOrder disarm(Subject subject, @Nullable String action, Attribution attribution)
            throws InterruptedException {
        var order = set(shortId(), Kind.DISARM, subjects.checkArmed(subject, action), null, attribution);
        end(fleet.orders().of(Kind.ARM, order.subject()), order.by(), order.reason());
        return order;
    }

    /**
     * Ends the orders on a subject that have the name of this author, verified or not.
     *
     * @param reason may be empty, except for a hold of everything
     * @param id if not null, ends this order instead, even if another operator gave it
     */
    public Released release(Kind kind, Subject subject, Author by, String reason, @Nullable String id)
            throws InterruptedException {
        var all = inForce(kind, subject);
        if (kind == Kind.HOLD && subject.equals(Subject.everything()) && reason.isBlank()) {
            throw new OrderRefusedException(
                    "to end a hold of everything, give your name and a reason:" + ActiveOrders.releaseCommands(all));
        }
        var ended = all.stream()
                .filter(order -> id == null ? order.by().name().equals(by.name()) : id.equals(order.id()))
                .toList();
        var others = all.stream().filter(order -> !ended.contains(order)).toList();
        if (ended.isEmpty()) {
            throw new OrderRefusedException("you (" + by.name() + ") have given no " + ActiveOrders.name(kind, subject)
                    + ". Others have." + (id == null ? otherNames(others) : "") + " To end theirs:"
                    + ActiveOrders.releaseCommands(others));
        }
        end(ended, by, reason);
        return new Released(ended, others);
    }

    /** The person may have given the order with {@code --by}, and left it out now. */
    private static String otherNames(List<StandingOrder> orders) {
        var names = orders.stream()
                .map(StandingOrder::by)
                .filter(by -> !by.verified())
                .map(Author::name)
                .distinct()
                .toList();
        return names.isEmpty() ? "" : " If one is yours, add --by " + String.join(" or --by ", names) + ".";
    }

    /** Not empty. */
    private List<StandingOrder> inForce(Kind kind, Subject subject) {
        var active = fleet.orders();
        var all = active.of(kind, subject);
        if (!all.isEmpty()) {
            return all;
        }
        var stops = kind == Kind.HOLD ? ownStops(subject).orElse(List.of()) : List.<String>of();
        throw stops.isEmpty()
                ? active.missing(kind, subject)
                : new OrderRefusedException("there is no " + ActiveOrders.name(kind, subject)
                        + ". Evenkeel has stopped by itself, because of " + String.join(" and ", stops)
                        + ". To end that: " + CommandLine.of(new Remedy.Resume(subject)));
    }

    /**
     * Ends what Evenkeel has stopped by itself.
     *
     * @param subject a cluster, a zone, or everything for the brake
     * @return the holds that still cover the subject
     */
    public List<StandingOrder> resume(Subject subject, Attribution attribution) throws InterruptedException {
        var holds = fleet.orders().of(Kind.HOLD).stream().filter(hold -> hold.covers(subject.toString())).toList();
        if (!holds.isEmpty() && ownStops(subject).filter(List::isEmpty).isPresent()) {
            throw new OrderRefusedException("there is nothing to resume: a person holds " + subject + ". To end that:"
                    + ActiveOrders.releaseCommands(holds));
        }
        if (subject instanceof Subject.Zone zone && ownStops(zone).filter(List::isEmpty).isPresent()) {
            subjects.checkZone(zone);
        }
        log.give(OneTimeOrder.resumption(uniqueId(), subjects.checkResumed(subject), attribution.by(),
                attribution.reason(), now()));
        return holds;
    }

    /** Empty while the state of DECISION cannot be read, which must not keep a person from giving an order. */
    private Optional<List<String>> ownStops(Subject subject) {
        try {
            var decision = fleet.decision();
            return Optional
                    .of(new OwnStops(decision.state(), decision.policies().decision(), decision.asOf()).of(subject));
        } catch (ReadFailedException _) {
            return Optional.empty();
        }
    }

    /**
     * @param to the id of a cluster of the service, or its role: {@code primary} or {@code standby}
     * @param forced labels of gates
     */
    public OrderDraft draftSwitch(String service, String to, List<String> forced, Duration within,
            Attribution attribution) {
        var snapshot = fleet.decision();
        String target =
                snapshot.policies().decision().service(service).map(known -> resolveSide(known, to).value()).orElse(to);
        var gates = gates(forced, Instruction.Switch.FORCEABLE);
        String name = subjects.checkService(service);
        return draft(snapshot, new Instruction.Switch(newIncident(name), name, target, gates, within), attribution);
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

    private static List<GateName> gates(List<String> labels, Set<GateName> forceable) {
        return labels.stream()
                .map(label -> GateName.parse(label)
                        .filter(forceable::contains)
                        .orElseThrow(() -> new OrderRefusedException(
                                "'" + label + "' cannot be forced. These gates can: " + forceable)))
                .toList();
    }

    public OrderDraft draftUnblock(String service, Attribution attribution) {
        String name = subjects.checkService(service);
        return draft(fleet.decision(), new Instruction.Unblock(newIncident(name), name), attribution);
    }

    /**
     * @param node {@code cluster/node} or {@code cluster/instance}
     * @param forced labels of gates
     */
    public OrderDraft draftReplacement(Subject node, List<String> forced, Duration within, Attribution attribution) {
        var gates = gates(forced, Instruction.Replace.FORCEABLE);
        var target = subjects.findNode(node);
        String name = target.node().toString();
        return draft(fleet.decision(),
                new Instruction.Replace(newIncident(name), name, target.incarnation(), gates, within), attribution);
    }

    private String newIncident(String subject) {
        return new IncidentId(subject, now()).toString();
    }

    private OrderDraft draft(DecisionSnapshot snapshot, Instruction.Start start, Attribution attribution) {
        var order = OneTimeOrder.operation(uniqueId(), start, attribution.by(), attribution.reason(), now());
        return new OrderDraft(order,
                OperationPlan.of(snapshot.state(), snapshot.policies().decision(), order, start, snapshot.asOf()));
    }

    /** DECISION asks the gates again. Its answer and each step are decisions of the order's incident. */
    public void start(OrderDraft draft) throws InterruptedException {
        log.give(draft.order());
    }

    /** Returns the time at which Kafka has stored it. */
    public Instant store(DrillRun run) throws InterruptedException {
        return log.store(run);
    }

    /** See {@link Instruction.Note}. */
    public void note(String change, Author by) throws InterruptedException {
        log.give(OneTimeOrder.note(uniqueId(), change, by, now()));
    }

    /** Returns one line about the incident. */
    public String acknowledge(String incident, Attribution attribution) throws InterruptedException {
        String title = describe(incident).orElseThrow(() -> new OrderRefusedException(History.unknown(incident)));
        log.give(OneTimeOrder.acknowledgement(uniqueId(), incident, attribution.by(), attribution.reason(), now()));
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

    /** @param service may be null, unless several services use the cluster that failed */
    public Approved approve(String incident, @Nullable String service, Duration lasting, Attribution attribution)
            throws InterruptedException {
        ActionVerdict decision;
        try {
            var decisions = history.decisions(incident);
            decision = newestVerdict(decisions, incident, service);
            checkWaits(decision, decisions);
        } catch (ReadFailedException failed) {
            if (!failed.isRegistryDown()) {
                throw failed;
            }
            // The version is unknown then. The other gates still see whether the failure is the same.
            var id = IncidentId.parse(incident).orElseThrow(() -> noDecision(incident));
            if (!history.hasDecision(incident)) {
                throw noDecision(incident);
            }
            String subject = service == null ? id.subject() : service;
            approve(new Instruction.Approve(incident, subject, null), lasting, attribution);
            return new Approved(subject, null);
        }

        approveAsSeen(decision, lasting, attribution);
        return new Approved(decision.subject(), decision);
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
    public void approveAsSeen(ActionVerdict seen, Duration lasting, Attribution attribution)
            throws InterruptedException {
        approve(new Instruction.Approve(seen.incident(), seen.subject(), seen.transitionVersion()), lasting,
                attribution);
    }

    /** The verdict that an approval would answer. */
    public ActionVerdict newestVerdict(String incident, String service) {
        return newestVerdict(history.decisions(incident), incident, service);
    }

    private static ActionVerdict newestVerdict(List<Decision> decisions, String incident, @Nullable String service) {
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
        String subject = service == null && bySubject.size() == 1 ? bySubject.firstKey() : service;
        var decision = subject == null ? null : bySubject.get(subject);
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

    private void approve(Instruction.Approve approval, Duration lasting, Attribution attribution)
            throws InterruptedException {
        var now = now();
        log.give(
                new OneTimeOrder(uniqueId(), approval, attribution.by(), attribution.reason(), now, now.plus(lasting)));
    }

    private StandingOrder set(String id, Kind kind, Subject subject, @Nullable Duration lasting,
            Attribution attribution) throws InterruptedException {
        return log.set(kind.with(terms(id, subject, lasting, attribution)));
    }

    private StandingOrder.Terms terms(String id, Subject subject, @Nullable Duration lasting, Attribution attribution) {
        var now = now();
        return new StandingOrder.Terms(id, subject, attribution.by(), attribution.reason(), now,
                Expiry.after(now, Optional.ofNullable(lasting)));
    }

    /** Ends exactly these orders. */
    public void end(List<StandingOrder> orders, Author by, String reason) throws InterruptedException {
        for (var order : orders) {
            log.release(new OrderRelease(order.key(), by, reason));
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
