package io.evenkeel.replication.testing;

import static io.evenkeel.elasticsearch.testing.TwoClusters.PRIMARY;
import static io.evenkeel.elasticsearch.testing.TwoClusters.STANDBY;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.elasticsearch.testing.TwoClusters;
import io.evenkeel.events.json.Json;
import io.evenkeel.testkit.elasticsearch.Indices;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The lifecycle policies of both clusters of a {@link Shop}. If the engine has the ISM plugin, they are real. Otherwise
 * a proxy before each cluster imitates ILM with the responses that Elastic documents, and no policy runs.
 */
public final class Policies implements AutoCloseable {

    private static final String NAME = "index.lifecycle.name";
    private static final Pattern SETTINGS = Pattern.compile("/([^/]+)/_settings(/index.uuid,index.lifecycle.*)?");

    public final boolean areReal;
    private final Shop shop;
    private final Map<ClusterId, Ilm> imitations = new HashMap<>();

    private final class Ilm implements FaultyProxy.Api {

        private final Map<String, String> policies = new ConcurrentHashMap<>();
        private final Map<String, Map<String, String>> settings = new ConcurrentHashMap<>();
        private final FaultyProxy proxy;

        Ilm(ClusterId cluster) throws IOException {
            proxy = new FaultyProxy(shop.url(cluster));
            proxy.api = this;
        }

        @Override
        public Optional<FaultyProxy.Answer> respond(String method, String path, String body) {
            var ofSettings = SETTINGS.matcher(path);
            if (path.startsWith("/_ilm/policy/")) {
                String name = path.substring("/_ilm/policy/".length());
                return policies.containsKey(name)
                        ? answer(200,
                                "{'%s': {'version': %d, 'policy': {'phases': %s}}}".formatted(name,
                                        proxy.url().getPort(), policies.get(name)))
                        : answer(404, "{'error': {'type': 'resource_not_found_exception'}}");
            }
            if (path.endsWith("/_ilm/remove")) {
                settings.remove(path.split("/", -1)[1]);
                return answer(200, "{'has_failures': false, 'failed_indexes': []}");
            }
            if (ofSettings.matches() && ofSettings.group(2) != null) {
                var found = JsonNodeFactory.instance.objectNode();
                for (String index : ofSettings.group(1).split(",", -1)) {
                    var own = found.withObjectProperty(index).withObject("/settings/index");
                    settings.getOrDefault(index, Map.of())
                            .forEach((name, value) -> own.put(name.substring("index.".length()), value));
                }
                return answer(200, found.toString());
            }
            if (ofSettings.matches() && body.contains(NAME)) {
                settings.put(ofSettings.group(1),
                        Json.tree(body)
                                .propertyStream()
                                .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().asText())));
                return answer(200, "{'acknowledged': true}");
            }
            return Optional.empty();
        }

        private Optional<FaultyProxy.Answer> answer(int status, String body) {
            return Optional.of(new FaultyProxy.Answer(status, shop.expand(body)));
        }
    }

    /** Call this before anything reads the URLs of the shop. */
    public Policies(Shop shop) throws IOException {
        this.shop = shop;
        areReal = shop.get(PRIMARY, "/_cat/plugins?format=json").toString().contains("index-management");
        if (!areReal) {
            for (var cluster : TwoClusters.BOTH) {
                imitations.put(cluster, new Ilm(cluster));
            }
            shop.source = imitations.get(PRIMARY).proxy.url();
            shop.target = imitations.get(STANDBY).proxy.url();
        }
    }

    /** Creates the policy {@code @}, which rolls over after five lines, and then has this action. */
    public void create(ClusterId cluster, String action) {
        if (!areReal) {
            imitations.get(cluster).policies.put(shop.name,
                    "{'hot': {'actions': {'rollover': {'max_docs': 5}}}, 'warm': {'actions': {" + action + "}}}");
            return;
        }
        shop.call(cluster, "PUT", "/_cluster/settings",
                "{'persistent': {'plugins.index_state_management': {'job_interval': 1, 'jitter': 0}}}");
        shop.call(cluster, "PUT", "/_plugins/_ism/policies/@",
                """
                        {'policy': {'description': 'logs', 'default_state': 'hot', 'ism_template': {'index_patterns': ['@-*']}, 'states': [
                          {'name': 'hot', 'actions': [{'rollover': {'min_doc_count': 5}}], 'transitions': [{'state_name': 'warm'}]},
                          {'name': 'warm', 'actions': [{%s}]}]}}"""
                        .formatted(action));
    }

    /** Waits until the policy manages a new index of the primary, as a template would make it. */
    public void manage(String index, @Nullable String rolloverAlias) {
        String name = shop.expand(index);
        if (areReal && rolloverAlias != null) {
            shop.call(PRIMARY, "PUT", "/" + name + "/_settings",
                    "{'plugins.index_state_management.rollover_alias': '" + rolloverAlias + "'}");
        } else if (!areReal) {
            imitations.get(PRIMARY).settings.put(name,
                    rolloverAlias == null
                            ? Map.of(NAME, shop.name)
                            : Map.of(NAME, shop.name, "index.lifecycle.rollover_alias", shop.expand(rolloverAlias)));
        }
        await().atMost(Shop.LIMIT).until(() -> isOn(PRIMARY, name));
    }

    public boolean isOn(ClusterId cluster, String index) {
        return areReal
                ? shop.get(cluster, "/_plugins/_ism/explain/" + index)
                        .findPath("index.plugins.index_state_management.policy_id")
                        .isTextual()
                : imitations.get(cluster).settings.containsKey(shop.expand(index));
    }

    /** Whether the policy would skip the rollover of this index. */
    public boolean skipsRollover(ClusterId cluster, String index) {
        return areReal
                ? shop.get(cluster, "/" + index + "/_settings").findPath("rollover_skip").asBoolean()
                : imitations.get(cluster).settings.get(shop.expand(index))
                        .containsKey("index.lifecycle.indexing_complete");
    }

    /** Lets each real job of a cluster take a step every second instead of every minute. */
    public void hurry(ClusterId cluster, String indices) {
        for (String uuid : shop.get(cluster, "/_plugins/_ism/explain/" + indices).findValuesAsText("index_uuid")) {
            Indices.send(shop.url(cluster), "POST", "/.opendistro-ism-config/_update/" + uuid, shop.expand(
                    "{'doc': {'managed_index': {'schedule': {'interval': {'period': 1, 'unit': 'Seconds'}}}}}"));
        }
    }

    @Override
    public void close() {
        imitations.values().forEach(ilm -> ilm.proxy.close());
    }
}
