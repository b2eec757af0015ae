package io.evenkeel.cli.explain;

import io.evenkeel.cli.CommandOutput;
import picocli.CommandLine.Option;

/** The {@code --output} of {@code why}, which alone can also be HTML. */
final class WhyOutput extends CommandOutput {

    enum Format {
        TEXT, JSON, HTML
    }

    @Option(names = "--output", paramLabel = "FORMAT", defaultValue = "text",
            description = "text, json, or html for a report on an incident; default: ${DEFAULT-VALUE}")
    private Format format = Format.TEXT;

    @Override
    public boolean isJson() {
        return format == Format.JSON;
    }

    boolean isHtml() {
        return format == Format.HTML;
    }
}
