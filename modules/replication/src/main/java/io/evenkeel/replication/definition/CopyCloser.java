package io.evenkeel.replication.definition;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Deadline;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.definition.IndexSettings;
import io.evenkeel.replication.cluster.Clusters;
import io.evenkeel.replication.cluster.ReplicatedCluster;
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
 * Closes and opens the copy of one index, either together with its source, or temporarily to change a static setting.
 * Only one thread at a time may use an instance.
 *
 * <p>
 * A closed copy serves no searches, so a temporary close takes these steps:
 * <ol>
 * <li>Check that the target accepts the new settings.
 * <li>Wait until no search falls back to the target.
 * <li>Store a {@link Closure} with the old settings, so that {@link CopyReopener} can finish the work after a crash.
 * <li>Close the copy, change the settings, and reopen it.
 * </ol>
 */
public final class CopyCloser {

    private static final Duration WITHDRAWN_WITHIN = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(500);

    /**
     * How long to wait before retrying a settings change that has failed in the target. It is long, because each
     * attempt closes the copy and so interrupts its searches.
     */
    private static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    private record Failed(JsonNode changes, Failure failure, Deadline retry) {}

    private final Clusters clusters;
    private final Permit permit;
    private final Consumer<String> events;

    private @Nullable Failed failed;

    /** @param events receives a message for each change to the target */
    public CopyCloser(Clusters clusters, Permit permit, Consumer<String> events) {
        this.clusters = clusters;
        this.permit = permit;
        this.events = events;
    }

    /**
     * Closes the copy because its source is closed. If the copy is incomplete, it stays open, and this method throws.
     */
    public void close(Step.Close step) throws ClusterException {
        var copy = step.target();
        requireComplete(clusters, step);
        if (copy.isOpen()) {
            requireMayOpen(copy);
        }
        var _ = storeUnlessClosed(copy, Closure.withSource(copy, clusters.clock().instant()));
        if (copy.isOpen()) {
            requirePermit("it is closed in the source");
            CopyReopener.close(clusters.target(), copy);
            events.accept(copy.name() + ": closed, as in the source");
        }
    }

    /**
     * Throws unless the copy has all documents. A closed source cannot be read, so an incomplete copy cannot catch up
     * until the source is reopened.
     */
    public static void requireComplete(Clusters clusters, Step.Close step) throws ClusterException {
        var missing = clusters.findMissingDocuments(step.source(), step.target());
        if (missing.isPresent()) {
            throw FailureCode.INDEX_CLOSED.exception("it is closed in the source, and " + missing.get()
                    + ". Open it there until the copy has caught up");
        }
    }

    public void open(Step.Open step) throws ClusterException, InterruptedException {
        var _ = CopyReopener.finish(clusters.target(), clusters.store(), step.target(), step.closure());
        events.accept(step.target().name() + ": opened, as in the source");
    }

