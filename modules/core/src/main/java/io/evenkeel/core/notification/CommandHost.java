package io.evenkeel.core.notification;

import io.evenkeel.core.alert.Alert;
import io.evenkeel.core.remedy.CommandLine;

/**
 * Where and how an operator can run the commands of a notification.
 *
 * @param name the host name
 * @param program the words that start Evenkeel there, such as {@code sudo evenkeel}
 */
public record CommandHost(String name, String program) {

    /** Returns the text with each of its commands in the form that works on this host. */
    public String adapt(String text) {
        return CommandLine.withProgram(text, program);
    }

    Alert adapt(Alert alert) {
        return new Alert(alert.key(), alert.sequence(), alert.status(), alert.severity(), alert.subject(),
                alert.labels(), alert.title(), alert.lines().stream().map(this::adapt).toList(),
                alert.command() == null ? null : adapt(alert.command()), alert.since(), alert.at());
    }
}
