package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.Answer;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.replication.cluster.Cluster;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.rules.Closure;
import io.evenkeel.replication.rules.Definition;
import io.evenkeel.replication.rules.Failure;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.rules.IndexMetadata;
import io.evenkeel.replication.rules.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Closes and opens the copy of one index: together with its source, or for a moment to change a static setting. For one
 * thread at a time. Decision 0115 has the design.
 *
 * <p>
 * A closed copy serves no search, so a temporary close takes these steps. It checks that the target accepts the new
 * settings. It waits until no search falls back to the target. It stores a {@link Closure} with the old settings, so
 * that {@link Reopening} can finish the work after a crash. Only then does it close, change and open the copy.
 */
public final class Closing {

    private static final Duration WITHDRAWN_WITHIN = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(500);

    /** Each attempt interrupts the searches of the copy, so settings that have failed are rarely tried again. */
    private static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    private record Failed(JsonNode changes, Failure failure, Deadline retry) {}

    private final Clusters clusters;
    private final Permit permit;
    private final Consumer<String> events;

    private @Nullable Failed failed;

    /** @param events gets a sentence for each change of the target */
    public Closing(Clusters clusters, Permit permit, Consumer<String> events) {
        this.clusters = clusters;
        this.permit = permit;
        this.events = events;
    }

    /** Returns when the copy is complete and closed. An incomplete copy stays open. */
    public void close(Step.Close step) throws ClusterException {
        var copy = step.target();
        requireComplete(clusters, step);
        if (copy.isOpen()) {
            requireMayOpen(copy);
        }
        var closure = Closure.withSource(copy, clusters.clock().instant());
        clusters.store()
                .update(registry -> registry.findClosure(copy).isPresent()
                        ? registry
                        : registry.withClosure(copy.name(), closure));
        if (copy.isOpen()) {
            requirePermit("it is closed in the source");
            Reopening.close(clusters.target(), copy);
            events.accept(copy.name() + ": closed, as in the source");
        }
    }

    /** A closed source cannot be read, so a copy that lacks documents cannot catch up until the source is opened. */
    public static void requireComplete(Clusters clusters, Step.Close step) throws ClusterException {
        var missing = clusters.findMissingDocuments(step.source(), step.target());
        if (missing.isPresent()) {
            throw FailureCode.INDEX_CLOSED.exception("it is closed in the source, and " + missing.get()
                    + ". Open it there until the copy has caught up");
        }
    }

    public void open(Step.Open step) throws ClusterException, InterruptedException {
        var _ = Reopening.finish(clusters.target(), clusters.store(), step.target(), step.closure());
        events.accept(step.target().name() + ": opened, as in the source");
    }

    /**
     * Gives an open copy the static settings of its source.
     *
     * @param isIdle whether this process has no write to the copy in flight
     * @throws ClusterException if the copy still has its old settings
     */
    public void changeSettings(IndexMetadata source, IndexMetadata polled, BooleanSupplier isIdle)
            throws ClusterException, InterruptedException {
        // The caller may just have changed the mapping.
        var copy = clusters.target().reread(polled);
        var actual = clusters.target().readDefinition(copy);
        var wanted = clusters.forCopy(copy.name(), IndexDefinition.readCopyable(clusters.source(), source), actual);
        if (wanted.changesForClosed(actual).isEmpty()) {
            return;
        }
        wanted = keepWhatTheMappingNeeds(wanted, actual);
        var changes = wanted.changesForClosed(actual);
        if (failed != null && failed.changes().equals(changes) && !failed.retry().hasPassed()) {
            throw failed.failure().exception();
        }
        String need = "the copy must be closed to change " + describe(changes);
        requirePermit(need);
        requireReopenable(actual, wanted, need);
        requireMayOpen(copy);
        try (var withdrawal = permit.withdrawFallback(copy.name())) {
            awaitUnused(withdrawal, isIdle, need);
            requireUnchanged(source, copy);
            requirePermit(need);
            var error = closeAndChange(copy, changes, actual.undo(changes));
            if (error.isPresent()) {
                var failure = conflict(describe(changes) + " has failed in the target: " + error.get());
                failed = new Failed(changes, failure, Deadline.after(RETRY_AFTER));
                throw failure.exception();
            }
        }
        events.accept(copy.name() + ": closed, changed " + describe(changes) + ", and opened");
    }

    /**
     * Returns the next settings of the copy, with its current mapping. That mapping may still use an analyzer that the
     * source has removed. The new settings then come first, the mapping follows, and a second close removes the rest.
     */
    private Definition keepWhatTheMappingNeeds(Definition wanted, Definition actual) throws ClusterException {
        var templates = new TemporaryTemplates(clusters.target());
        var next = new Definition(wanted.tree(), actual.mapping(), wanted.own());
        var leftovers = new HashMap<String, @Nullable JsonNode>(actual.settings());
        leftovers.keySet().removeIf(name -> IndexSettings.isReset(name) || wanted.settings().containsKey(name));
        var withLeftovers =
                new Definition(IndexSettings.with(wanted.tree(), leftovers), actual.mapping(), wanted.own());
        boolean needsTwoSteps = !withLeftovers.changesForClosed(actual).isEmpty()
                && templates.findError(next).isPresent() && templates.findError(wanted).isEmpty();
        return needsTwoSteps ? withLeftovers : next;
    }

