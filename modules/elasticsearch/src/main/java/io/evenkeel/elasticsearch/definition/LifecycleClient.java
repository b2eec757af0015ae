package io.evenkeel.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.evenkeel.core.text.UrlText;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.client.ClusterClient;
import io.evenkeel.elasticsearch.client.ClusterResponse;
import io.evenkeel.elasticsearch.client.Sources;
import io.evenkeel.elasticsearch.definition.Lifecycle.Kind;
import io.evenkeel.elasticsearch.index.IndexPaths;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads which policies manage the indices of one cluster, and switches them on and off. Thread-safe. */
public record LifecycleClient(ClusterClient cluster) {

    private static final String ISM = "/_plugins/_ism";
    private static final String AUTO_MANAGE = "index." + Lifecycle.AUTO_MANAGE;
    private static final String ISM_POLICY = Kind.ISM.prefix + "policy_id";
    private static final String ILM_POLICY = Kind.ILM.prefix + "name";

    /** Returns whether the cluster has the plugin. */
    public boolean hasIsm() throws ClusterException {
        return cluster.get(
                "/_cluster/settings?include_defaults=true&filter_path=error,*.plugins.index_state_management.enabled")
                .orThrow()
                .findValue("index_state_management") != null;
    }

    /** Reads the settings that {@link #read} needs, by index name. An index that does not exist is left out. */
    public Map<String, JsonNode> readSettings(Collection<String> indices) throws ClusterException {
        var found = new TreeMap<String, JsonNode>();
        for (String path : IndexPaths.join(indices)) {
            cluster.get(path
                    + "/_settings/index.uuid,index.lifecycle.*,index.*.index_state_management.*?ignore_unavailable=true")
                    .orThrow()
                    .forEachEntry((index, described) -> found.put(index, described.at("/settings/index")));
        }
        return found;
    }

    /**
     * Returns the lifecycles by index name. It leaves out an index that no policy manages or may adopt.
     *
     * @param settings the settings of each index, below {@code index}
     * @param hasIsm the result of {@link #hasIsm}. The settings of an index do not show an ISM policy
     */
    public Map<String, Lifecycle> read(Map<String, JsonNode> settings, boolean hasIsm) throws ClusterException {
        var policies = hasIsm ? explain(settings.keySet()) : Map.<String, String>of();
        var found = new TreeMap<String, Lifecycle>();
        settings.forEach((index, tree) -> {
            var own = findSettings(tree);
            String ofIlm = own.remove(ILM_POLICY);
            boolean mayBeAdopted = !"false".equals(own.remove(AUTO_MANAGE));
            own.remove(ISM_POLICY);
            if (ofIlm != null && !ofIlm.isEmpty()) {
                found.put(index, new Lifecycle(Kind.ILM, ofIlm, own));
            } else if (hasIsm && (mayBeAdopted || policies.containsKey(index))) {
                found.put(index, new Lifecycle(Kind.ISM, policies.get(index), own));
            }
        });
        return found;
    }

    private static Map<String, String> findSettings(JsonNode tree) {
        var own = new HashMap<String, String>();
        // The sorted order lets a current name win over its older form.
        IndexSettings.flatten(tree).forEach((name, value) -> {
            if (Lifecycle.isSetting(name)) {
                own.put("index." + name.replace("opendistro.", "plugins."), value.asText());
            }
        });
        return own;
    }

    private Map<String, String> explain(Collection<String> indices) throws ClusterException {
        var policies = new HashMap<String, String>();
        for (String path : IndexPaths.join(indices)) {
            var response = cluster.get(ISM + "/explain" + path);
            if (response.isIndexNotFound()) {
                throw ClusterException.Kind.UNAVAILABLE.exception(cluster.name() + " has just deleted an index");
            }
            response.orThrow().forEachEntry((index, described) -> {
                if (described.path(ISM_POLICY).isTextual()) {
                    policies.put(index, described.path(ISM_POLICY).asText());
                }
            });
        }
        return policies;
    }

    public Policy readPolicy(Kind kind, String name) throws ClusterException {
        var response = cluster.get((kind == Kind.ISM ? ISM + "/policies/" : "/_ilm/policy/") + UrlText.encode(name));
        return Policy.of(kind, name, response.status() == 404 ? MissingNode.getInstance() : response.orThrow());
    }

    /** Lets the policy manage an index that has none. The policy starts from its beginning. */
    public void switchOn(String index, Lifecycle lifecycle) throws ClusterException {
        var kind = lifecycle.kind();
        var settings = new HashMap<String, @Nullable Object>(lifecycle.settings());
        // The lifecycle comes from stored state, which must not be able to change any other setting.
        settings.keySet().removeIf(name -> !name.startsWith(kind.prefix));
        String alias = lifecycle.settings().get(kind.prefix + "rollover_alias");
        if (alias != null && !isWriteIndex(index, alias)) {
            settings.put(kind.rolledOver, true);
        }
        String policy = lifecycle.policy();
        if (kind == Kind.ILM) {
            settings.put(ILM_POLICY, policy);
        } else if (policy == null) {
            settings.put(AUTO_MANAGE, null);
        }
        if (!settings.isEmpty()) {
            cluster.send("PUT", path(index) + "/_settings", Sources.writeRequest(settings)).orThrow();
        }
        if (kind == Kind.ISM && policy != null) {
            requireChanged(cluster.send("POST", ISM + "/add" + path(index),
                    Sources.writeRequest(Map.of("policy_id", policy))));
        }
    }

    private boolean isWriteIndex(String index, String alias) throws ClusterException {
        var own = cluster.get(path(index) + "/_alias").orThrow().path(index).path("aliases").path(alias);
        return own.isObject() && own.path("is_write_index").asBoolean(true);
    }

    /** Removes the policy from an index. ISM then no longer adopts that index either. */
    public void switchOff(String index, Kind kind) throws ClusterException {
        requireChanged(cluster.send("POST",
                kind == Kind.ISM ? ISM + "/remove" + path(index) : path(index) + "/_ilm/remove", ""));
    }

    /** Both engines report the failure of an index in a successful response. */
    private void requireChanged(ClusterResponse response) throws ClusterException {
        var body = response.orThrow();
        if (body.path("has_failures").asBoolean() || body.path("updated_indices").asInt(1) == 0) {
            throw ClusterException.Kind.REFUSED.exception(cluster.name() + " has not changed the index: "
                    + body.at("/failed_indices/0/reason").asText("check the privileges of the user"));
        }
    }

    private static String path(String index) {
        return "/" + UrlText.encode(index);
    }
}
