package io.evenkeel.server.doctor;

import io.evenkeel.core.remedy.CommandLine;
import io.evenkeel.core.remedy.Remedy;
import io.evenkeel.core.text.Plural;
import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.acl.AclCheck;
import io.evenkeel.events.acl.RequiredAcls;
import io.evenkeel.events.acl.Role;
import io.evenkeel.events.kafka.KafkaFailures;
import io.evenkeel.events.kafka.TopicProblem;
import io.evenkeel.events.kafka.TopicReview;
import io.evenkeel.events.registry.RegistryClient;
import io.evenkeel.events.registry.RegistrySettings;
import io.evenkeel.events.registry.RegistryUnavailableException;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.server.config.EvenkeelConfig;
import io.evenkeel.server.config.SecretCheck;
import io.evenkeel.topology.run.Changelogs;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** Checks the brokers, topics, ACLs, signing keys and schema registry of a distributed installation. */
record KafkaChecks(EvenkeelConfig config, Topics topics, KafkaAccess kafka) {

    List<Finding> brokers() throws InterruptedException {
        var findings = new ArrayList<>(new MskChecks(config.kafka().clientSettings(), System.getenv()).problems());
        try (var admin = kafka.openAdmin()) {
            int brokers = admin.describeCluster().nodes().get().size();
            findings.add(Finding.OK);
            findings.add(Finding
                    .warning("Kafka has " + Plural.of(brokers, "broker") + ": the failure of one can stop Evenkeel",
                            "run at least three brokers in three zones")
                    .when(brokers < 3));
            findings.addAll(topics(admin, brokers));
            findings.add(acls(admin));
        } catch (KafkaException | ExecutionException failed) {
            findings.add(Finding.failed(KafkaFailures.text(failed), "correct 'kafka' in the configuration"));
        }
        return findings;
    }

    private List<Finding> topics(Admin admin, int brokers) throws InterruptedException {
        var all = Changelogs.withTopics(topics);
        try {
            var problems = TopicReview.of(admin, all);
            var settings = all.stream().map(TopicSpec::name).sorted().map(name -> finding(name, problems.get(name)));
            return Stream.concat(settings, Stream.of(compaction(admin), brokers < 3 ? Finding.OK : durability(admin)))
                    .toList();
        } catch (AuthorizationException refused) {
            return List.of(Finding.skipped("settings of topics: " + KafkaFailures.text(refused)));
        }
    }

    private Finding compaction(Admin admin) throws InterruptedException {
        var late = TopicReview.compactedLate(admin, Changelogs.of(topics));
        return Finding.warning(
                "Kafka compacts " + Finding.list(late, 2) + " late, so a restart or a takeover of run can take minutes",
                "set their segment.ms to " + Topics.SHORT_SEGMENT + ", or at most " + Topics.LONGEST_SHORT_SEGMENT
                        + ". MSK's Express brokers do not allow that: use Standard brokers")
                .when(!late.isEmpty());
    }

    private Finding durability(Admin admin) throws InterruptedException {
        var all =
                Stream.concat(Changelogs.withTopics(topics).stream(), config.writes().topics(topics).stream()).toList();
        var fragile = TopicReview.acknowledgedByOne(admin, all);
        return Finding
                .warning("the loss of one broker can lose acknowledged records of " + Finding.list(fragile, 2),
                        "give these topics three replicas, and min.insync.replicas=2")
                .when(!fragile.isEmpty());
    }

    private static Finding finding(String topic, @Nullable TopicProblem problem) {
        if (problem == null) {
            return Finding.OK;
        }
        String list = CommandLine.of(new Remedy.ListTopics());
        return problem instanceof TopicProblem.Missing
                ? Finding.failed("topic " + topic + " is missing", "evenkeel run, or create it: see " + list)
                : Finding.failed("topic " + topic + " " + problem.describe(), list);
    }

    /** Checks the ACLs of the operator who runs this command. The processes check their own. */
    private Finding acls(Admin admin) throws InterruptedException {
        var missing = new AclCheck(admin, topics.all().stream().map(TopicSpec::name).toList(),
                List.of(topics.decisionGroup())).missing(RequiredAcls.of(Role.OPERATOR, topics));
        return missing.isEmpty()
                ? Finding.OK
                : Finding.warning("you lack Kafka ACLs that some commands need",
                        "evenkeel kafka acls --role operator --principal User:NAME");
    }

    /**
     * Checks the signing keys. Missing keys are only a warning, because on a Kafka without ACLs any client can also
     * publish operator commands.
     */
    List<Finding> signatures() {
        return config.signingKeys().run().isPresent()
                ? Finding.of(SecretCheck.ofSigningKeys(config))
                : List.of(Finding.warning(
                        "votes are not protected: one agent can vote as every vantage, and so cause a failover",
                        "set kafka.signingKey, " + (config.standalone().isPresent() ? "standalone.signingKey, " : "")
                                + "and a signingKey for each of the vantages"));
    }

    List<Finding> registry() {
        try (var registry = new RegistryClient(RegistrySettings.of(config.registry().settings()))) {
            new SchemaRegistration(registry, topics, false).check();
            return List.of(Finding.OK);
        } catch (RegistryUnavailableException failed) {
            return List.of(Finding.failed(String.valueOf(failed.getMessage()),
                    "correct 'schemaRegistry' in the configuration"));
        } catch (SerializationException missing) {
            return List.of(Finding.failed(String.valueOf(missing.getMessage()),
                    "start " + (config.standalone().isPresent() ? "'evenkeel standalone'" : "one 'evenkeel run'")
                            + " with schemaRegistry.autoRegister: true"));
        }
    }
}
