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

    /** Words that users guess, and that are not the name of any command. */
    private static final List<Candidate> GUESSES = List.of(new Candidate("failover", "evenkeel switch"),
            new Candidate("failback", "evenkeel switch"), new Candidate("switchover", "evenkeel switch"),
            new Candidate("can-failover", "evenkeel status --failover"), new Candidate("overrides", "evenkeel status"),
            new Candidate("pause", "evenkeel hold"), new Candidate("stop", "evenkeel hold"),
            new Candidate("unhold", "evenkeel release"), new Candidate("unarm", "evenkeel disarm"),
            new Candidate("writes", "evenkeel queue"), new Candidate("writes", "evenkeel rewind recover"),
            new Candidate("help", "evenkeel --help"), new Candidate("version", "evenkeel --version"));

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
            candidates.addAll(GUESSES);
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
