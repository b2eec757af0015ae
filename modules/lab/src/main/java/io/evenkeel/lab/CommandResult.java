package io.evenkeel.lab;

/**
 * How an {@code evenkeel} command has ended.
 *
 * @param output its standard output and standard error
 */
public record CommandResult(int exitCode, String output) {}
