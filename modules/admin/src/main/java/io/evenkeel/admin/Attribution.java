package io.evenkeel.admin;

import io.evenkeel.core.action.Author;
import io.evenkeel.core.remedy.CommandLine;

/**
 * The author of an override or operator command, and the reason for it. Other operators see both, so a blank reason or
 * the placeholder of a printed command causes a {@link CommandRejectedException}.
 */
public record Attribution(Author by, String reason) {
    public Attribution {
        if (reason.isBlank()) {
            throw new CommandRejectedException(
                    "the reason is empty. Say why you are doing this: other operators see it");
        }
        rejectPlaceholder(reason);
    }

    /** Throws if an operator has pasted a printed command without replacing the placeholder for the reason. */
    static void rejectPlaceholder(String reason) {
        if (reason.equals(CommandLine.REASON_PLACEHOLDER)) {
            throw new CommandRejectedException("nothing was changed, because " + reason + " is only a placeholder. "
                    + "Replace it with your reason, which other operators see, and run the command again");
        }
    }
}