    /**
     * Applies the static settings of the source to an open copy, which requires a temporary close.
     *
     * @param isIdle whether this process has no write to the copy in flight
     * @throws ClusterException if the copy still has its old settings
     */
    public void changeSettings(IndexMetadata source, IndexMetadata polled, BooleanSupplier isIdle)
            throws ClusterException, InterruptedException {
        // Read the metadata of the copy again, because the caller may just have changed its mapping.
        var copy = clusters.target().state().reread(polled);
        var actual = clusters.target().state().readDefinition(copy);
        var original = clusters.source().state().readDefinition(source);
        var _ = new RefusalCheck(clusters).checkExistingCopy(original);
        var wanted = clusters.forCopy(copy.name(), original, actual);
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
        DefinitionWriter.createSynonymSets(clusters, wanted, events);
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
     * Returns the next settings for the copy, combined with its current mapping. That mapping may still use an analyzer
     * that the source has removed. In that case, the new settings are added first, the mapping is updated next, and a
     * second close removes the leftover settings.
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

    /**
     * Checks the privilege to reopen the copy. Opening an index that is already open changes nothing, but fails without
     * that privilege.
     */
    private void requireMayOpen(IndexMetadata copy) throws ClusterException {
        if (clusters.store().readRegistry().findClosure(copy).isEmpty()) {
            clusters.target()
                    .client()
                    .send("POST", ReplicatedCluster.path(copy.name()) + "/_open?wait_for_active_shards=0&timeout=20s",
                            "")
                    .orThrow();
        }
    }

    private void requirePermit(String need) throws ClusterException {
        var blocker = permit.findCloseBlocker();
        if (blocker.isPresent()) {
            throw blocker.get().code().exception(need + ", but " + blocker.get().message());
        }
    }

    /**
     * Checks, without closing the copy, that the target could reopen it: the old and the new settings must both load,
     * and the cluster must be within its shard limit.
     */
    private void requireReopenable(Definition actual, Definition wanted, String need) throws ClusterException {
        var templates = new TemporaryTemplates(clusters.target());
        var error = templates.findError(wanted);
        if (error.isPresent()) {
            throw conflict("the target rejects the new settings: " + error.get()).exception();
        }
        // An open index keeps working after a file that it uses, such as a synonym file, is deleted. Once such an index
        // is closed, it can be neither changed nor reopened.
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
                .because(cause + ". The copy has its old settings. " + CopyCreator.CHECK_TARGET);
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
                                ? "the target still has the fallback alias. Check that the pipeline can remove it"
                                : "documents are still being copied"));
            }
            Thread.sleep(POLL);
        }
    }

    /**
     * Checks right before the close that the copy has no new settings, mapping or foreign write. A foreign write can
     * mean that the traffic has moved to the target.
     */
    private void requireUnchanged(IndexMetadata source, IndexMetadata copy) throws ClusterException {
        clusters.limits().requireRunning();
        // The source must still be available. If it has changed a setting again, another close will follow.
        var _ = clusters.source().state().reread(source);
        if (clusters.target().state().reread(copy).version() != copy.version() || !clusters.hasOnlyOwnWrites(copy)) {
            throw FailureCode.TRANSIENT.exception("the copy has just changed");
        }
    }

    /**
     * Closes the copy, changes its settings, and tries to reopen it even if a step fails. Returns the error if the copy
     * ended up with its old settings.
     */
    private Optional<String> closeAndChange(IndexMetadata copy, JsonNode changes, JsonNode undo)
            throws ClusterException, InterruptedException {
        var closure = new Closure(copy.uuid(), clusters.clock().instant(), undo.toString());
        if (!storeUnlessClosed(copy, closure).equals(Optional.of(closure))) {
            throw FailureCode.TRANSIENT.exception("another process is closing the copy");
        }
        ClusterResponse response;
        Optional<String> error;
        try {
            CopyReopener.close(clusters.target(), copy);
            // Store the closure again, because after a slow close another process may have removed it as abandoned.
            clusters.store().update(registry -> registry.withClosure(copy.name(), closure));
            response = clusters.target()
                    .client()
                    .send("PUT", ReplicatedCluster.path(copy.name()) + "/_settings", changes.toString());
        } finally {
            error = CopyReopener.finish(clusters.target(), clusters.store(), copy, closure);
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

    /** Stores the closure unless the copy already has one, and returns the closure that the copy has afterward. */
    private Optional<Closure> storeUnlessClosed(IndexMetadata copy, Closure closure) throws ClusterException {
        var stored = clusters.store()
                .update(registry -> registry.findClosure(copy).isPresent()
                        ? registry
                        : registry.withClosure(copy.name(), closure));
        return stored.findClosure(copy);
    }

    /** Describes a settings change by name only, because a value such as a list of synonyms can be long. */
    private static String describe(JsonNode changes) {
        return changes.fieldNames().next() + (changes.size() > 1 ? " and " + (changes.size() - 1) + " more" : "");
    }
}
