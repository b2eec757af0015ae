package io.evenkeel.core.remedy;

import io.evenkeel.core.cluster.Subject;
import io.evenkeel.core.operator.OperatorOverride;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats a remedy as a command that operators can paste into a shell. Names come from other systems, so they are
 * quoted.
 */
public final class CommandLine {

    /** The placeholder for the reason that the operator must type. */
    public static final String REASON_PLACEHOLDER = "TEXT";

    private static final String REASON = " --reason " + REASON_PLACEHOLDER;

    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9@%+=:,./_-]+");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+");

    /** The start of a command: at the start of a text, after a colon, or after the previous command. */
    private static final Pattern PROGRAM = Pattern.compile("(?<=^|: |&& )evenkeel(?= [a-z])");

    private CommandLine() {}

    /**
     * Returns the text with other words in place of {@code evenkeel} in each command, such as {@code sudo evenkeel}.
     */
    public static String withProgram(String text, String program) {
        return PROGRAM.matcher(text).replaceAll(Matcher.quoteReplacement(program));
    }

    /** Returns a command such as {@code evenkeel why primary}. */
    public static String of(Remedy remedy) {
        return "evenkeel " + switch (remedy) {
            case Remedy.ForGate forGate -> forGate(forGate);
            case Remedy.SwitchDirectly(var service, var to) ->
                words("switch", service, "--to", to, "--direct") + REASON;
            case Remedy.Unblock(var service) -> words("switch", service, "--unblock") + REASON;
            case Remedy.Replace(var node) -> words("replace", node) + REASON;
            case Remedy.Acknowledge(var incident) -> words("alerts", "acknowledge", incident) + REASON;
            case Remedy.Silence(var subject) -> words("alerts", "silence", subject) + REASON;
            case Remedy.Restore(var cluster) -> words("queue", "restore", cluster, "--repository", "NAME");
            case Remedy.Replay(var cluster, var index) ->
                words("queue", "restore", cluster, "--index", index, "--replay-only");
            case Remedy.Compare(var service, var index) -> words("compare", service) + option("--index ", index);
            case Remedy.Repair(var service, var index) -> words("queue", "repair", service, "--index", index);
            case Remedy.ListDeadLetters(var index) -> words("queue", "dead-letters", index);
            case Remedy.Rewind(var service) -> words("rewind", service);
            case Remedy.ListUnreplicated(var service) -> words("rewind", "recover", service);
            case Remedy.SwapIndex(var alias, var to) -> words("queue", "swap", alias, to);
            case Remedy.PublishPolicy(var file) -> "config publish" + option("--config ", file);
            case Remedy.AcceptCluster(var cluster) -> words("target", "accept", cluster);
            case Remedy.UndoDrill() -> "drill undo";
            case Remedy.Explain(var subject) -> words("why", subject);
            case Remedy.ExplainIncident(var incident) -> words("why", incident);
            case Remedy.CheckFailover(var service) -> words("status", "--failover", service);
            case Remedy.TestChannel(var channel) -> words("alerts", "send-test", channel);
            case Remedy.Diagnose() -> "doctor";
            case Remedy.ListAlerts() -> "alerts";
            case Remedy.ListOverrides() -> "status";
            case Remedy.ListTopics() -> "kafka topics";
        };
    }

    /** Returns one line that runs the commands in order, and stops at the first one that fails. */
    public static String of(List<? extends Remedy> remedies) {
        return remedies.stream().map(CommandLine::of).collect(Collectors.joining(" && "));
    }

    private static String forGate(Remedy.ForGate forGate) {
        return switch (forGate) {
            case Remedy.Approve(var incident, var service) -> words("approve", incident) + option("", service) + REASON;
            // Suggest arming for one hour only: an operator who pastes this at night wants one action, not the end of
            // the dry run.
            case Remedy.Arm(var subject, var action) ->
                words("arm", subject) + (action == null ? "" : " " + action.label() + " --for 1h") + REASON;
            case Remedy.Disarm(var subject, var action) ->
                words("disarm", subject) + (action == null ? "" : " " + action.label());
            case Remedy.Hold(var subject) -> words("hold", subject) + REASON;
            case Remedy.Release(var kind, var subject, var id) -> release(kind, subject, option("--id ", id));
            case Remedy.Resume(var subject) -> words("resume", subject) + REASON;
            case Remedy.Switch(var service, var to, var forced) ->
                words("switch", service, "--to", to) + (forced == null ? "" : " --force " + forced.label()) + REASON;
        };
    }

    private static String release(OperatorOverride.Kind kind, Subject subject, String id) {
        return switch (kind) {
            case HOLD ->
                words("release", subject) + (subject.equals(Subject.everything()) ? " --by NAME" + REASON : "") + id;
            case SILENCE -> words("alerts", "unsilence", subject) + id;
            // Without its id, this command would also arm the subject. The id therefore precedes the reason, so that an
            // operator who types the reason does not drop it.
            case DISARM -> words("arm", subject.withoutAction())
                    + (subject instanceof Subject.ForAction one ? " " + words(one.action()) : "") + id + REASON;
            case ARM -> throw new IllegalArgumentException("only disarming ends the arming of " + subject);
        };
    }

    private static String option(String prefix, @Nullable Object value) {
        return value == null ? "" : " " + prefix + words(value);
    }

    private static String words(Object... words) {
        return Stream.of(words).map(word -> quoted(word.toString())).collect(Collectors.joining(" "));
    }

    /** Quotes a text as one word for a shell, if needed. Control characters are replaced with spaces. */
    public static String quoted(String word) {
        String line = CONTROL.matcher(word).replaceAll(" ").strip();
        return SAFE.matcher(line).matches() ? line : "'" + line.replace("'", "'\\''") + "'";
    }
}
