package io.evenkeel.cli;

import io.evenkeel.lab.process.LabException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The command that started this process. The lab and the benches use it to start more processes. */
public final class OwnCommandLine {

    private OwnCommandLine() {}

    /** The folder with {@code lib/} and {@code elasticsearch/}. */
    public static Path home() {
        var home = folder();
        if (!Files.isDirectory(home.resolve("elasticsearch"))) {
            throw new LabException("there is no Elasticsearch below " + home.toAbsolutePath()
                    + ". Start the lab with ./evenkeel, which builds what is missing");
        }
        return home;
    }

    private static Path folder() {
        return Path.of(System.getProperty("evenkeel.home", "modules/cli/target/dist"));
    }

    /** Program and arguments, to which a command of Evenkeel is added. */
    public static List<String> words() {
        return words("-XX:TieredStopAtLevel=1");
    }

    /** The same for a process that runs for long: with the optimizing compiler, as in the launcher. */
    public static List<String> serverWords() {
        return words("-XX:+TieredCompilation");
    }

    private static List<String> words(String compiler) {
        return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-XX:+UseSerialGC",
                "-XX:+UseCompactObjectHeaders", compiler, "-Devenkeel.home=" + folder().toAbsolutePath(),
                "-Djava.io.tmpdir=" + Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath(), "-cp",
                System.getProperty("java.class.path"), Evenkeel.class.getName());
    }
}
