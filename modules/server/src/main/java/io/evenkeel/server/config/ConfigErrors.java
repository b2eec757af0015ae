package io.evenkeel.server.config;

import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;

/** Collects all errors in a configuration file, so that the user can fix them in one pass. */
final class ConfigErrors {

    /** Matches the user and password in a URL, which are masked in error messages. */
    private static final Pattern USER_INFO = Pattern.compile("://[^\\s']*@");

    private final String file;
    // A set, so that a key that is read twice is reported only once.
    private final SortedSet<Complaint> complaints = new TreeSet<>(Comparator.comparingInt(Complaint::line)
            .thenComparingInt(Complaint::column)
            .thenComparing(Complaint::text));

    private record Complaint(int line, int column, String text) {}

    ConfigErrors(String file) {
        this.file = file;
    }

    void add(Node node, String key, String rule) {
        var mark = node.getStartMark();
        complaints.add(new Complaint(mark.getLine() + 1, mark.getColumn() + 1,
                key + ": " + USER_INFO.matcher(rule).replaceAll("://***@")));
    }

    void throwIfAny() {
        if (!complaints.isEmpty()) {
            throw new ConfigException(complaints.stream()
                    .map(each -> file + ":" + each.line() + ":" + each.column() + ": " + each.text())
                    .toList());
        }
    }
}
