package io.evenkeel.lab.scenario;

import io.evenkeel.drills.stage.StageFailure;
import io.evenkeel.drills.stage.StageRunner;
import io.evenkeel.lab.Lab;
import io.evenkeel.lab.LabPace;
import io.evenkeel.lab.LabPlan;
import io.evenkeel.testkit.aws.CallJournal;
import io.evenkeel.testkit.aws.PutEvent;
import io.evenkeel.testkit.dns.LabResolver;
import io.evenkeel.testkit.receiver.LabPager;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The context of a running scenario. It gives access to the lab, waits for events and conditions, and records each
 * stage that is reached with its time since the fault. All durations are given for two idle cores, and are
 * {@linkplain LabPace#scale scaled} for the host.
 */
public final class Stage {

    private final Lab lab;
    private final StageRunner stages;
    private Instant fault = Instant.now();
    private boolean hasFault;
    private int subjectsBefore;
    private int eventsBefore;
    private int paged;
    private int chatted;
    private List<String> summary = List.of();
    private final List<String> skipped = new ArrayList<>();

    public Stage(Lab lab, Consumer<String> out) {
        this.lab = lab;
        this.stages = new StageRunner(out, Duration.ofMillis(100), () -> {});
        forgetMessages();
    }

    Lab lab() {
        return lab;
    }

    /**
     * Injects a fault. The first fault of a scenario waits until the lab is ready for it, and expects no alerts unless
     * earlier stages may have caused them.
     */
    void fault(String name, Runnable fault) {
        if (!hasFault) {
            lab.awaitReadyForFault(!stages.reached().isEmpty());
        }
        faultAtOnce(name, fault);
    }

    /**
     * Injects a fault, also during an incident. Only events after it count. If it is the first stage, all times are
     * relative to it.
     */
    void faultAtOnce(String name, Runnable fault) {
        hasFault = true;
        this.fault = Instant.now();
        if (stages.reached().isEmpty()) {
            stages.restartClock();
        }
        forgetMessages();
        act(name, fault);
    }

    private void forgetMessages() {
        subjectsBefore = lab.receiver().subjects().size();
        eventsBefore = lab.aws().events().size();
        paged = lab.receiver().pager().pages().size();
        chatted = lab.receiver().chat().messages().size();
    }

    /** A further step of the scenario. */
    void act(String name, Runnable action) {
        action.run();
        reach(name, "");
    }

    void reach(String name, String detail) {
        stages.reach(name, detail);
    }

    public List<StageRunner.Reached> reached() {
        return stages.reached();
    }

    /** Waits for the next matching event of this type since the fault. */
    <T> T await(String name, Class<T> type, Predicate<T> fits, Function<T, String> detail, Duration limit)
            throws InterruptedException {
        T event = awaitEvent(name, type, fits, limit);
        reach(name, detail.apply(event));
        return event;
    }

    /** Waits in the same way, but reaches no stage. The name is only for the failure. */
    <T> T awaitEvent(String name, Class<T> type, Predicate<T> fits, Duration limit) throws InterruptedException {
        var scaled = lab.pace().scale(limit);
        var seen = lab.events()
                .await(type, fault, fits, scaled)
                .orElseThrow(() -> new StageFailure(name + ": did not happen within " + scaled.toSeconds() + " s"));
        return type.cast(seen.event());
    }

    void await(String name, BooleanSupplier condition, Duration limit) throws InterruptedException {
        stages.await(name, condition, lab.pace().scale(limit));
    }

    /** Checks that a condition holds for this long. */
    void stays(String name, BooleanSupplier condition, Duration time) throws InterruptedException {
        stages.stays(name, condition, lab.pace().scale(time));
    }

    /** As {@link #stays}, for a time that Evenkeel keeps on every host. */
    void staysUnscaled(String name, BooleanSupplier condition, Duration time) throws InterruptedException {
        stages.stays(name, condition, time);
    }

    void require(String name, BooleanSupplier condition) {
        stages.require(name, condition);
    }

    <T> boolean noneSinceFault(Class<T> type, Predicate<T> fits) {
        return all(type, fits).isEmpty();
    }

    /** All matching events since the fault, in order. */
    <T> List<T> all(Class<T> type, Predicate<T> fits) {
        return lab.events().all(type, fault, fits).stream().map(seen -> type.cast(seen.event())).toList();
    }

    long calls(String action) {
        return callTimes(action).size();
    }

    /** The times of the successful calls since the fault, in order. */
    List<Instant> callTimes(String action) {
        return lab.aws()
                .journal()
                .calls(action)
                .stream()
                .map(CallJournal.Call::time)
                .filter(time -> !time.isBefore(fault))
                .sorted()
                .toList();
    }

    /** The subjects of SNS messages since the fault. */
    List<String> subjects() {
        var all = lab.receiver().subjects();
        return all.subList(subjectsBefore, all.size());
    }

    /** The pager's events since the fault. */
    List<LabPager.Page> pages() {
        var all = lab.receiver().pager().pages();
        return all.subList(paged, all.size());
    }

    /** The main page since the fault, as lines for a terminal. Empty if nobody was paged. */
    public List<String> describePage() {
        return PageText.of(pages(), fault);
    }

    /** The chat's messages since the fault. */
    List<String> messages() {
        var all = lab.receiver().chat().messages();
        return all.subList(chatted, all.size());
    }

    void summarize(List<String> lines) {
        summary = List.copyOf(lines);
    }

    /** What the scenario has measured, as lines for a terminal. Most scenarios have none. */
    public List<String> summary() {
        return summary;
    }

    /** Records that this host cannot run a check of the scenario. */
    void skip(String check, String reason) {
        skipped.add(check + ": " + reason);
        print("SKIPPED: " + skipped.getLast());
    }

    /** The checks that did not run, each with its reason. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Prints a detail of the last stage. */
    void print(String line) {
        stages.print(line);
    }

    /** The EventBridge events since the fault. */
    List<PutEvent> events() {
        var all = lab.aws().events();
        return all.subList(eventsBefore, all.size());
    }

    /** Runs an {@code evenkeel} command. */
    void command(String... words) {
        int code = lab.command(List.of(words)).exitCode();
        if (code != 0) {
            throw new StageFailure("evenkeel " + String.join(" ", words) + " exited with " + code);
        }
    }

    List<String> resolved() {
        return new LabResolver(lab.dns().address()).resolve(LabPlan.DNS_NAME)
                .stream()
                .map(InetAddress::getHostAddress)
                .sorted()
                .toList();
    }
}
