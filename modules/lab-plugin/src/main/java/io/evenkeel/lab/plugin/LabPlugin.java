package io.evenkeel.lab.plugin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.elasticsearch.cluster.metadata.IndexNameExpressionResolver;
import org.elasticsearch.cluster.node.DiscoveryNodes;
import org.elasticsearch.cluster.service.ClusterService;
import org.elasticsearch.common.io.stream.NamedWriteableRegistry;
import org.elasticsearch.common.settings.ClusterSettings;
import org.elasticsearch.common.settings.IndexScopedSettings;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.common.settings.SettingsFilter;
import org.elasticsearch.features.NodeFeature;
import org.elasticsearch.index.analysis.TokenFilterFactory;
import org.elasticsearch.index.analysis.TokenizerFactory;
import org.elasticsearch.indices.analysis.AnalysisModule.AnalysisProvider;
import org.elasticsearch.plugins.ActionPlugin;
import org.elasticsearch.plugins.AnalysisPlugin;
import org.elasticsearch.plugins.Plugin;
import org.elasticsearch.rest.RestController;
import org.elasticsearch.rest.RestHandler;
import org.jspecify.annotations.Nullable;

/**
 * Adds {@code GET /} to Elasticsearch's distribution for integration tests, which lacks it. Most clients send this
 * request first. It also adds the analysis that the index of API keys refers to. The server loads the plugin through
 * {@code plugin-descriptor.properties}. It needs no entitlements.
 */
public abstract sealed class LabPlugin extends Plugin implements ActionPlugin, AnalysisPlugin {

    private @Nullable ClusterService clusterService;

    LabPlugin() {}

    /** The plugin for Elasticsearch 9. Each version has its own class, because they ask for handlers differently. */
    public static final class ForVersion9 extends LabPlugin {

        /** For the server. */
        public ForVersion9() {}

        @Override
        public Collection<RestHandler> getRestHandlers(RestHandlersServices services,
                Supplier<DiscoveryNodes> nodesInCluster, Predicate<NodeFeature> clusterSupportsFeature) {
            return restHandlers();
        }
    }

    /** The plugin for Elasticsearch 8. */
    public static final class ForVersion8 extends LabPlugin {

        /** For the server. */
        public ForVersion8() {}

        /** Overrides the method that {@link ActionPlugin} has in version 8. */
        public Collection<RestHandler> getRestHandlers(Settings settings, NamedWriteableRegistry namedWriteables,
                RestController controller, ClusterSettings clusterSettings, IndexScopedSettings indexScopedSettings,
                SettingsFilter settingsFilter, IndexNameExpressionResolver resolver,
                Supplier<DiscoveryNodes> nodesInCluster, Predicate<NodeFeature> clusterSupportsFeature) {
            return restHandlers();
        }
    }

    @Override
    public Collection<?> createComponents(PluginServices services) {
        clusterService = services.clusterService();
        return List.of();
    }

    final Collection<RestHandler> restHandlers() {
        var service = clusterService;
        if (service == null) {
            throw new IllegalStateException("Elasticsearch has not created the components yet");
        }
        return List.of(new RestRootHandler(service));
    }

    /** Only searches for users by their mail address need the real filters. */
    @Override
    public Map<String, AnalysisProvider<TokenFilterFactory>> getTokenFilters() {
        AnalysisProvider<TokenFilterFactory> unchanged = (index, environment, name, settings) -> new Unchanged(name);
        return Map.of("pattern_capture", unchanged, "unique", unchanged);
    }

    @Override
    public Map<String, AnalysisProvider<TokenizerFactory>> getTokenizers() {
        return Map.of("uax_url_email",
                (index, environment, name, settings) -> TokenizerFactory.newFactory(name, StandardTokenizer::new));
    }

    private record Unchanged(String name) implements TokenFilterFactory {
        @Override
        public TokenStream create(TokenStream tokens) {
            return tokens;
        }
    }
}
