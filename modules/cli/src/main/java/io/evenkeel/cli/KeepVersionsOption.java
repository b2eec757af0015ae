package io.evenkeel.cli;

import io.evenkeel.core.decision.policy.IndexPattern;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --keep-versions}, which overrides whether the versions of the indices count as external. */
public final class KeepVersionsOption {

    @Option(names = "--keep-versions", negatable = true,
            description = "a copy must have the _version of each document; default: yes, if the versions are recognized as external")
    private @Nullable Boolean keepsVersions;

    public boolean isGiven() {
        return keepsVersions != null;
    }

    /** Returns the value for each of these patterns, without its exclusions, or nothing if the option is not given. */
    public Map<String, Boolean> forAll(List<String> patterns) {
        var value = keepsVersions;
        return value == null
                ? Map.of()
                : patterns.stream()
                        .map(each -> IndexPattern.parse(each).inclusion())
                        .distinct()
                        .collect(Collectors.toMap(pattern -> pattern, _ -> value));
    }
}
