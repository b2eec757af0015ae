package io.evenkeel.lab.command;

import io.evenkeel.cli.Evenkeel;
import io.evenkeel.testkit.elasticsearch.ElasticsearchDistribution;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Commands that start more processes with the Java and the classes of this one. */
public final class OwnCommandLine {

    private OwnCommandLine() {}

    /** Program and arguments, to which a command of Evenkeel is added. */
    public static List<String> words() {
        return words(Evenkeel.class, "-XX:TieredStopAtLevel=1");
    }

    /** The same for another version of Evenkeel, whose jars are in this directory. */
    public static List<String> wordsWith(Path jars) {
        var words = words();
        words.set(words.indexOf("-cp") + 1, jars.toAbsolutePath() + "/*");
        return words;
    }

    /** The same for a process that runs for long: with the optimizing compiler, as in the launcher. */
    public static List<String> serverWords() {
        return words(Evenkeel.class, "-XX:+TieredCompilation");
    }

    /** The same for the commands of the lab. */
    static List<String> labWords() {
        String property = ElasticsearchDistribution.DIRECTORY_PROPERTY;
        return words(LabMain.class, "-XX:TieredStopAtLevel=1", "-D" + property + "=" + System.getProperty(property));
    }

    private static List<String> words(Class<?> main, String... options) {
        var words = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders",
                "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath()));
        words.addAll(List.of(options));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        return words;
    }
}
