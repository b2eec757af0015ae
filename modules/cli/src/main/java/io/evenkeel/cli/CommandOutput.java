package io.evenkeel.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.evenkeel.events.json.Json;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Standard output of a command that has the option {@code --output}. */
public abstract class CommandOutput {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Whether a write has failed. */
    public boolean isClosed() {
        // System.out hides its errors from a writer around it.
        return spec.commandLine().getOut().checkError() || System.out.checkError();
    }

    public abstract boolean isJson();

    /** @throws IllegalStateException if the output is incomplete, so that a script does not use it */
    public void printJson(Object value) throws JsonProcessingException {
        printDocument(Json.pretty(value));
    }

    /** @throws IllegalStateException if the output is incomplete */
    public void printDocument(String text) {
        spec.commandLine().getOut().println(text);
        if (isClosed()) {
            throw new IllegalStateException("failed to write the output: the disk is full, or the pipe is closed");
        }
    }
}
