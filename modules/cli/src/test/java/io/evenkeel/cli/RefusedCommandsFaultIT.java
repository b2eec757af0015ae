package io.evenkeel.cli;

import io.evenkeel.testkit.kafka.SecuredKafka;
import io.evenkeel.testkit.kafka.SecuredListener;
import io.evenkeel.testkit.process.LabProcesses;
import io.evenkeel.testkit.process.ServerCertificate;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Each command that needs Kafka says why Kafka refuses it. */
@Tag("long")
@Tag("commands")
final class RefusedCommandsFaultIT {

    /** What is wrong, and how a command says it. */
    enum Cause {
        PASSWORD("Kafka rejects the credentials"),
        CERTIFICATE("The TLS handshake with Kafka failed"),
        ACL("evenkeel kafka acls");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    @TempDir
    static Path directory;

    private static LabProcesses processes;
    private static SecuredKafka kafka;
    private static ServerCertificate another;

    @BeforeAll
    static void start() throws Exception {
        processes = LabProcesses.over(directory.resolve("kafka"));
        kafka = new SecuredKafka(processes, 1);
        kafka.users().setPassword("ann", "secret");
        another = new ServerCertificate(directory.resolve("another"));
    }

    @AfterAll
    static void stop() {
        kafka.close();
        processes.close();
    }

    /** The first example of each command that a person types and that needs Kafka. */
    private static List<List<String>> commands() {
        return Stream
                .of(CommandGroup.LOOK.commands(), CommandGroup.DECIDE.commands(), CommandGroup.STOP.commands(),
                        List.of("alerts acknowledge", "alerts silence", "target retire", "config publish", "doctor",
                                "kafka topics"))
                .flatMap(List::stream)
                // It needs its clusters first.
                .filter(name -> !name.equals("compare"))
                .map(RefusedCommandsFaultIT::command)
                .map(command -> HelpLayout.examples(command.getCommandSpec()).getFirst())
                .map(example -> PrintedCommands.words(PrintedCommands.in(example).findFirst().orElseThrow()))
                .toList();
    }

    private static CommandLine command(String name) {
        var command = Evenkeel.commandLine();
        for (String word : PrintedCommands.words(name)) {
            command = Objects.requireNonNull(command.getSubcommands().get(word), name);
        }
        return command;
    }

    private static String configuration(Cause cause) throws Exception {
        return Files.writeString(directory.resolve(cause + ".yaml"), """
                kafka:
                  bootstrapServers: %s
                  properties: {%s}
                schemaRegistry: {url: "http://127.0.0.1:1"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["http://127.0.0.1:1"]}, {id: standby, seeds: ["http://127.0.0.1:2"]}]
                services:
                  - name: search
                    primary: primary
                    standby: standby
                    dns: {strategy: health-check, healthCheckId: ID, hostedZoneId: ID, recordName: search.example.com}
                    indices: [{name: products, syncedBy: queue}, {name: orders, syncedBy: replication}]
                """.formatted(kafka.listener().bootstrapServers(),
                SecuredListener.properties(kafka.listener()
                        .clientSettings("ann", cause == Cause.PASSWORD ? "wrong" : "secret",
                                cause == Cause.CERTIFICATE ? another.pem() : kafka.listener().certificate()))))
                .toString();
    }

    @ParameterizedTest
    @EnumSource
    void eachCommandNamesTheCause(Cause cause) throws Exception {
        String configuration = configuration(cause);
        var all = new SoftAssertions();
        for (var command : commands()) {
            var words = new ArrayList<>(command);
            words.replaceAll(word -> word.endsWith(".yaml") ? configuration : word);
            if (!words.contains("--config")) {
                words.addAll(List.of("--config", configuration));
            }
            var printed = new StringWriter();
            var out = new PrintWriter(printed, true);
            int code = Evenkeel.commandLine().setOut(out).setErr(out).execute(words.toArray(String[]::new));
            all.assertThat(code).as(command.toString()).isEqualTo(1);
            all.assertThat(printed.toString())
                    .as(command.toString())
                    .contains(cause.text)
                    .doesNotContain("Kafka does not respond");
        }
        all.assertAll();
    }
}
