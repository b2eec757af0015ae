package io.evenkeel.events.registry;

import io.evenkeel.events.TopicSpec;
import io.evenkeel.events.Topics;
import io.evenkeel.events.avro.ActionOutcome;
import io.evenkeel.events.avro.ActionRequest;
import io.evenkeel.events.avro.ActionVerdict;
import io.evenkeel.events.avro.Alert;
import io.evenkeel.events.avro.ClusterFacts;
import io.evenkeel.events.avro.ClusterStatus;
import io.evenkeel.events.avro.ClusterTransition;
import io.evenkeel.events.avro.DataComparison;
import io.evenkeel.events.avro.DefinitionReading;
import io.evenkeel.events.avro.Delivery;
import io.evenkeel.events.avro.DrillRun;
import io.evenkeel.events.avro.FailoverTransition;
import io.evenkeel.events.avro.FallbackAliasReading;
import io.evenkeel.events.avro.HealthProgress;
import io.evenkeel.events.avro.NodeStatus;
import io.evenkeel.events.avro.NodeTransition;
import io.evenkeel.events.avro.Notification;
import io.evenkeel.events.avro.OperationProgress;
import io.evenkeel.events.avro.Policy;
import io.evenkeel.events.avro.ProbeResult;
import io.evenkeel.events.avro.ProblemReported;
import io.evenkeel.events.avro.QueueReading;
import io.evenkeel.events.avro.ReplicationReading;
import io.evenkeel.events.avro.ServiceStatus;
import io.evenkeel.events.avro.Stop;
import io.evenkeel.events.avro.Target;
import io.evenkeel.events.avro.Tick;
import io.evenkeel.events.avro.TrafficCheck;
import io.evenkeel.events.avro.VantageTransition;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.avro.Schema;
import org.apache.kafka.common.errors.SerializationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies at startup that the registry has all schemas, optionally registers them, and caches their IDs. After that,
 * the process no longer depends on the registry.
 */
public final class SchemaRegistration {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaRegistration.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final RegistryClient registry;
    private final Topics topics;
    private final boolean register;

    /**
     * Creates a registration for Evenkeel's topics.
     *
     * @param register whether to register missing schemas and set their compatibility ({@code auto.register.schemas})
     */
    public SchemaRegistration(RegistryClient registry, Topics topics, boolean register) {
        this.registry = registry;
        this.topics = topics;
        this.register = register;
    }

    /**
     * Waits indefinitely until the registry has the schemas of these topics.
     *
     * @param progress receives the reason each time a schema is missing or the registry does not respond
     */
    public void ensure(Collection<TopicSpec<?>> used, Consumer<String> progress) throws InterruptedException {
        for (var entry : schemasByTopic().entrySet()) {
            if (used.contains(entry.getKey())) {
                for (Schema schema : entry.getValue()) {
                    ensure(entry.getKey(), schema, progress);
                }
            }
        }
    }

    /**
     * Checks once that all schemas are registered.
     *
     * @throws RegistryUnavailableException if the registry does not respond or rejects the credentials
     * @throws SerializationException if a schema is missing
     */
    public void check() {
        schemasByTopic().forEach((topic, schemas) -> schemas.forEach(schema -> {
            try {
                registry.lookup(subject(topic, schema), schema);
            } catch (RegistryErrorException e) {
                throw new SerializationException(
                        "schema " + schema.getFullName() + " is not registered: " + e.getMessage(), e);
            }
        }));
    }

    /** Returns the names of all schema registry subjects that Evenkeel's topics use. */
    public List<String> subjects() {
        return schemasByTopic().entrySet()
                .stream()
                .flatMap(entry -> entry.getValue().stream().map(schema -> subject(entry.getKey(), schema)))
                .toList();
    }

    /** The complete schema of each subject, as Evenkeel looks it up. */
    public SortedMap<String, String> schemas() {
        var texts = new TreeMap<String, String>();
        schemasByTopic().forEach((topic, schemas) -> schemas
                .forEach(schema -> texts.put(subject(topic, schema), RegistryClient.published(schema).toString())));
        return texts;
    }

    private static String subject(TopicSpec<?> topic, Schema schema) {
        return SubjectNames.of(topic.name()).subject(topic.name(), schema.getFullName());
    }

