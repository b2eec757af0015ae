package io.evenkeel.cli.operator;

import picocli.CommandLine.Option;

/** The required {@code --reason} option, for commands whose purpose other operators need to know. */
final class ReasonOption {

    @Option(names = "--reason", paramLabel = "TEXT", required = true,
            description = "why you are doing this; shown to other operators")
    private String text = "";

    String text() {
        return text;
    }
}
