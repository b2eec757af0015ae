package io.evenkeel.cli.orders;

import picocli.CommandLine.Option;

/** {@code --reason}, for orders that nobody else would understand without one. */
final class ReasonOption {

    @Option(names = "--reason", paramLabel = "TEXT", required = true,
            description = "why you give this order; your colleagues see it")
    private String text = "";

    String text() {
        return text;
    }
}
