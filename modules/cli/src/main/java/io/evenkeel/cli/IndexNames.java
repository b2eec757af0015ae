package io.evenkeel.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Checks the names of indices in an option, because they become a part of a URL. */
public final class IndexNames {

    private IndexNames() {}

    /** @throws ParameterException unless each is a name or a pattern */
    public static void require(CommandLine command, String option, List<String> names) {
        // picocli turns "," into an empty list, which some commands read as all indices.
        boolean isBlank = names.isEmpty() && command.getParseResult().hasMatchedOption(option);
        for (String name : isBlank ? List.of("") : names) {
            if (!name.matches("[^-_+/\\\\?\"<>|#:\\s][^/\\\\?\"<>|#:\\s]*") || name.matches("\\.+")) {
                throw new ParameterException(command,
                        option + " must be a name or a pattern, such as shop-*, was '" + name + "'");
            }
        }
    }
}
