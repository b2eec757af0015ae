package io.evenkeel.server.config;

import java.util.List;

/** The configuration has errors. The message lists all of them, one per line. */
public final class ConfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ConfigException(List<String> complaints) {
        super(String.join(System.lineSeparator(), complaints));
    }
}
