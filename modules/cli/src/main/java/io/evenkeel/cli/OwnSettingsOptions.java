package io.evenkeel.cli;

import io.evenkeel.elasticsearch.definition.OwnSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options that name the {@link OwnSettings} of two clusters, as {@code indexSettings} does in the configuration.
 */
public final class OwnSettingsOptions {

    private static final String FORMAT = "[INDEX:]NAME=VALUE";
    private static final Pattern SETTING = Pattern.compile("(?:([^:=]*):)?([^:=]*)=(.*)");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--standby-setting", paramLabel = FORMAT,
            description = "an index setting that the second cluster has for itself, such as number_of_replicas=0 or"
                    + " 'shop-*:refresh_interval=30s'. Repeat it for more")
    private List<String> ofStandby = new ArrayList<>();

    @Option(names = "--setting", paramLabel = FORMAT,
            description = "an index setting that the first cluster has for itself. See --standby-setting")
    private List<String> ofPrimary = new ArrayList<>();

    public boolean isGiven() {
        return !ofPrimary.isEmpty() || !ofStandby.isEmpty();
    }

    /** @throws ParameterException also if the settings of both clusters do not fit together */
    public OwnSettings primary() {
        var settings = new OwnSettings(ofPrimary.stream().map(text -> parse("--setting", text)).toList());
        settings.findMismatch(standby()).ifPresent(mismatch -> {
            throw new ParameterException(spec.commandLine(), mismatch + ", with --setting or --standby-setting");
        });
        return settings;
    }

    public OwnSettings standby() {
        return new OwnSettings(ofStandby.stream().map(text -> parse("--standby-setting", text)).toList());
    }

    private OwnSettings.Entry parse(String option, String text) {
        var parts = SETTING.matcher(text);
        if (!parts.matches()) {
            throw new ParameterException(spec.commandLine(),
                    option + " must be " + FORMAT + ", such as number_of_replicas=0; was '" + text + "'");
        }
        try {
            return new OwnSettings.Entry(Objects.requireNonNullElse(parts.group(1), "*"), parts.group(2),
                    parts.group(3));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), option + ": " + wrong.getMessage(), wrong);
        }
    }
}
