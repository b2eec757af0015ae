package io.evenkeel.cli.platform;

import io.evenkeel.cli.AuthOptions;
import io.evenkeel.cli.ConfigOption;
import io.evenkeel.cli.OutputOption;
import io.evenkeel.server.access.ClusterNeeds;
import io.evenkeel.server.access.Preparation;
import io.evenkeel.server.access.PreparationResult;
import io.evenkeel.server.config.EvenkeelConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "prepare", header = "Create the canary index, roles and users in your clusters", description = """
        Lists what the configuration requires in each cluster: the canary index, which agents use for test searches, \
        and roles and users. With --yes and an administrator's credentials, it creates what is missing, and writes \
        new passwords and keys to the files named in the configuration. It never deletes anything or changes an \
        existing secret.""", exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done", " 1:something could not be created", " 2:wrong command line or configuration"},
        footer = """
                evenkeel prepare
                evenkeel prepare --yes --user elastic
                evenkeel prepare standby --yes --user elastic --application-user shop""")
public final class PrepareCommand implements Callable<Integer> {

    @Mixin
    private ConfigOption config = new ConfigOption();
    @Mixin
    private OutputOption output = new OutputOption();
    @Mixin
    private AuthOptions auth = new AuthOptions();
    @Parameters(paramLabel = "CLUSTER", description = "clusters to prepare; default: all clusters in the configuration")
    private List<String> names = new ArrayList<>();
    @Option(names = "--application-user", paramLabel = "NAME",
            description = "existing user to be granted the role for Evenkeel's clients; can be repeated")
    private List<String> applicationUsers = new ArrayList<>();
    @Option(names = "--yes", description = "create what is missing")
    private boolean confirmed;
    @Spec
    private CommandSpec spec;

    private final List<Preparation.Item> items = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        var read = config.read();
        var preparation = new Preparation(read, chosenIn(read), applicationUsers);
        preparation.clusters()
                .stream()
                .flatMap(cluster -> new ClusterNeeds(read, cluster).describeSharedCredentials().stream())
                .forEach(text -> spec.commandLine().getErr().println("warning: " + text));
        if (confirmed) {
            preparation.create(auth.credentials(preparation.clusters(), cluster -> isStandby(read, cluster)),
                    this::add);
        } else {
            preparation.list(this::add);
        }
        if (output.isJson()) {
            output.printJson(items);
        } else {
            output.printDocument("\n" + summary());
        }
        return count(PreparationResult.FAILED) == 0 ? 0 : 1;
    }

    private List<EvenkeelConfig.Cluster> chosenIn(EvenkeelConfig read) {
        var known = read.clusters().stream().map(cluster -> cluster.id().value()).toList();
        names.stream().filter(name -> !known.contains(name)).findFirst().ifPresent(name -> {
            throw new ParameterException(spec.commandLine(), "there is no cluster '" + name + "' in " + config.file()
                    + ". There are: " + String.join(", ", known));
        });
        return read.clusters()
                .stream()
                .filter(cluster -> names.isEmpty() || names.contains(cluster.id().value()))
                .toList();
    }

    private static boolean isStandby(EvenkeelConfig read, EvenkeelConfig.Cluster cluster) {
        return read.services().stream().anyMatch(service -> service.standby().equals(cluster.id()));
    }

    /** Of several items that are skipped for one reason, only the first is printed. */
    private boolean repeatsLast(Preparation.Item item) {
        var last = items.isEmpty() ? null : items.getLast();
        return last != null && item.outcome() == PreparationResult.SKIPPED && last.outcome() == item.outcome()
                && last.cluster().equals(item.cluster()) && last.details().equals(item.details());
    }

    private void add(Preparation.Item item) {
        if (!output.isJson() && !repeatsLast(item)) {
            var out = spec.commandLine().getOut();
            if (items.isEmpty() || !items.getLast().cluster().equals(item.cluster())) {
                out.println(item.cluster());
            }
            String outcome = item.outcome().name();
            out.printf("  %-8s  %-5s  %s%n",
                    item.outcome() == PreparationResult.FAILED ? outcome : outcome.toLowerCase(Locale.ROOT),
                    item.kind(), item.name());
            item.details().forEach(line -> out.println(" ".repeat(21) + line));
            out.flush();
        }
        items.add(item);
    }

    private String summary() {
        if (!confirmed) {
            return "Nothing was changed. To create what is missing, add: --yes --user ADMINISTRATOR";
        }
        return "%d created, %d extended, %d unchanged, %d skipped, %d failed.".formatted(
                count(PreparationResult.CREATED), count(PreparationResult.EXTENDED), count(PreparationResult.EXISTS),
                count(PreparationResult.SKIPPED), count(PreparationResult.FAILED));
    }

    private long count(PreparationResult outcome) {
        return items.stream().filter(item -> item.outcome() == outcome).count();
    }
}
