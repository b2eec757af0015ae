package io.evenkeel.cli.replication;

import io.evenkeel.cli.ReportOptions;
import io.evenkeel.cli.TextTable;
import io.evenkeel.core.cluster.ClusterId;
import io.evenkeel.core.decision.event.RewindPermit;
import io.evenkeel.core.decision.event.ServiceStatus;
import io.evenkeel.core.decision.policy.IndexPattern;
import io.evenkeel.core.facts.SyncProgress;
import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Counts;
import io.evenkeel.elasticsearch.ClusterException;
import io.evenkeel.elasticsearch.Progress;
import io.evenkeel.replication.SyncMeter;
import io.evenkeel.replication.cluster.ConcurrencyLimits;
import io.evenkeel.replication.definition.CopyReopener;
import io.evenkeel.replication.rewind.Rewind;
import io.evenkeel.replication.rewind.RewindClones;
import io.evenkeel.replication.rewind.RewindPlan;
import io.evenkeel.replication.rules.FailureCode;
import io.evenkeel.replication.service.ReplicatedService;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rewind", header = "Make the passive cluster a copy again, or recover its writes", description = """
        Shows the plan, and changes nothing without --yes. The rewind first saves each write that only the passive \
        cluster has. The writer ('evenkeel writer' or 'evenkeel standalone') must be running: it then undoes these \
        writes, and copies what has changed. After most failovers, the writer does all of this automatically. After \
        Ctrl-C or a crash, run the same command again.

        Before this command changes an index, it keeps a hidden clone of it, which stays until you delete it.""",
        subcommands = RecoverCommand.class, exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {" 0:done, or the plan can be carried out",
                " 1:a hold, a write block or a missing clone stops it, or a request failed",
                " 2:wrong command line or configuration"},
        customSynopsis = {"evenkeel rewind [OPTIONS] SERVICE", "       evenkeel rewind recover [OPTIONS] SERVICE"},
        footer = """
                evenkeel rewind shop
                evenkeel rewind shop --yes
                evenkeel rewind shop --adopt 'scripts.*' --yes
                evenkeel rewind recover shop --apply""")
public final class RewindCommand implements Callable<Integer> {

    /**
     * @param stopped the reason why the rewind must not run now, or null if it may run
     * @param deleteClones the commands that delete the clones
     */
    record Result(String active, String passive, List<RewindPlan.Entry> indices, List<RewindClones.Entry> clones,
            List<String> deleteClones, @Nullable String stopped, boolean done) {}

    /** The result of {@code --adopt}. */
    record Adoption(String active, String passive, List<String> definitions, List<String> problems,
            @Nullable String stopped, boolean done) {}

    @Mixin
    private ServiceOptions options = new ServiceOptions();
    /** Optional for the parser, which would otherwise also require it before the subcommand. */
    @Parameters(paramLabel = "SERVICE", arity = "0..1", hideParamSyntax = true,
            description = "a service with replicated indices")
    private @Nullable String serviceName;
    @Option(names = "--resync", paramLabel = "NAME", split = ",",
            description = "resync this index. The passive cluster keeps the old copy as a hidden index")
    private List<String> resync = new ArrayList<>();
    @Option(names = "--no-clone", paramLabel = "NAME", split = ",",
            description = "rewind these indices or patterns without keeping a hidden clone")
    private List<String> uncloned = new ArrayList<>();

    @Mixin
    private AdoptOption adopt = new AdoptOption();
    @Option(names = "--yes", description = "carry out the plan")
    private boolean confirmed;

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (serviceName == null) {
            throw options.wrongUse("Missing required parameter: 'SERVICE'");
        }
        if (adopt.isGiven() && !resync.isEmpty()) {
            throw options.wrongUse("--adopt and --resync cannot be combined. Run one after the other");
        }
        return options.run(serviceName, adopt.isGiven() ? this::adopt : this::rewind);
    }

    private int adopt(ReplicatedService service, Supplier<ServiceStatus> status) throws ClusterException, IOException {
        var active = status.get().active();
        var passive = service.service().other(active);
        var stop = findStop(status.get(), active);
        boolean runs = confirmed && stop.isEmpty();
        var result = service.adopt(active, adopt.patterns(), !runs);
        options.print(active + " is active. This changes only " + passive + ".");
        AdoptOption.describe(result, !runs).forEach(options::print);
        if (!runs) {
            options.print(stop.map("Nothing was changed, because "::concat).orElse(ReportOptions.NO_CHANGE));
        }
        options.printJson(new Adoption(active.value(), passive.value(), result.copied(), result.problems(),
                stop.orElse(null), runs));
        return stop.isPresent() || !result.problems().isEmpty() ? 1 : 0;
    }

    private int rewind(ReplicatedService service, Supplier<ServiceStatus> status)
            throws ClusterException, InterruptedException, IOException {
        var active = status.get().active();
        var passive = service.service().other(active);
        if (confirmed) {
            for (var cluster : service.clusters().values()) {
                new CopyReopener(cluster, service.selection(), options::print).finishAbandoned(true);
            }
        }
        var rewind = new Rewind(service.from(active, InstantSource.system()), service.id(), service.selection(),
                options::print);
        var plan = rewind.plan(resync, showProgress(), () -> {});
        requirePlanned(plan);
        var clones = rewind.planClones(index -> uncloned.stream().anyMatch(each -> IndexPattern.matches(each, index)));
        var report = new CloneReport(options, passive, service.cluster(passive).client().url());
        // After a crash, the only remaining work may be to remove the old replication links.
        boolean hasWork = rewind.isTurning() || !plan.indices().isEmpty();
        options.print(hasWork
                ? active + " is active. This changes only " + passive
                        + (plan.indices().stream().anyMatch(entry -> entry.carried() > 0)
                                ? ", and adds log lines to " + active + "."
                                : ".")
                : "Nothing to rewind: " + passive
                        + " has no writes of its own. To resync a stopped index, add --resync NAME.");
        print(plan, active);
        report.printPlan(clones);
        var stop = findStop(status.get(), active).filter(_ -> hasWork).or(() -> report.findStop(clones));
        boolean runs = confirmed && stop.isEmpty() && hasWork;
        if (runs) {
            ConcurrencyLimits.Work proceed = () -> {
                var late = findStop(status.get(), active);
                if (late.isPresent()) {
                    throw FailureCode.BLOCKED.exception("the rewind has stopped, because " + late.get());
                }
            };
            clones.create(options::print, proceed);
            rewind.run(Rewind.saving(Instant.now()), proceed);
            options.print("Replication now brings " + passive
                    + " up to date, and 'evenkeel status' shows its progress. To see the saved writes: "
                    + CommandLine.of(new Remedy.ListUnreplicated(service.id())));
            report.printDeletion(clones);
        } else if (hasWork) {
            options.print(stop.map("Nothing was changed, because "::concat).orElse(ReportOptions.NO_CHANGE));
        }
        options.printJson(new Result(active.value(), passive.value(), plan.indices(), clones.entries(),
                runs ? report.listDeletions(clones) : List.of(), stop.orElse(null), runs));
        return stop.isPresent() ? 1 : 0;
    }

    private Progress showProgress() {
        var bar = options.progress();
        var meter = new SyncMeter();
        return (task, done, total) -> bar.report(task, done, total,
                meter.measure(task, done, total, Instant.now()).map(SyncProgress::describeRate));
    }

    private void requirePlanned(RewindPlan plan) {
        for (String name : resync) {
            if (plan.indices().stream().noneMatch(entry -> entry.index().equals(name))) {
                throw options.wrongUse(
                        "--resync must name an index that replication can copy, and no alias or pattern; was '" + name
                                + "'. If 'evenkeel status' shows it as refused, remove that cause or exclude the index");
            }
        }
    }

    private void print(RewindPlan plan, ClusterId active) {
        var table = new TextTable("INDEX", "PLAN");
        plan.indices().forEach(entry -> table.row(entry.index(), switch (entry.action()) {
            case REWIND,
                    DRAIN ->
                (entry.carried() == 0
                        ? ""
                        : "carry " + Counts.exact(entry.carried(), "log line") + " over to " + active + ", and ")
                        + "save and undo " + Counts.exact(entry.undone(), "unreplicated write")
                        + (entry.reason() == null ? "" : ": " + entry.reason());
            case RESYNC -> "keep " + Counts.exact(entry.undone(), "document") + " as a hidden index, and copy what "
                    + active + " has: " + entry.reason();
        }));
        options.print(table);
    }

    private static Optional<String> findStop(ServiceStatus status, ClusterId active) {
        if (!status.active().equals(active) || status.isSwitching()) {
            return Optional.of("traffic is moving");
        }
        var permit = status.rewind();
        return permit == null
                ? Optional.of("the current policy has no replicated index")
                : Optional.ofNullable(permit.reason()).filter(_ -> permit.mode() == RewindPermit.Mode.STOPPED);
    }
}
