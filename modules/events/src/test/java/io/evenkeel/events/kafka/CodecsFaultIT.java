package io.evenkeel.events.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each case needs its own JVM. A test cannot mount a directory noexec, so one that takes no files stands for it. */
@Tag("long")
@Tag("components")
final class CodecsFaultIT {

    private static final String USELESS = "/dev/null";

    static final class Start {
        public static void main(String[] arguments) {
            CompressionLibraries.load();
            System.out.println("all codecs work");
        }
    }

    private static String start(String temporary, String home) throws Exception {
        var process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary, "-Duser.home=" + home,
                "-Duser.dir=" + temporary, "-cp", System.getProperty("java.class.path"), Start.class.getName())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void theLibrariesAreUnpackedElsewhereIfTheTemporaryDirectoryIsUseless(@TempDir Path home) throws Exception {
        assertThat(start(USELESS, home.toString())).contains("all codecs work");
    }

    @Test
    void withoutAnyDirectoryTheStartSaysWhatToDo() throws Exception {
        assertThat(start(USELESS, USELESS)).contains("not mounted noexec", "-Djava.io.tmpdir=DIR")
                .doesNotContain("all codecs work");
    }
}
