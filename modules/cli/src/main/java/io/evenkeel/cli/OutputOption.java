package io.evenkeel.cli;

import picocli.CommandLine.Option;

/** {@code --output}, for every command that people and programs read. */
public final class OutputOption extends CommandOutput {

    public enum Format {
        TEXT, JSON
    }

    @Option(names = "--output", paramLabel = "FORMAT", defaultValue = "text",
            description = "text or json; default: ${DEFAULT-VALUE}")
    private Format format = Format.TEXT;

    @Override
    public boolean isJson() {
        return format == Format.JSON;
    }
}
