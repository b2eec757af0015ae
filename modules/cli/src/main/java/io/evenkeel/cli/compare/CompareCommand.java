package io.evenkeel.cli.compare;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.cli.AuthOptions;
import io.evenkeel.cli.BatchSizeOption;
import io.evenkeel.cli.IndexNames;
import io.evenkeel.cli.KeepVersionsOption;
import io.evenkeel.cli.OwnSettingsOptions;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.policy.DecisionPolicy.Service;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.elasticsearch.compare.DirectComparisons;
import io.evenkeel.elasticsearch.definition.AccessComparison;
import io.evenkeel.elasticsearch.definition.DefinitionComparison;
import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.writer.ClusterPair;
import io.evenkeel.server.writer.WriterSetup;
import io.evenkeel.writer.QueuedIndex;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "compare", header = "Check whether the standby would return the same results",
        description = """
                Compares mappings, settings, aliases, templates, pipelines, scripts, synonym sets, lifecycle policies, users, \
                roles, document counts, and a random sample of the documents. Applications can keep writing. With two URLs, it only reads, and needs \
                neither Kafka nor a configuration file. The report calls the first URL primary and the second standby. For \
                the queued indices of a service, the gates also use the result.""",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:no difference was found", " 1:the clusters differ, or too much was left out",
                " 2:wrong command line or configuration", " 4:a cluster or an index could not be compared"},
        footer = """
                evenkeel compare shop
                evenkeel compare shop --index products --full
                evenkeel compare http://a:9200 http://b:9200 --index 'shop-*' --full""")
public final class CompareCommand implements Callable<Integer> {

    private static final Duration DEFAULT_MAX_LAG = Duration.ofSeconds(10);

    @Spec
    private CommandSpec spec;
    @Parameters(paramLabel = "SERVICE | URL URL", arity = "0..2", hideParamSyntax = true,
            description = "a service, or any two clusters; default: the only service")
    private List<String> subjects = new ArrayList<>();
    @Option(names = "--index", paramLabel = "NAME", split = ",",
            description = "an index, alias, data stream or pattern; prefix it with - to exclude it; default: all, or "
                    + "the indices that the service lists")
    private List<String> indices = new ArrayList<>();
    @Option(names = "--full", description = "compare every document instead of a sample")
    private boolean isFull;
    @Option(names = "--max-lag", paramLabel = "TIME",
            description = "how long to wait for a write in flight; default: 10s, or the maxLag of a direct index")
    private @Nullable Duration maxLag;
    @Mixin
    private BatchSizeOption batchSize = new BatchSizeOption();
    @Mixin
    private KeepVersionsOption keepVersions = new KeepVersionsOption();
    @Mixin
    private OwnSettingsOptions ownSettings = new OwnSettingsOptions();
    @Mixin
    private AuthOptions authOptions = new AuthOptions();
    @Mixin
    private ComparisonOptions options = new ComparisonOptions();

    @Override
    public Integer call() throws JsonProcessingException {
        requireFittingOptions();
        return options.run(progress -> subjects.size() == 2 ? compareClusters(progress) : compareService(progress));
    }

    private void requireFittingOptions() {
        boolean hasUrls = subjects.size() == 2;
        options.require(hasUrls || subjects.stream().noneMatch(subject -> subject.contains("://")),
                "name two URLs, or a service");
        options.require(hasUrls || !authOptions.isGiven(),
                "a service takes its credentials from the configuration. The authentication options need two URLs");
        options.require(hasUrls || !batchSize.isGiven(),
                "--batch-size needs two URLs. For a service, set writer.batchSize");
        options.require(hasUrls || !ownSettings.isGiven(),
                "--setting, --standby-setting and --ignore-definition need two URLs. For a service, set indexSettings or ignoreDefinitions of its clusters");
        options.require(hasUrls || !keepVersions.isGiven(),
                "--keep-versions needs two URLs. For a service, set keepVersions of its entries");
        indices = IndexNames.parse(spec.commandLine(), "--index", indices);
    }

