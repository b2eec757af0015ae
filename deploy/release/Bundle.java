import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes {@code lib/} and a small Java {@code runtime/} into a directory. Jars lose the native libraries of other
 * platforms, which are half of their size. Maven runs this file as it is:
 * java Bundle.java JARS DIRECTORY archive|image
 */
final class Bundle {

    /**
     * Found with jdeps. The security modules are for Kerberos authentication to Kafka. The broker of watch needs
     * java.desktop, and the simulated AWS of docker-compose.yml needs jdk.httpserver.
     */
    private static final String MODULES = "java.base,java.desktop,java.instrument,java.logging,java.management,java.naming,"
            + "java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.httpserver,jdk.management,"
            + "jdk.naming.dns,jdk.net,jdk.security.auth,jdk.security.jgss,jdk.unsupported";
    /** Any fixed time makes the same jars each time. 1990-01-01 is valid in all time zones. */
    private static final long TIME = 631_152_000_000L;

    private Bundle() {}

    public static void main(String[] arguments) throws IOException {
        var jars = Path.of(arguments[0]);
        var directory = Path.of(arguments[1]);
        // An archive is compressed as a whole, which saves a quarter if its files are not. An image is not compressed.
        boolean compress = switch (arguments[2]) {
            case "archive" -> false;
            case "image" -> true;
            default -> throw new IllegalArgumentException("archive or image expected, got " + arguments[2]);
        };
        var lib = Files.createDirectories(directory.resolve("lib"));
        List<Path> all;
        try (var found = Files.list(jars)) {
            all = found.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
        }
        for (var jar : all) {
            copy(jar, lib.resolve(jar.getFileName()), compress);
        }
        var options = new ArrayList<>(List.of("--add-modules", MODULES, "--strip-java-debug-attributes",
                "--no-header-files", "--no-man-pages", "--output", directory.resolve("runtime").toString(),
                // Its classes differ from one run to the next.
                "--disable-plugin", "generate-jli-classes"));
        if (compress) {
            options.addAll(List.of("--compress", "zip-9"));
        }
        int exit = ToolProvider.findFirst("jlink").orElseThrow().run(System.out, System.err,
                options.toArray(String[]::new));
        System.exit(exit);
    }

    private static void copy(Path from, Path to, boolean compress) throws IOException {
        try (var in = new ZipFile(from.toFile()); var out = new ZipOutputStream(Files.newOutputStream(to))) {
            for (var entry : Collections.list(in.entries())) {
                if (!entry.isDirectory() && !isForeign(entry.getName())) {
                    write(out, entry.getName(), in.getInputStream(entry).readAllBytes(), compress);
                }
            }
        }
    }

    private static void write(ZipOutputStream out, String name, byte[] content, boolean compress) throws IOException {
        var entry = new ZipEntry(name);
        entry.setTime(TIME);
        if (!compress) {
            var crc = new CRC32();
            crc.update(content);
            entry.setMethod(ZipEntry.STORED);
            entry.setSize(content.length);
            entry.setCrc(crc.getValue());
        }
        out.putNextEntry(entry);
        out.write(content);
        out.closeEntry();
    }

    /** The directories and names that rocksdbjni, zstd-jni, snappy-java and lz4-java use for Linux. */
    private static boolean isForeign(String name) {
        var own = System.getProperty("os.arch").equals("aarch64")
                ? List.of("linux-aarch64.so", "linux/aarch64/", "Linux/aarch64/")
                : List.of("linux64.so", "linux/amd64/", "Linux/x86_64/");
        return name.matches(".*\\.(so|dll|dylib|jnilib|a)") && own.stream().noneMatch(name::contains);
    }
}
