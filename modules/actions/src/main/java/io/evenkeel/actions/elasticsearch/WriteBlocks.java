package io.evenkeel.actions.elasticsearch;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.DirectIndex;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.elasticsearch.definition.ReservedNames;
import io.evenkeel.elasticsearch.index.BackingIndex;
import io.evenkeel.elasticsearch.index.Rollover;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Sets and removes the write blocks of one service on one cluster.
 *
 * <p>
 * A {@link ClusterNote} lists the indices that Evenkeel has blocked. The note is written before the block and removed
 * after the unblock. An index that was already blocked is never listed, so Evenkeel never removes a block that it did
 * not set.
 */
record WriteBlocks(ClusterSession session, ServiceId service) {

    /**
     * The maximum length of the index names in one URL path. Longer lists are split into several requests, because
     * Elasticsearch accepts only 4 KB in the first line of a request.
     */
    private static final int PATH_LENGTH = 3_500;

    /**
     * The blocks of one index.
     *
     * @param isFull whether it has the block of a full disk. That ends by itself, so it replaces no write block
     */
    private record Blocks(boolean hasWriteBlock, boolean isReadOnly, boolean isFull) {

        static Blocks in(JsonNode settings) {
            return new Blocks(settings.path(IndexCheck.PLAIN_BLOCK).asBoolean(),
                    settings.path("index.blocks.read_only").asBoolean(),
                    settings.path("index.blocks.read_only_allow_delete").asBoolean());
        }

        /** Only OpenSearch locks the settings of an index on a full disk. */
        boolean mayLockSettings() {
            return isReadOnly || isFull;
        }
    }

    /**
     * Checks that the indices exist before their writes are blocked. It never returns {@code Done}, because the block
     * setting appears before the shards have finished their in-flight writes. Only the response to {@link #block}
     * proves that they have finished.
     */
    CallResult readBlock(List<DirectIndex> entries) {
        try {
            for (var entry : entries) {
                if (!entry.onlyAppends() && read(entry).isEmpty()) {
                    return new CallResult.Blocked(
                            "the admin user sees no index " + entry.name() + " on " + session.cluster());
                }
            }
            return new CallResult.NotDone("Evenkeel has blocked " + note().read().size() + " indices so far");
        } catch (CallFailedException failed) {
            // Report a denied read as Blocked, which means that nothing was changed. That would not be certain for a
            // change that is denied halfway.
            return failed.result() instanceof CallResult.Denied(var why)
                    ? new CallResult.Blocked(why)
                    : failed.result();
        }
    }

    CallResult block(List<DirectIndex> entries) throws CallFailedException {
        var blocks = blocks(entries);
        var own = addToNote(writable(blocks));
        var existing = own.stream().filter(blocks::containsKey).toList();
        for (var indices : batches(existing.stream().filter(index -> !BackingIndex.isName(index)).toList())) {
            session.put(ClusterSession.path(indices) + "/_block/write", null);
        }
        blockDataStreams(existing.stream().filter(BackingIndex::isName).toList());
        return new CallResult.Done(describeBlock(entries, blocks));
    }

    /** Blocks the indices that accept writes. It needs no shard, so it also works while a cluster is recovering. */
    CallResult renew(List<DirectIndex> entries) throws CallFailedException {
        var blocks = blocks(entries);
        var writable = writable(blocks);
        var _ = addToNote(writable);
        setLockedLast(blocks, writable, BooleanNode.TRUE);
        // A removal that has overtaken this call has deleted the note, and without it the block would stay for good.
        var _ = addToNote(writable);
        return new CallResult.Done(describeBlock(entries, blocks));
    }

    private String describeBlock(List<DirectIndex> entries, Map<String, Blocks> blocks) {
        if (blocks.isEmpty()) {
            return session.cluster() + " has no index to block, apart from logs";
        }
        var names = entries.stream()
                .filter(entry -> !entry.onlyAppends())
                .map(entry -> entry.pattern().describe())
                .toList();
        return session.cluster() + " rejects writes to " + String.join(", ", names)
                + (entries.stream().anyMatch(DirectIndex::isReplicated) ? ", apart from logs" : "");
    }

    /** Returns all indices of the note. */
    private Set<String> addToNote(List<String> indices) throws CallFailedException {
        var own = note().read();
        if (own.addAll(indices)) {
            note().write(own);
        }
        return own;
    }

    /** One index whose settings are locked fails the whole request, so those come last, in requests of their own. */
    private void setLockedLast(Map<String, Blocks> blocks, List<String> indices, JsonNode value)
            throws CallFailedException {
        Predicate<String> isLocked = index -> requireNonNull(blocks.get(index)).mayLockSettings();
        set(indices.stream().filter(isLocked.negate()).toList(), value);
        set(indices.stream().filter(isLocked).toList(), value);
    }

    private void set(List<String> indices, JsonNode value) throws CallFailedException {
        for (var batch : batches(indices)) {
            session.put(ClusterSession.path(batch) + "/_settings", Map.of(IndexCheck.PLAIN_BLOCK, value));
        }
    }

