package io.evenkeel.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The names that decision 0133 has replaced do not return. Words with ordinary meanings are left to reviews. */
class VocabularyTest {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** In lower case. A space stands for a space, a hyphen, an underscore, or nothing. */
    private static final List<String> OLD_NAMES = List.of("standing order", "one time order", "one-time order", "brake",
            "rights missing", "login problem", "state folder", "refill", "recovery threshold");

    /** These are old names only in this spelling, because "filled by", for example, is ordinary English. */
    private static final List<String> OLD_KEYS = List.of("filledby", "filled_by", "orderslost", "markreading");

    /** What a build writes, and the two files that must list the old names. */
    private static final Set<String> SKIPPED =
            Set.of("target", "node_modules", "__pycache__", "VocabularyTest.java", "0133-each-thing-has-one-name.md");

    private static final Set<String> CHECKED_HIDDEN = Set.of(".ci", ".github");

    @Test
    void noFileUsesAnOldName() throws IOException {
        var found = new ArrayList<String>();
        search(ROOT, spellings(), found);

        assertThat(found).as("old names; docs/decisions/0133-each-thing-has-one-name.md has the new ones").isEmpty();
    }

    private static List<String> spellings() {
        var spellings = new ArrayList<>(OLD_KEYS);
        for (String name : OLD_NAMES) {
            for (String separator : List.of(" ", "-", "_", "")) {
                spellings.add(name.replace(" ", separator));
            }
        }
        return spellings.stream().distinct().toList();
    }

    private static void search(Path directory, List<String> spellings, List<String> found) throws IOException {
        try (var entries = Files.newDirectoryStream(directory, VocabularyTest::isChecked)) {
            for (var entry : entries) {
                if (Files.isDirectory(entry)) {
                    search(entry, spellings, found);
                    continue;
                }
                // Every byte is valid in this encoding, so images need no exception.
                String text = Files.readString(entry, ISO_8859_1).toLowerCase(Locale.ROOT);
                spellings.stream()
                        .filter(text::contains)
                        .forEach(old -> found.add(ROOT.relativize(entry) + ": " + old));
            }
        }
    }

    private static boolean isChecked(Path entry) {
        String name = entry.toFile().getName();
        return !SKIPPED.contains(name) && !Files.isSymbolicLink(entry)
                && (!name.startsWith(".") || CHECKED_HIDDEN.contains(name));
    }
}
