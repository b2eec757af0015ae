package io.evenkeel.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.function.Consumer;

/** The question before a command moves or breaks something. */
public final class Confirmation {

    private Confirmation() {}

    /** Whether the person types the name of the service. False if standard input has ended. */
    public static boolean ask(String service, Consumer<String> out) throws IOException {
        out.accept("To continue, type the name of the service (" + service + "):");
        String answer = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        return answer != null && answer.strip().equals(service);
    }
}
