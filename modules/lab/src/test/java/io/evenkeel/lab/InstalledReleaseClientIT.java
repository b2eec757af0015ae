package io.evenkeel.lab;

import static io.evenkeel.lab.StandaloneSite.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.evenkeel.core.alert.AlertName;
import io.evenkeel.core.text.Product;
import io.evenkeel.testkit.elasticsearch.Indices;
import io.evenkeel.testkit.process.ChildCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Installs the files of {@code .ci/release} outside the checkout, with the lines of the docs, and runs the quick starts
 * through a failover. The lines with a git URL install the last commit of this checkout.
 */
@Tag("long")
@Tag("installed")
final class InstalledReleaseClientIT {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Path PAGE = ROOT.resolve("docs/start/applications.md");
    private static final Duration WITHIN = Duration.ofMinutes(10);
    private static final String POM =
            """
                    <project>
                      <modelVersion>4.0.0</modelVersion>
                      <groupId>shop</groupId><artifactId>shop</artifactId><version>1</version>
                      <dependencies>
                        <dependency><groupId>io.evenkeel</groupId><artifactId>evenkeel-client</artifactId><version>VERSION</version></dependency>
                        <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>4.2.2</version></dependency>
                      </dependencies>
                    </project>
                    """;
    private static final String OPENSEARCH =
            """
                    import os
                    from evenkeel_client import opensearch, source_of
                    clusters = {name: os.environ[f"SEARCH_{name.upper()}_URL"] for name in ("primary", "standby")}
                    found = opensearch.connect(os.environ["SEARCH_URL"], service="shop", clusters=clusters).search(index="products")
                    print("hits from", source_of(found).cluster)
                    """;

    @AutoClose
    private StandaloneSite site;
    private Path home;
    private int scripts;

    @Test
    void theArchiveAndBothClientsWorkThroughAFailover() throws IOException {
        site = new StandaloneSite();
        site.addOwnKafka();
        site.addQueuedProducts();
        home = Files.createDirectory(site.processes.directory().resolve("home"));
        run("cp \"$RELEASE\"/* . && sha256sum -c SHA256SUMS && tar -xzf evenkeel-" + Product.VERSION + ".tar.gz");
        assertThat(run("stat -c %a \"$RELEASE\"/evenkeel* | sort -u")).isEqualToIgnoringNewLines("644");
        installJava();
        installPython();

        site.useLauncher(home.resolve("evenkeel-" + Product.VERSION + "/evenkeel"));
        site.start();
        // The first start disarms whatever was armed before it.
        site.awaitAlert(AlertName.RECORDS_LOST, _ -> true);
        site.succeed("arm shop failover --reason test");
        site.awaitProtected("primary");
        assertAllSearch("primary");
        site.primary.kill9();
        assertAllSearch("standby");
        site.approveFailover();

        assertAllSearch("standby");
        patiently().until(() -> Indices.call(site.standby.url(), "GET", "/products/_source/42", "").contains("anchor"));
    }

    /** The local repository starts empty, so it has no parent POM. */
    private void installJava() throws IOException {
        Files.writeString(home.resolve("pom.xml"), POM.replace("VERSION", Product.VERSION));
        Files.writeString(home.resolve("QuickStart.java"), block("java"));
        run("export MAVEN_OPTS=-Dmaven.repo.local=$PWD/repository; " + line("mvn ")
                + " && mvn -q org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath -Dmdep.outputFile=jars");
        run("export MAVEN_OPTS=-Dmaven.repo.local=$PWD/repository; cp -r repository/io/evenkeel/evenkeel-client from-jar; "
                + line("git clone ") + " && diff from-jar/*/*.pom repository/io/evenkeel/evenkeel-client/*/*.pom");
    }

    /** The application for OpenSearch keeps the last version of {@code elasticsearch} that accepts that engine. */
    private void installPython() throws IOException {
        Files.writeString(home.resolve("quick_start.py"), block("python"));
        Files.writeString(home.resolve("with_opensearch.py"), OPENSEARCH);
        run("python3 -m venv wheel && . wheel/bin/activate && " + line("pip install './"));
        run("python3 -m venv git && . git/bin/activate && "
                + line("pip install \"evenkeel").replace("[elasticsearch,", "[opensearch,")
                + " elasticsearch==7.13.4 && pip check");
    }

    private void assertAllSearch(String cluster) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin/java").toString();
        for (String application : List.of(java + " -cp $(<jars) QuickStart.java", "wheel/bin/python quick_start.py",
                "git/bin/python with_opensearch.py")) {
            assertThat(run(application)).contains("hits from " + cluster);
        }
    }

    private static String line(String start) throws IOException {
        return Files.readAllLines(PAGE).stream().filter(line -> line.startsWith(start)).findFirst().orElseThrow();
    }

    private static String block(String language) throws IOException {
        return Files.readString(PAGE).split("```" + language + "\n", 2)[1].split("```", 2)[0];
    }

    private String run(String script) throws IOException {
        var variables = new HashMap<>(site.variables());
        variables.putAll(Map.of("RELEASE", ROOT.resolve("target/release").toString(), "EVENKEEL_GIT_URL",
                "file://localhost" + ROOT));
        String name = "script-" + ++scripts;
        var process = site.processes.start(
                new ChildCommand(name, List.of("bash", "-ec", script), variables, home, site.processes.log(name)));
        assertThat(process.await(WITHIN)).as(script).isTrue();
        String output = Files.readString(process.log());
        assertThat(process.onExit().join()).as("%s%n%s", script, output).isZero();
        return output;
    }
}
