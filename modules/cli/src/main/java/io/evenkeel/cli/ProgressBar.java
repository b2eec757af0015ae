package io.evenkeel.cli;

import io.evenkeel.elasticsearch.Progress;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Shows the progress of long work: in place on a terminal, otherwise as a line for each tenth. */
public final class ProgressBar implements Progress {

    private static final int WIDTH = 20;

    private final PrintWriter out;
    private final boolean isTerminal;
    private @Nullable String shown;

    public ProgressBar(CommandLine command) {
        out = command.getErr();
        isTerminal = command.getColorScheme().ansi().enabled();
    }

    @Override
    public void report(String task, long done, long total) {
        int percent = total == 0 ? 100 : Math.clamp(100 * done / total, 0, 100);
        if (!isTerminal) {
            percent -= percent % 10;
        }
        int filled = percent * WIDTH / 100;
        String line = "[%s%s] %3d%%  %s".formatted("#".repeat(filled), " ".repeat(WIDTH - filled), percent, task);
        if (!line.equals(shown)) {
            // Covers the rest of a longer line.
            out.print(isTerminal && shown != null
                    ? line + " ".repeat(Math.max(0, shown.length() - line.length()))
                    : line);
            TerminalWriter.control(out, isTerminal && percent < 100 ? "\r" : "\n");
            out.flush();
            shown = line;
        }
    }
}
