package io.evenkeel.cli;

import io.evenkeel.core.action.Author;
import picocli.CommandLine.Option;

/** {@code --by}. A command cannot verify a name: any user can set the option or the variable. */
public final class AuthorOption {

    @Option(names = "--by", paramLabel = "NAME", defaultValue = "${env:SUDO_USER:-${sys:user.name}}",
            description = "your name, shown as not verified; default: your account")
    private Author author = Author.UNKNOWN;

    public Author author() {
        return author;
    }
}
