package io.evenkeel.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.events.json.Json;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code --output}, for every command that people and programs read. */
public final class OutputOption {

    public enum Format {
        TEXT, JSON
    }

    @Option(names = "--output", paramLabel = "FORMAT", defaultValue = "text", scope = ScopeType.INHERIT,
            description = "text or json; default: ${DEFAULT-VALUE}")
    private Format format = Format.TEXT;
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Whether a write has failed. */
    public boolean isClosed() {
        // System.out hides its errors from a writer around it.
        return spec.commandLine().getOut().checkError() || System.out.checkError();
    }

    public boolean isJson() {
        return format == Format.JSON;
    }

    /** @throws IllegalStateException if the output is incomplete, so that a script does not use it */
    public void printJson(Object value) throws JsonProcessingException {
        var out = spec.commandLine().getOut();
        out.println(Json.pretty(value));
        if (isClosed()) {
            throw new IllegalStateException("failed to write the output: the disk is full, or the pipe is closed");
        }
    }
}
