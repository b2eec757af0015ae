package io.evenkeel.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.testkit.process.ChildProcess;
import io.evenkeel.testkit.process.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** The application in src/test/spring-boot with the recipe from the docs, in its own process. Needs .ci/install.sh. */
final class SpringBootShop implements AutoCloseable {
    private final int port = FreePorts.find();
    final String url = "http://127.0.0.1:" + port;
    private final ChildProcess process;

    SpringBootShop(TwoClusters clusters, int bootVersion) throws Exception {
        var classes = Files.createDirectory(clusters.processes.directory().resolve("spring-boot-" + bootVersion));
        var libraries =
                Path.of(System.getProperty("user.home"), ".cache/evenkeel", classes.getFileName() + ".classpath");
        var client = Path.of(FailoverClient.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        String classPath =
                String.join(File.pathSeparator, classes.toString(), client.toString(), Files.readString(libraries));
        var recipe = Files.writeString(classes.resolve("Recipe.java"), "package shop;" + recipe(bootVersion));
        var errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, errors, errors, "--release", "17", "-proc:none", "-cp", classPath, "-d", classes.toString(),
                        recipe.toString(), "src/test/spring-boot/Shop.java");
        assertThat(exitCode).as(errors.toString()).isZero();
        process = clusters.start(Map.of("SEARCH_URL", clusters.url), System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, "shop.Shop",
                "--server.address=127.0.0.1", "--server.port=" + port,
                "--management.endpoint.health.show-details=always", "--management.health.diskspace.enabled=false",
                "--management.endpoints.web.exposure.include=health,metrics");
        await().atMost(TwoClusters.LIMIT)
                .until(() -> !process.isAlive() || Files.readString(process.log()).contains("Started Shop"));
        assertThat(process.isAlive()).as(Files.readString(process.log())).isTrue();
    }

    private static String recipe(int bootVersion) throws Exception {
        String page = Files.readString(TwoClusters.ROOT.resolve("docs/start/applications.md"));
        String section = page.substring(page.indexOf("### Spring Boot"));
        String code =
                Pattern.compile("(?s)```java\n(.*?)```").matcher(section).results().findFirst().orElseThrow().group(1);
        return bootVersion == 3 ? code.replaceAll("import .*; // Boot 3.5: (.*)", "import $1;") : code;
    }

    @Override
    public void close() {
        process.kill9();
    }
}
