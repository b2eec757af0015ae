package io.evenkeel.actions.elasticsearch;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.action.CallResult;
import io.evenkeel.core.cluster.ServiceId;
import io.evenkeel.core.decision.policy.IndexPattern;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The write blocks of one service on one cluster. A {@link ClusterNote} lists the indices that Evenkeel blocks. It is
 * written before the block and removed after it, so an index that somebody else has blocked is never on it.
 */
record WriteBlocks(ClusterSession session, ServiceId service) {

    private static final String BLOCK = "index.blocks.write";
    /** Elasticsearch accepts 4 KB in the first line of a request. */
    private static final int PATH_LENGTH = 3_500;

    /**
     * Never Done: the setting appears before the shards have finished their writes in flight. Only the answer to
     * {@link #block} shows that they have.
     */
    CallResult readBlock(List<String> patterns) {
        try {
            for (String pattern : patterns) {
                if (blocks(List.of(pattern)).isEmpty()) {
                    return new CallResult.Blocked(
                            "the admin login sees no index " + pattern + " on " + session.cluster());
                }
            }
            return new CallResult.NotDone("Evenkeel has blocked " + note().read().size() + " indices so far");
        } catch (CallFailedException failed) {
            // Unlike a call that is denied half-way, a denied read proves that nothing was changed.
            return failed.result() instanceof CallResult.Denied(var why)
                    ? new CallResult.Blocked(why)
                    : failed.result();
        }
    }

    CallResult block(List<String> patterns) throws CallFailedException {
        var blocks = blocks(patterns);
        var own = note().read();
        blocks.forEach((index, blocked) -> {
            if (!blocked) {
                own.add(index);
            }
        });
        note().write(own);
        for (var indices : batches(own.stream().filter(blocks::containsKey).toList())) {
            session.put(ClusterSession.path(indices) + "/_block/write", null);
        }
        return new CallResult.Done(session.cluster() + " rejects writes to " + String.join(", ", patterns));
    }

    CallResult readUnblock() throws CallFailedException {
        return note().read().isEmpty()
                ? new CallResult.Done(session.cluster() + " has no write block of Evenkeel")
                : new CallResult.NotDone("writes are blocked");
    }

    CallResult unblock() throws CallFailedException {
        var blocked =
                blocks(note().read()).entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
        for (var indices : batches(blocked)) {
            session.put(ClusterSession.path(indices) + "/_settings",
                    JsonNodeFactory.instance.objectNode().putNull(BLOCK));
        }
        note().write(List.of());
        return new CallResult.Done("removed the write block from " + session.cluster());
    }

    /** Indices that accept writes, such as a new one after a rollover. */
    List<String> writable(List<String> patterns) throws CallFailedException {
        return blocks(patterns).entrySet().stream().filter(index -> !index.getValue()).map(Map.Entry::getKey).toList();
    }

    /** Whether each index is blocked. Indices that do not exist are left out. */
    private Map<String, Boolean> blocks(Collection<String> expressions) throws CallFailedException {
        var blocks = new TreeMap<String, Boolean>();
        var patterns = expressions.stream().map(IndexPattern::parse).toList();
        // In one request, the exclusions of one entry would also apply to the entries before it.
        for (var pattern : patterns.stream().filter(each -> !each.exclusions().isEmpty()).toList()) {
            blocks.putAll(read(List.of(pattern.inclusion()), pattern::excludes));
        }
        for (var batch : batches(
                patterns.stream().filter(each -> each.exclusions().isEmpty()).map(IndexPattern::inclusion).toList())) {
            blocks.putAll(read(batch, _ -> false));
        }
        return blocks;
    }

    private Map<String, Boolean> read(List<String> patterns, Predicate<String> isExcluded) throws CallFailedException {
        // Elasticsearch leaves out an index that has none of the settings, and each has a UUID.
        return session
                .get(ClusterSession.path(patterns) + "/_settings/index.uuid," + BLOCK
                        + "?flat_settings=true&ignore_unavailable=true&expand_wildcards=open")
                .propertyStream()
                .filter(index -> !isExcluded.test(index.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey,
                        index -> index.getValue().path("settings").path(BLOCK).asBoolean()));
    }

    private ClusterNote note() {
        return ClusterNote.about(session, "blocked", service.value());
    }

    private static List<List<String>> batches(Collection<String> names) {
        int longest = names.stream().mapToInt(name -> ClusterSession.path(List.of(name)).length()).max().orElse(1);
        return names.stream().gather(Gatherers.windowFixed(PATH_LENGTH / longest)).toList();
    }
}
