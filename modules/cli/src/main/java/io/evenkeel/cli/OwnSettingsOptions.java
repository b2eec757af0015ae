package io.evenkeel.cli;

import io.evenkeel.elasticsearch.definition.PerClusterSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options that specify the {@link PerClusterSettings} of two clusters: index settings that intentionally differ
 * between them. They correspond to {@code indexSettings} and {@code ignoreDefinitions} in the configuration.
 */
public final class OwnSettingsOptions {

    private static final String FORMAT = "[INDEX:]NAME=VALUE";
    private static final Pattern SETTING = Pattern.compile("(?:([^:=]*):)?([^:=]*)=(.*)");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--standby-setting", paramLabel = FORMAT,
            description = "index setting that is specific to the second cluster, such as number_of_replicas=0 or "
                    + "'shop-*:refresh_interval=30s'; can be repeated")
    private List<String> ofStandby = new ArrayList<>();

    @Option(names = "--setting", paramLabel = FORMAT,
            description = "index setting that is specific to the first cluster; see --standby-setting")
    private List<String> ofPrimary = new ArrayList<>();

    @Option(names = "--ignore-definition", paramLabel = "KIND.NAME", split = ",",
            description = "neither copy nor report this pipeline, stored script or synonym set, such as 'pipelines.old-*'. An alias, a field, a policy, a user or a role is only not reported")
    private List<String> ignored = new ArrayList<>();

    public boolean isGiven() {
        return !ignored.isEmpty() || !ofPrimary.isEmpty() || !ofStandby.isEmpty();
    }

    /**
     * Returns the settings of the first cluster.
     *
     * @throws ParameterException if a setting is malformed, or the settings of the two clusters are inconsistent
     */
    public PerClusterSettings primary() {
        try {
            ignored.forEach(PerClusterSettings::checkIgnored);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), "--ignore-definition " + wrong.getMessage(), wrong);
        }
        var settings =
                new PerClusterSettings(ofPrimary.stream().map(text -> parse("--setting", text)).toList(), ignored);
        settings.findMismatch(standby()).ifPresent(mismatch -> {
            throw new ParameterException(spec.commandLine(), mismatch + ", with --setting or --standby-setting");
        });
        return settings;
    }

    public PerClusterSettings standby() {
        return new PerClusterSettings(ofStandby.stream().map(text -> parse("--standby-setting", text)).toList());
    }

    private PerClusterSettings.Entry parse(String option, String text) {
        var parts = SETTING.matcher(text);
        if (!parts.matches()) {
            throw new ParameterException(spec.commandLine(),
                    option + " must be " + FORMAT + ", such as number_of_replicas=0; was '" + text + "'");
        }
        try {
            return new PerClusterSettings.Entry(Objects.requireNonNullElse(parts.group(1), "*"), parts.group(2),
                    parts.group(3));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), option + ": " + wrong.getMessage(), wrong);
        }
    }
}