    private void ensure(TopicSpec<?> topic, Schema schema, Consumer<String> progress) throws InterruptedException {
        String subject = subject(topic, schema);
        while (true) {
            try {
                if (!register) {
                    registry.lookup(subject, schema);
                } else if (!registry.isRegistered(subject, schema)) {
                    registry.register(subject, schema);
                    setCompatibility(subject, compatibility(topic));
                }
                return;
            } catch (RegistryUnavailableException e) {
                progress.accept("waiting for the schema registry: " + e.getMessage());
            } catch (RegistryErrorException e) {
                progress.accept("waiting for schema " + schema.getFullName() + " under subject " + subject + ": "
                        + e.getMessage()
                        + (register ? "" : ". Register it, or set schemaRegistry.autoRegister to true"));
            }
            Thread.sleep(PAUSE);
        }
    }

    /**
     * Sets the compatibility level, which guards against incompatible future versions. A failure is only logged,
     * because nothing depends on the level yet and many users lack the permission to set it.
     */
    private void setCompatibility(String subject, String level) {
        try {
            registry.setCompatibility(subject, level);
        } catch (RegistryUnavailableException | RegistryErrorException refused) {
            LOG.atWarn()
                    .addKeyValue("subject", subject)
                    .addKeyValue("compatibility", level)
                    .addKeyValue("error", refused.getMessage())
                    .log("schema is registered, but its compatibility was not set");
        }
    }

    private String compatibility(TopicSpec<?> topic) {
        return topic.equals(topics.probeResults()) ? "BACKWARD_TRANSITIVE" : "FULL_TRANSITIVE";
    }

    private Map<TopicSpec<?>, List<Schema>> schemasByTopic() {
        var schemas = new LinkedHashMap<TopicSpec<?>, List<Schema>>();
        schemas.put(topics.probeResults(), List.of(ProbeResult.SCHEMA$, Tick.SCHEMA$));
        schemas.put(topics.targets(), List.of(Target.SCHEMA$));
        schemas.put(topics.policies(), List.of(Policy.SCHEMA$));
        schemas.put(topics.nodeTransitions(), List.of(NodeTransition.SCHEMA$));
        schemas.put(topics.clusterTransitions(), List.of(ClusterTransition.SCHEMA$));
        schemas.put(topics.nodeStates(), List.of(NodeStatus.SCHEMA$));
        schemas.put(topics.clusterStates(), List.of(ClusterStatus.SCHEMA$));
        schemas.put(topics.clusterHistory(), List.of(ClusterStatus.SCHEMA$));
        schemas.put(topics.vantageTransitions(), List.of(VantageTransition.SCHEMA$));
        schemas.put(topics.healthProgress(), List.of(HealthProgress.SCHEMA$));
        schemas.put(topics.failoverTransitions(), List.of(FailoverTransition.SCHEMA$));
        schemas.put(topics.serviceStates(), List.of(ServiceStatus.SCHEMA$));
        schemas.put(topics.decisionInputs(),
                List.of(NodeTransition.SCHEMA$, ClusterTransition.SCHEMA$, VantageTransition.SCHEMA$,
                        FailoverTransition.SCHEMA$, TrafficCheck.SCHEMA$, ActionOutcome.SCHEMA$, Target.SCHEMA$,
                        ClusterFacts.SCHEMA$, DataComparison.SCHEMA$, QueueReading.SCHEMA$, DefinitionReading.SCHEMA$,
                        ReplicationReading.SCHEMA$, FallbackAliasReading.SCHEMA$, HealthProgress.SCHEMA$,
                        Tick.SCHEMA$));
        schemas.put(topics.decisions(), List.of(ActionVerdict.SCHEMA$, OperationProgress.SCHEMA$, Stop.SCHEMA$));
        schemas.put(topics.actionRequests(), List.of(ActionRequest.SCHEMA$));
        schemas.put(topics.actionOutcomes(), List.of(ActionOutcome.SCHEMA$));
        schemas.put(topics.problems(), List.of(ProblemReported.SCHEMA$));
        schemas.put(topics.drills(), List.of(DrillRun.SCHEMA$));
        schemas.put(topics.alerts(), List.of(Alert.SCHEMA$));
        schemas.put(topics.notifications(), List.of(Notification.SCHEMA$));
        schemas.put(topics.alertDeliveries(), List.of(Delivery.SCHEMA$));
        schemas.put(topics.clusterFacts(), List.of(ClusterFacts.SCHEMA$));
        schemas.put(topics.dataComparisons(), List.of(DataComparison.SCHEMA$));
        return schemas;
    }
}