    /** Opening an open index changes nothing, but fails without the privilege. */
    private void requireMayOpen(IndexMetadata copy) throws ClusterException {
        if (clusters.store().readRegistry().findClosure(copy).isEmpty()) {
            clusters.target()
                    .client()
                    .send("POST", Cluster.path(copy.name()) + "/_open?wait_for_active_shards=0&timeout=20s", "")
                    .orThrow();
        }
    }

    private void requirePermit(String need) throws ClusterException {
        var blocker = permit.findCloseBlocker();
        if (blocker.isPresent()) {
            throw blocker.get().code().exception(need + ", but " + blocker.get().message());
        }
    }

    /** Finds the failures that it can without closing the copy. */
    private void requireReopenable(Definition actual, Definition wanted, String need) throws ClusterException {
        var templates = new TemporaryTemplates(clusters.target());
        var error = templates.findError(wanted);
        if (error.isPresent()) {
            throw conflict("the target rejects the new settings: " + error.get()).exception();
        }
        // An open index keeps working after one of its files was deleted. Once closed, it can be neither changed nor
        // opened.
        error = templates.findError(actual);
        if (error.isPresent()) {
            throw FailureCode.DEFINITION_CONFLICT
                    .exception(need + ", but the target cannot load its current settings again: " + error.get()
                            + ". Put the old file back until the change is done");
        }
        if (clusters.target().readShardsUsed() > 1) {
            throw FailureCode.BLOCKED.exception(need + ", but the target could not open it again, because it is above"
                    + " its shard limit. Delete indices there, or raise cluster.max_shards_per_node");
        }
    }

    private static Failure conflict(String cause) {
        return FailureCode.DEFINITION_CONFLICT
                .because(cause + ". The copy has its old settings. " + Creation.CHECK_TARGET);
    }

    private void awaitUnused(Permit.Withdrawal withdrawal, BooleanSupplier isIdle, String need)
            throws ClusterException, InterruptedException {
        var deadline = Deadline.after(WITHDRAWN_WITHIN);
        while (!withdrawal.isDone() || !isIdle.getAsBoolean()) {
            clusters.limits().requireRunning();
            requirePermit(need);
            if (deadline.hasPassed()) {
                throw FailureCode.BLOCKED.exception(need + ", but "
                        + (isIdle.getAsBoolean()
                                ? "the target still has the fallback alias. Check that 'evenkeel run' can remove it"
                                : "documents are still being copied"));
            }
            Thread.sleep(POLL);
        }
    }

    /** A write of another program can mean that the traffic has moved to the target. */
    private void requireUnchanged(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        clusters.limits().requireRunning();
        // The source must still be alive. If it has changed a setting again, another close follows.
        var _ = clusters.source().reread(source);
        if (clusters.target().reread(copy).version() != copy.version() || !clusters.hasOnlyOwnWrites(copy)) {
            throw FailureCode.TRANSIENT.exception("the copy has just changed");
        }
    }

    /** Returns why the copy has its old settings again. Whatever fails, it tries to reopen the copy. */
    private Optional<String> closeAndChange(IndexMetadata copy, JsonNode changes, JsonNode undo)
            throws ClusterException, InterruptedException {
        var closure = new Closure(copy.uuid(), clusters.clock().instant(), undo.toString());
        if (!clusters.store()
                .update(registry -> registry.findClosure(copy).isPresent()
                        ? registry
                        : registry.withClosure(copy.name(), closure))
                .findClosure(copy)
                .equals(Optional.of(closure))) {
            throw FailureCode.TRANSIENT.exception("another process is closing the copy");
        }
        Answer response;
        Optional<String> error;
        try {
            Reopening.close(clusters.target(), copy);
            // After a slow close, another process may have taken the closure for abandoned.
            clusters.store().update(registry -> registry.withClosure(copy.name(), closure));
            response = clusters.target()
                    .client()
                    .send("PUT", Cluster.path(copy.name()) + "/_settings", changes.toString());
        } finally {
            error = Reopening.finish(clusters.target(), clusters.store(), copy, closure);
        }
        if (response.needsClosedIndex()) {
            throw FailureCode.TRANSIENT.exception("another process has reopened the copy");
        }
        if (response.status() == 400) {
            return Optional.of(response.error());
        }
        response.orThrow();
        return error;
    }

    /** Names no value, because a list of synonyms can be long. */
    private static String describe(JsonNode changes) {
        return changes.fieldNames().next() + (changes.size() > 1 ? " and " + (changes.size() - 1) + " more" : "");
    }
}