    private CompareReport compareClusters(Progress progress) throws ClusterException, InterruptedException {
        var primary = authOptions.primary(subjects.getFirst(), null, true);
        var standby = authOptions.standby(primary, subjects.getLast(), null, true);
        var names = indices.isEmpty() ? List.of("*") : indices;
        try (var clusters = ClusterPair.of(new ClusterId(primary.id()), new ClusterId(standby.id()),
                id -> batchSize.applyTo(authOptions.connect(id.value().equals(primary.id()) ? primary : standby)))) {
            Function<ClusterId, PerClusterSettings> own =
                    id -> id.value().equals(primary.id()) ? ownSettings.primary() : ownSettings.standby();
            var definitions = clusters.compareDefinitions(names, own).with(clusters.compareAccess(own));
            return CompareReport.of(clusters, definitions, clusters.findUncopied(own), compareDirectly(clusters,
                    definitions, names, _ -> DEFAULT_MAX_LAG, keepVersions.forAll(names), progress));
        }
    }

    private CompareReport compareService(Progress progress) throws ClusterException, InterruptedException {
        var read = options.config().read();
        var service = options.selectService(read, subjects.isEmpty() ? null : subjects.getFirst());
        var names = options.selectIndices(service, indices);
        var queued = ComparisonOptions.findQueued(read, service, names);
        var direct =
                names.stream().filter(name -> queued.stream().noneMatch(index -> index.name().equals(name))).toList();
        // Only the agents' user may read direct indices, but its credentials need not be present on a host that only
        // compares queued indices.
        try (var clusters = ClusterPair.of(service.primary(), service.standby(),
                id -> direct.isEmpty() ? WriterSetup.manageAccess(read, id) : WriterSetup.readAccess(read, id))) {
            var definitions = clusters.compareDefinitions(names, id -> read.cluster(id).indexSettings())
                    .with(compareAccess(read, service));
            var rows = new ArrayList<>(compareQueued(read, service, queued, progress));
            rows.addAll(compareDirectly(clusters, definitions, direct, service::maxLag,
                    read.writes().keepVersions().getOrDefault(service.id(), Map.of()), progress));
            return CompareReport.of(clusters, definitions,
                    clusters.findUncopied(id -> read.cluster(id).indexSettings()), rows);
        }
    }

    /** Only the agents' user may read the users and roles. A host without its secret still compares the rest. */
    private static AccessComparison compareAccess(EvenkeelConfig config, Service service) {
        try (var clusters =
                ClusterPair.of(service.primary(), service.standby(), id -> WriterSetup.readAccess(config, id))) {
            return clusters.compareAccess(id -> config.cluster(id).indexSettings());
        } catch (ClusterException | IllegalArgumentException failed) {
            return AccessComparison.failed(String.valueOf(failed.getMessage()));
        }
    }

    private List<CompareReport.Row> compareQueued(EvenkeelConfig config, Service service, List<QueuedIndex> indices,
            Progress progress) throws InterruptedException {
        if (indices.isEmpty()) {
            return List.of();
        }
        var rows = new QueueComparison(config, progress).run(indices,
                verifier -> QueueComparison.compare(verifier, isFull));
        try (var clusters =
                ClusterPair.of(service.primary(), service.standby(), id -> WriterSetup.manageAccess(config, id))) {
            return PartialViews.note(clusters, rows);
        }
    }

    private List<CompareReport.Row> compareDirectly(ClusterPair clusters, DefinitionComparison.Result definitions,
            List<String> names, Function<String, Duration> defaultLag, Map<String, Boolean> versions, Progress progress)
            throws ClusterException, InterruptedException {
        var matches = definitions.indices().stream().filter(match -> names.contains(match.asked())).toList();
        var compared = new DirectComparisons(clusters.names(),
                name -> Objects.requireNonNullElse(maxLag, defaultLag.apply(name)), versions, progress)
                .compare(matches, isFull);
        var unmatched = definitions.unmatched()
                .stream()
                .filter(names::contains)
                .map(name -> CompareReport.Row.failed(name,
                        "neither cluster has such an index, or the user may not see it"));
        return PartialViews.note(clusters,
                Stream.concat(compared.stream().map(CompareReport.Row::of), unmatched).toList());
    }
}