    /**
     * Both engines refuse {@code _block/write} for the write index of a data stream. The setting has the same effect,
     * but does not wait for writes in flight. Each of those has a task, so this waits for the bulk tasks that run once
     * all nodes have acknowledged the setting.
     */
    private void blockDataStreams(List<String> backingIndices) throws CallFailedException {
        if (backingIndices.isEmpty()) {
            return;
        }
        set(backingIndices, BooleanNode.TRUE);
        var tasks = session.get("/_tasks?actions=indices:data/write/bulk*&wait_for_completion=true");
        if (!tasks.path("node_failures").isEmpty() || !tasks.path("task_failures").isEmpty()) {
            throw new CallFailedException(
                    new CallResult.NoResponse(session.cluster() + " has not finished the writes in flight"));
        }
    }

    CallResult readUnblock() throws CallFailedException {
        return note().read().isEmpty()
                ? new CallResult.Done(session.cluster() + " has no write block of Evenkeel")
                : new CallResult.NotDone("writes are blocked");
    }

    CallResult unblock() throws CallFailedException {
        var own = note().read();
        var blocks = readNamed(own);
        setLockedLast(blocks, blocked(blocks), NullNode.getInstance());
        note().write(List.of());
        // A renewal that has ended before the note was deleted relies on that note.
        var renewed = blocked(readNamed(own));
        if (!renewed.isEmpty()) {
            var _ = addToNote(renewed);
            return new CallResult.NoResponse("another process has renewed the write block of " + session.cluster());
        }
        return new CallResult.Done("removed the write block from " + session.cluster());
    }

    /** Returns the indices that accept writes, such as a new index after a rollover. */
    List<String> writable(List<DirectIndex> entries) throws CallFailedException {
        return writable(blocks(entries));
    }

    /** Omits Evenkeel's own indices, such as the canary, which a wide pattern can match. */
    private static List<String> writable(Map<String, Blocks> blocks) {
        return blocks.entrySet()
                .stream()
                .filter(index -> !index.getValue().hasWriteBlock() && !index.getValue().isReadOnly())
                .map(Map.Entry::getKey)
                .filter(index -> index.startsWith(".") || !ReservedNames.contains(index))
                .toList();
    }

    private static List<String> blocked(Map<String, Blocks> blocks) {
        return blocks.keySet().stream().filter(index -> requireNonNull(blocks.get(index)).hasWriteBlock()).toList();
    }

    /** Returns the blocks of each index of the entries that is not a replicated log. */
    private Map<String, Blocks> blocks(List<DirectIndex> entries) throws CallFailedException {
        var blocks = new TreeMap<String, Blocks>();
        visit(entries, blocks::put, _ -> {});
        return blocks;
    }

    /** Returns the replicated indices that get no block, because their shippers may drop a rejected line. */
    Set<String> findLogs(List<DirectIndex> entries) throws CallFailedException {
        var logs = new TreeSet<String>();
        visit(entries, (_, _) -> {}, logs::add);
        return logs;
    }

    /** The first entry that selects an index decides, as in replication. */
    private void visit(List<DirectIndex> entries, BiConsumer<String, Blocks> others, Consumer<String> logs)
            throws CallFailedException {
        var seen = new HashSet<String>();
        for (var entry : entries) {
            for (var index : read(entry).entrySet()) {
                if (!seen.add(index.getKey())) {
                    continue;
                }
                if (entry.onlyAppends() || (entry.isReplicated() && BackingIndex.isName(index.getKey()))) {
                    logs.accept(index.getKey());
                } else {
                    others.accept(index.getKey(), index.getValue());
                }
            }
        }
    }

    /**
     * Each entry needs its own request. In a combined one, its exclusions would also apply to the patterns before it.
     */
    private Map<String, Blocks> read(DirectIndex entry) throws CallFailedException {
        var pattern = entry.pattern();
        return read(List.of(pattern.inclusion()),
                index -> BackingIndex.isName(index)
                        ? pattern.excludes(BackingIndex.streamOrIndex(index))
                                || pattern.excludes(Rollover.stem(index.substring(BackingIndex.PREFIX.length())))
                        : pattern.excludes(index));
    }

    /** Indices that do not exist are omitted. */
    private Map<String, Blocks> readNamed(Collection<String> indices) throws CallFailedException {
        var blocks = new TreeMap<String, Blocks>();
        for (var batch : batches(indices)) {
            blocks.putAll(read(batch, _ -> false));
        }
        return blocks;
    }

    private Map<String, Blocks> read(List<String> patterns, Predicate<String> isExcluded) throws CallFailedException {
        // Also request the UUID, which every index has, because Elasticsearch omits an index that has none of the
        // requested settings.
        return session
                .get(ClusterSession.path(patterns) + "/_settings/index.uuid,index.blocks.*"
                        + "?flat_settings=true&ignore_unavailable=true&expand_wildcards=open")
                .propertyStream()
                .filter(index -> !isExcluded.test(index.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, index -> Blocks.in(index.getValue().path("settings"))));
    }

    private ClusterNote note() {
        return ClusterNote.about(session, "blocked", service.value());
    }

    private static List<List<String>> batches(Collection<String> names) {
        int longest = names.stream().mapToInt(name -> ClusterSession.path(List.of(name)).length()).max().orElse(1);
        return names.stream().gather(Gatherers.windowFixed(PATH_LENGTH / longest)).toList();
    }
}
