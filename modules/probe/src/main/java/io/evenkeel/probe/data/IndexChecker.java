package io.evenkeel.probe.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.facts.IndexCheck;
import io.evenkeel.events.json.Json;
import io.evenkeel.probe.http.Elasticsearch;
import io.evenkeel.probe.http.OneLine;
import io.evenkeel.probe.http.ProbeHttp;
import io.evenkeel.probe.http.ProbeResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Searches the indices of a service in one cluster as an application would, and reads their write blocks. */
final class IndexChecker {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** This search fetches a document and bypasses the request cache. */
    private static final String SEARCH = "/_search?size=1&track_total_hits=false&allow_partial_search_results=false"
            + "&request_cache=false&filter_path=timed_out,_shards.total,_shards.failed,error";
    /**
     * The request for the write blocks of indices. It also asks for the UUID, because Elasticsearch would otherwise
     * omit the indices that have no block.
     */
    private static final String SETTINGS = "/_settings/index.blocks.*,index.uuid?flat_settings=true&local=true";
    /** Elasticsearch 9 rejects {@code local=true} for this request. */
    private static final String ALIASES = "/_alias?allow_no_indices=true";
    private static final String CLUSTER_BLOCKS = "/_cluster/state/blocks?local=true&filter_path=blocks.global";
    /** The block that Elasticsearch sets on all indices that have a shard on a full disk. */
    private static final String FLOOD_STAGE = "index.blocks.read_only_allow_delete";
    private static final List<String> BLOCKS = List.of(IndexCheck.PLAIN_BLOCK, "index.blocks.read_only");

    /** The last known block outlasts this many failed reads, so that a brief error does not resolve its alert. */
    private static final int FAILURES_BRIDGED = 2;

    private final ClusterId cluster;
    private final ProbeHttp http;
    private final Set<String> missing = new TreeSet<>();
    private @Nullable String block;
    /** The number of checks in a row that could not tell whether there is a block. */
    private int failures;
    private @Nullable String problem;

    IndexChecker(ClusterId cluster, ProbeHttp http) {
        this.cluster = cluster;
        this.http = http;
    }

    /** Checks the indices. Stops at the first failed search, so that a hanging cluster costs only one timeout. */
    IndexCheck check(String url, List<String> indices) {
        missing.clear();
        problem = null;
        for (String index : indices) {
            // Elasticsearch and OpenSearch also apply allow_no_indices to each exclusion, which may legitimately match
            // nothing.
            String search = SEARCH + "&allow_no_indices=" + IndexReader.hasExclusions(index);
            var response = http.get(url, IndexReader.path(index, search), TIMEOUT);
            var result = Json.tree(response instanceof ProbeResponse.Response(_, String body) ? body : "");
            if (result.at("/error/type").asText().equals("index_not_found_exception")
                    || result.at("/_shards/total").asInt(1) == 0) {
                missing.add(index);
            } else if (result.path("timed_out").asBoolean(true) || result.at("/_shards/failed").asInt(1) > 0) {
                String why = result.has("timed_out") ? "incomplete search result" : Elasticsearch.problem(response);
                noteFailure();
                return new IndexCheck(cluster, OneLine.line(index + ": " + why), block);
            }
        }
        var found = findBlock(url, indices.stream().filter(index -> !missing.contains(index)).toList());
        if (found.isPresent() || problem == null) {
            block = found.orElse(null);
            failures = 0;
        } else {
            noteFailure();
        }
        return new IndexCheck(cluster, null, block);
    }

    private void noteFailure() {
        failures++;
        if (failures > FAILURES_BRIDGED) {
            block = null;
        }
    }

    /** Returns whether the last check could tell if there is a write block. */
    boolean knowsBlock() {
        return failures == 0;
    }

    /** Returns why the last check could not read some write blocks, although its searches succeeded. */
    Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Returns the index names that the last check did not find. */
    Set<String> missing() {
        return missing;
    }

    /** An error for one entry does not hide the block of another. But a cluster that hangs costs only one timeout. */
    private Optional<String> findBlock(String url, List<String> entries) {
        var found = new ArrayList<String>();
        for (String entry : entries) {
            try {
                found.addAll(findBlocks(url, entry));
            } catch (IOException failed) {
                problem = OneLine.line("the write blocks of " + entry + " cannot be read: " + failed.getMessage());
                if (failed instanceof NoResponseException) {
                    return choose(found);
                }
            }
        }
        try {
            findClusterBlock(url).ifPresent(found::add);
        } catch (IOException failed) {
            problem = OneLine.line("the blocks of the cluster cannot be read: " + failed.getMessage());
        }
        return choose(found);
    }

    /** Evenkeel's own block must not hide one that a move would leave in place. */
    private static Optional<String> choose(List<String> blocks) {
        for (String found : blocks) {
            if (IndexCheck.isForeign(found)) {
                return Optional.of(found);
            }
        }
        return blocks.stream().findFirst();
    }

    private Optional<String> findClusterBlock(String url) throws IOException {
        return read(url, CLUSTER_BLOCKS).at("/blocks/global")
                .valueStream()
                .map(global -> global.path("description").asText())
                .filter(text -> text.contains("read-only"))
                .findFirst();
    }

    private List<String> findBlocks(String url, String entry) throws IOException {
        var blocked = new TreeMap<String, String>();
        var indices = read(url, IndexReader.path(entry, SETTINGS));
        for (var index : indices.properties()) {
            var settings = index.getValue().path("settings");
            if (settings.path(FLOOD_STAGE).asBoolean()) {
                return List.of(index.getKey() + " has " + FLOOD_STAGE + ", as after a full disk");
            }
            BLOCKS.stream()
                    .filter(name -> settings.path(name).asBoolean())
                    .forEach(name -> blocked.put(index.getKey(), name));
        }
        if (!blocked.isEmpty() && indices.size() > 1) {
            var aliases = read(url, IndexReader.path(entry, ALIASES));
            var names = indices.propertyStream().map(Map.Entry::getKey).toList();
            // If all indices are blocked, writes fail even where the write index is unknown.
            String kept = blocked.size() == names.size() ? blocked.lastKey() : null;
            blocked.keySet().removeIf(name -> !name.equals(kept) && !WriteIndices.includes(name, names, aliases));
        }
        return blocked.reversed()
                .entrySet()
                .stream()
                .map(index -> index.getKey() + " has " + index.getValue())
                .toList();
    }

    private JsonNode read(String url, String path) throws IOException {
        var response = http.get(url, path, TIMEOUT);
        if (response instanceof ProbeResponse.Response(int status, String body) && status == 200
                && Json.tree(body).isObject()) {
            return Json.tree(body);
        }
        String why = Elasticsearch.problem(response);
        throw response instanceof ProbeResponse.Failed ? new NoResponseException(why) : new IOException(why);
    }

    private static final class NoResponseException extends IOException {
        NoResponseException(String message) {
            super(message);
        }
    }
}
