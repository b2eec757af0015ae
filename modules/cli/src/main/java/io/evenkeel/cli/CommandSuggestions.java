package io.evenkeel.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;

/**
 * Finds the commands that a user may have meant with an unknown word. The word may be mistyped, may name a nested
 * command, or may be another word for the same task. A suggestion is only printed, and never run.
 */
final class CommandSuggestions {

    /** A command, and a word that leads to it. */
    private record Candidate(String word, String command) {}

    /** Words that users guess, and that are not the name of any command. Each line has a command, and its words. */
    private static final String GUESSES = """
            switch: failover failback switchover
            switch --unblock: unblock
            status --failover: failover can-failover readiness
            status: overrides
            why: replay
            hold: pause stop
            release: unhold unpause undo
            arm: undisarm undo
            disarm: unarm
            alerts silence: mute
            alerts unsilence: unmute
            queue: writes
            rewind recover: writes unreplicated lost lost-writes
            --help: help
            --version: version
            """;

    private static final int SHORTEST_PREFIX = 3;
    /** A word of up to this length may have one typing error, and a longer word may have two. */
    private static final int SHORT_WORD = 4;

    private CommandSuggestions() {}

    /**
     * Returns the commands whose names are closest to the word, or none if no name is close.
     *
     * @param parent the command that has no subcommand with this name
     */
    static List<String> find(CommandLine parent, String unknown) {
        var candidates = new ArrayList<Candidate>();
        addSubcommands(parent, candidates);
        if (parent.getParent() == null) {
            addGuesses(candidates);
        }
        String word = unknown.toLowerCase(Locale.ROOT);
        int closest = candidates.stream().mapToInt(each -> distance(word, each.word())).min().orElseThrow();
        if (closest > (word.length() <= SHORT_WORD ? 1 : 2)) {
            return List.of();
        }
        return candidates.stream()
                .filter(each -> distance(word, each.word()) == closest)
                .map(Candidate::command)
                .distinct()
                .toList();
    }

    private static void addGuesses(List<Candidate> candidates) {
        for (String line : GUESSES.lines().toList()) {
            String[] commandAndWords = line.split(": ", 2);
            for (String word : commandAndWords[1].split(" ", -1)) {
                candidates.add(new Candidate(word, "evenkeel " + commandAndWords[0]));
            }
        }
    }

    private static void addSubcommands(CommandLine parent, List<Candidate> candidates) {
        parent.getSubcommands().forEach((name, command) -> {
            candidates.add(new Candidate(name, command.getCommandSpec().qualifiedName()));
            addSubcommands(command, candidates);
        });
    }

    /** Returns the number of typing errors in a word. An abbreviation, such as {@code ack}, counts as one error. */
    private static int distance(String word, String name) {
        int edits = editDistance(word, name);
        return word.length() >= SHORTEST_PREFIX && name.startsWith(word) ? Math.min(edits, 1) : edits;
    }

    /** Counts the letters that must be inserted, deleted, replaced, or swapped with the next one. */
    private static int editDistance(String from, String to) {
        // edits[i][j] is the distance between the first i letters of one word and the first j letters of the other.
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
