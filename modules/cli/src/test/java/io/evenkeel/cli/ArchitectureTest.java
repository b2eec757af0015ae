package io.evenkeel.cli;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.evenkeel.admin.log.EventLog;
import io.evenkeel.admin.log.KafkaEventLog;
import io.evenkeel.admin.log.TopicTable;
import io.evenkeel.core.operator.OperatorCommand;
import io.evenkeel.core.operator.OperatorOverride;
import io.evenkeel.core.operator.Subjects;
import io.evenkeel.core.simulator.Simulation;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaClients;
import io.evenkeel.events.kafka.KafkaOperatorLog;
import io.evenkeel.events.kafka.OperatorLog;
import io.evenkeel.events.kafka.TopicReader;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;

/** The rules of docs/understand/architecture.md that Maven can't enforce. */
@AnalyzeClasses(packages = "io.evenkeel", importOptions = ArchitectureTest.Product.class)
class ArchitectureTest {

    /** Leaves out the tests of all modules, and their tools. */
    static final class Product implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.matches(Pattern.compile(".*(/test-classes/|-tests\\.jar|/io/evenkeel/testkit/).*"));
        }
    }

    @ArchTest
    static final ArchRule RULES_AND_TOPOLOGIES_READ_NO_CLOCK = noClasses().that()
            .resideInAnyPackage("io.evenkeel.core..", "io.evenkeel.topology..")
            .and()
            .haveNameNotMatching(".*(TickWriter|DecodeProcessor|EarlyCommits).*")
            .should()
            .callMethod(java.time.Instant.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .because("time comes as records, so that a backlog and a replay give the same answers");

    @ArchTest
    static final ArchRule NO_SPECIAL_TIME_STANDS_FOR_A_CASE = noClasses().should()
            .accessField(java.time.Instant.class, "EPOCH")
            .orShould()
            .accessField(java.time.Instant.class, "MIN")
            .orShould()
            .accessField(java.time.Instant.class, "MAX")
            .because("the compiler cannot see a forgotten case: use a sealed type, @Nullable or Optional");

    @ArchTest
    static final ArchRule RULES_ARE_NOT_PUNCTUATED = noClasses().that()
            .resideInAPackage("io.evenkeel.topology..")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.apache.kafka.streams.processor.Punctuator")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.apache.kafka.streams.processor.PunctuationType");

    @ArchTest
    static final ArchRule CORE_IS_PURE = classes().that()
            .resideInAPackage("io.evenkeel.core..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.evenkeel.core..", "java.lang..", "java.time..", "java.util..", "java.nio",
                    "java.nio.charset", "org.jspecify..", "com.google.re2j..");

    @ArchTest
    static final ArchRule ELASTICSEARCH_NEEDS_NO_KAFKA = noClasses().that()
            .resideInAPackage("io.evenkeel.elasticsearch..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.kafka..", "io.evenkeel.events..");

    @ArchTest
    static final ArchRule REPLICATION_DOES_NOT_USE_THE_QUEUE = noClasses().that()
            .resideInAPackage("io.evenkeel.replication..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.evenkeel.writer..");

    @ArchTest
    static final ArchRule AWS_STAYS_IN_ITS_ADAPTERS = noClasses().that()
            .resideOutsideOfPackages("io.evenkeel.actions.aws..", "io.evenkeel.channels.aws..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("software.amazon..");

    /** The embedded broker opens sockets only to find free ports for Kafka. */
    @ArchTest
    static final ArchRule ONLY_THE_WEB_SERVER_LISTENS = noClasses().that()
            .resideOutsideOfPackage("io.evenkeel.http..")
            .and()
            .doNotHaveSimpleName("EmbeddedBroker")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "(org\\.eclipse\\.jetty|com\\.sun\\.net\\.httpserver|io\\.prometheus\\..*\\.httpserver)\\..*"
                            + "|.*(ServerSocket|ServerBootstrap|ListeningIOReactor).*")
            .because("each port needs the limits of WebServer, and a place in ExhaustionTest");

    @ArchTest
    static final ArchRule AVRO_STAYS_IN_EVENTS = noClasses().that()
            .resideOutsideOfPackages("io.evenkeel.events..", "io.evenkeel.embedded.registry..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.avro..");

    @ArchTest
    static final ArchRule THE_DASHBOARD_KNOWS_NO_PART_OF_THE_PIPELINE = noClasses().that()
            .resideInAPackage("io.evenkeel.dashboard..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.evenkeel.probe..", "io.evenkeel.topology..", "io.evenkeel.actions..",
                    "io.evenkeel.channels..", "io.evenkeel.server..", "io.evenkeel.cli..");

    @ArchTest
    static final ArchRule USER_INTERFACES_READ_THROUGH_ADMIN = noClasses().that()
            .resideInAnyPackage("io.evenkeel.cli..", "io.evenkeel.server..", "io.evenkeel.dashboard..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka.clients.consumer..")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(TopicReader.class, KafkaClients.class, EventLog.class, KafkaEventLog.class, TopicTable.class)
            .because("commands and the API must give the same answers: use FleetView or History");

    @ArchTest
    static final ArchRule USER_INTERFACES_ACT_THROUGH_ADMIN = noClasses().that()
            .resideInAnyPackage("io.evenkeel.cli..", "io.evenkeel.server..", "io.evenkeel.dashboard..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(OperatorLog.class, KafkaOperatorLog.class, OperatorCommand.class, Subjects.class)
            .orShould()
            .callConstructorWhere(target(owner(type(OperatorOverride.Terms.class))))
            .because("commands and the API must accept the same input: use OperatorActions");

    @ArchTest
    static final ArchRule OPERATOR_COMMANDS_AND_THE_API_PUBLISH_NOTHING_THEMSELVES = noClasses().that()
            .resideInAnyPackage("io.evenkeel.cli.operator..", "io.evenkeel.dashboard..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(EventPublisher.class, Topics.class);

    @ArchTest
    static final ArchRule THE_API_ASKS_THROUGH_PORTS = noClasses().that()
            .resideInAPackage("io.evenkeel.dashboard.api..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka..")
            .orShould()
            .dependOnClassesThat()
            .haveSimpleNameStartingWith("Kafka");

    @ArchTest
    static final ArchRule METRICS_STAY_AT_THE_EDGES = noClasses().that()
            .resideOutsideOfPackages("io.evenkeel.topology.metrics..", "io.evenkeel.topology.run..",
                    "io.evenkeel.server.writer..", "io.evenkeel.server.run..", "io.evenkeel.server.agent..",
                    "io.evenkeel.cli.agent..", "io.evenkeel.server.process..", "io.evenkeel.client..",
                    "io.evenkeel.drills.load..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    /** A seed must give the same history anywhere. Its tests may use what they need. */
    @ArchTest
    static void theSimulatorIsPure(JavaClasses product) {
        Assertions.assertThat(product.contain(Simulation.class)).isFalse();
        classes().that()
                .haveNameNotMatching(".*Test(\\$.*)?")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("io.evenkeel.core..", "java.lang..", "java.time..", "java.util..", "org.jspecify..")
                .check(new ClassFileImporter().importPackagesOf(Simulation.class));
    }

    @ArchTest
    static void packagesAreFreeOfCycles(JavaClasses classes) {
        slices().matching("io.evenkeel.(*).(**)").should().beFreeOfCycles().check(classes);
        Assertions.assertThat(classes).isNotEmpty();
    }
}
