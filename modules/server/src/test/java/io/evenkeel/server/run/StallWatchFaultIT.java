package io.evenkeel.server.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.evenkeel.admin.AdminSession;
import io.evenkeel.channels.Channel;
import io.evenkeel.core.alert.RunProblems;
import io.evenkeel.core.delivery.Receipt;
import io.evenkeel.core.notification.Notification;
import io.evenkeel.core.notification.NotificationPolicy;
import io.evenkeel.embedded.registry.SchemaRegistry;
import io.evenkeel.events.Topics;
import io.evenkeel.events.kafka.EventPublisher;
import io.evenkeel.events.kafka.KafkaSettings;
import io.evenkeel.events.kafka.TopicBootstrap;
import io.evenkeel.events.kafka.TopicWatch;
import io.evenkeel.events.registry.SchemaRegistration;
import io.evenkeel.events.serde.EventSerdes;
import io.evenkeel.server.config.ConfigFile;
import io.evenkeel.server.process.AdminSessions;
import io.evenkeel.server.process.ProcessReadiness;
import io.evenkeel.testkit.kafka.SharedKafka;
import io.evenkeel.topology.alert.AlertTopology;
import io.evenkeel.topology.metrics.TopologyMeters;
import io.evenkeel.topology.run.Changelogs;
import io.evenkeel.topology.run.StreamsRunner;
import io.evenkeel.topology.run.StreamsSettings;
import io.evenkeel.topology.run.TickWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ALERT and its ticks on a real broker. The test is the clock of the watch, so that a minute takes a few checks. */
@Tag("long")
@Tag("modules")
final class StallWatchFaultIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private final Topics topics = new Topics(SharedKafka.topicPrefix());
    private final KafkaSettings kafka = new KafkaSettings(Map.of("bootstrap.servers", SharedKafka.bootstrapServers()));
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Notification> pages = new CopyOnWriteArrayList<>();
    private final ProcessReadiness readiness = new ProcessReadiness();
    private final AtomicBoolean exited = new AtomicBoolean();
    private final AtomicInteger starts = new AtomicInteger();
    /** Runs on the stream thread, for each record. */
    private final AtomicReference<Runnable> fault = new AtomicReference<>(() -> {});
    private ConditionFactory polling = await().atMost(LIMIT).pollInterval(Duration.ofMillis(500));
    private Duration now = Duration.ZERO;
    private SchemaRegistry registry;
    private EventSerdes serdes;
    private TopicWatch topicWatch;
    private AdminSession session;
    private StallWatch watch;

    private <T extends AutoCloseable> T opened(T part) {
        opened.push(part);
        return part;
    }

    @BeforeEach
    void start() throws InterruptedException {
        registry = opened(new SchemaRegistry(directory.resolve("registry.json")));
        registry.start();
        serdes = opened(new EventSerdes(
                Map.of("schema.registry.url", registry.url().toString(), "auto.register.schemas", "true")));
        new SchemaRegistration(serdes.registry(), topics, true).ensure(topics.all(), _ -> {});
        try (var admin = Admin.create(kafka.admin("test"))) {
            TopicBootstrap.ensure(admin, Changelogs.withTopics(topics), (short) 1);
        }
        var publisher = opened(new EventPublisher(kafka, "test", serdes.serializer()));
        topicWatch = opened(new TopicWatch(kafka, "test"));
        session = opened(AdminSessions.open(ConfigFile.parse("test.yaml", """
                kafka: {bootstrapServers: "%s", topicPrefix: %s}
                schemaRegistry: {url: "%s"}
                vantages: [{name: a, zone: a}]
                clusters: [{id: primary, seeds: ["http://127.0.0.1:1"]}]
                """.formatted(kafka.bootstrapServers(), topics.prefix(), registry.url()))));
        opened(new TickWriter(publisher, topics.ticks(), "test", Optional::empty)).start();
        Channel pager = notification -> {
            pages.add(notification);
            return new Receipt.Accepted(null);
        };
        watch = opened(new StallWatch(session.fleet()::stalls, problem -> publisher.send(topics.problems(), problem),
                new DirectPager(Map.of("pager", () -> pager), NotificationPolicy.oneRoute(), ""), readiness,
                () -> exited.set(true), UnaryOperator.identity()));
        readiness.started();
    }

    @AfterEach
    void stop() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
        SharedKafka.delete(name -> name.startsWith(topics.prefix()));
    }

    private void runAlert() {
        var topology = new AlertTopology(topics, serdes).get();
        topology.addProcessor("fault", () -> new Processor<Object, Object, Void, Void>() {
            @Override
            public void process(Record<Object, Object> record) {
                fault.get().run();
            }
        }, "read-inputs");
        var application = new Application(RunProblems.ALERT, topology);
        var settings = new StreamsSettings(topics.prefix() + "alert", directory.resolve("state").toString(), 1,
                kafka.common(), topics.deadLetters(), TopologyMeters.unread());
        watch.add(opened(new RunningApplication(application.name(), application.steadyInputs(topics), () -> {
            starts.incrementAndGet();
            return new StreamsRunner(topology, settings, error -> watch.end(application.name(), error.toString()));
        }, topicWatch)), StallWatch.PART_LIMIT);
        await().atMost(LIMIT).until(() -> !topicWatch.committed(settings.applicationId()).isEmpty());
    }

    private void check(Duration step) {
        now = now.plus(step);
        watch.check(now);
    }

    private void awaitPageAndReport(String part, String title) {
        awaitPage(part, title);
        awaitReport();
    }

    private void awaitPage(String part, String title) {
        polling.until(() -> {
            check(Duration.ofSeconds(10));
            return !pages.isEmpty();
        });
        assertThat(pages.getFirst().incident()).isEqualTo("PipelineStalled/" + part);
        assertThat(pages.getFirst().title()).contains(title);
        assertThat(readiness.reasons()).isNotEmpty();
    }

    /** Commands need the registry to read it. */
    private void awaitReport() {
        polling.until(() -> !session.fleet().obstacles().isEmpty());
    }

    private void awaitEndOfPage() {
        polling.until(() -> {
            check(Duration.ZERO);
            return readiness.reasons().isEmpty() && session.fleet().obstacles().isEmpty();
        });
        assertThat(pages).extracting(Notification::incident).containsOnly(pages.getFirst().incident());
        assertThat(pages.getLast().kind()).isEqualTo(Notification.Kind.RESOLVED);
        assertThat(exited).isFalse();
    }

    @Test
    void aThreadThatHangsInACallIsPagedAndReplaced() {
        runAlert();
        fault.set(() -> {
            fault.set(() -> {});
            try {
                new Semaphore(0).acquire();
            } catch (InterruptedException interrupted) {
                throw new InterruptException(interrupted);
            }
        });

        awaitPageAndReport("alert", "makes no progress");
        awaitEndOfPage();
        assertThat(starts).hasValue(2);
    }

    @Test
    void aThreadThatCannotBeStoppedEndsTheProcessAfterThePage() {
        var released = new Semaphore(0);
        runAlert();
        opened(() -> released.release(Integer.MAX_VALUE));
        fault.set(released::acquireUninterruptibly);

        awaitPageAndReport("alert", "makes no progress");

        assertThat(pages.getLast().title()).contains("exits");
        assertThat(exited).isTrue();
        assertThat(starts).hasValue(1);
    }

    @Test
    void aThreadThatDiesAgainAndAgainIsPagedAlthoughTheRegistryIsDown() {
        // Kafka Streams lets a replacement thread end with its exception. By default, that would end the wait too.
        polling = polling.dontCatchUncaughtExceptions();
        runAlert();
        registry.stop();
        fault.set(() -> {
            throw new KafkaException("every fetch fails");
        });

        awaitPage("alert", "makes no progress");
        registry.start();
        awaitReport();
        fault.set(() -> {});
        awaitEndOfPage();
    }

    @Test
    void anErrorOfTheJvmIsPagedBeforeTheProcessEnds() {
        runAlert();
        fault.set(() -> {
            throw new UnsatisfiedLinkError("no zstd-jni");
        });

        await().atMost(LIMIT).untilTrue(exited);
        assertThat(pages).singleElement().asString().contains("ALERT has failed", "no zstd-jni");
    }

    @Test
    void aTransactionThatBlocksTheNotificationsIsPaged() throws Exception {
        watch.add(OpenTransactions.on(topics, topicWatch), StallWatch.TRANSACTION_LIMIT);
        var settings = kafka.transactionalProducer("stuck", topics.prefix() + "stuck");
        settings.put("transaction.timeout.ms", "300000");
        var stuck = opened(new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer()));
        stuck.initTransactions();
        stuck.beginTransaction();
        stuck.send(new ProducerRecord<>(topics.notifications().name(), "text")).get();

        awaitPageAndReport("transactions", "keeps a transaction open");
        assertThat(pages.getFirst().toString()).contains("find-hanging", topics.notifications().name() + "-0");
        stuck.abortTransaction();
        awaitEndOfPage();
    }

    @Test
    void ticksThatHaveStoppedArePagedAndWrittenAgain() {
        var isBroken = new AtomicBoolean(true);
        var stopped = opened(new TickWriter(opened(new EventPublisher(kafka, "ticks", serdes.serializer())),
                topics.ticks(), "test", () -> {
                    if (isBroken.getAndSet(false)) {
                        throw new IllegalStateException("ends the schedule");
                    }
                    return Optional.empty();
                }));
        stopped.start();
        watch.add(new RunningTicks(stopped, List.copyOf(topics.ticks()), topicWatch), StallWatch.PART_LIMIT);

        awaitPageAndReport("ticks", "cannot write ticks");
        awaitEndOfPage();
    }
}
