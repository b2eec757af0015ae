package io.evenkeel.events.registry;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;

/**
 * A client of a Confluent-compatible schema registry. It remembers every answer, so a running process does not depend
 * on the registry. Ids change only if the registry is rebuilt: see {@link #watchIds}. For many threads.
 *
 * <p>
 * Every method throws {@link RegistryUnavailableException} when no registry answers, and
 * {@link RegistryAnswerException} when the answer is an error.
 */
public final class RegistryClient implements AutoCloseable {

    /** The settings key under which serializers get a client to share. */
    public static final String SHARED = "evenkeel.registry.client";

    /** Confluent's codes for an unknown subject and an unknown schema. */
    private static final Set<Integer> MISSING = Set.of(40401, 40403);

    private static final Duration CHECK_IDS_EVERY = Duration.ofSeconds(20);

    private record SubjectSchema(String subject, Schema schema) {}

    private final RegistryHttp http;
    private final Map<Integer, Schema> byId = new ConcurrentHashMap<>();
    private final Map<SubjectSchema, Integer> ids = new ConcurrentHashMap<>();

    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("schema-ids").factory());
    private volatile boolean rebuilt;

    public RegistryClient(RegistrySettings settings) {
        this.http = new RegistryHttp(settings);
    }

    public static RegistryClient of(Map<String, ?> settings) {
        return new RegistryClient(RegistrySettings.of(settings));
    }

    /**
     * From now on, forgets all ids when the registry has other ones. Otherwise this process would write records that no
     * other one can read.
     *
     * @param registers whether a schema that the registry has lost is registered again. If not, its old id stays in use
     */
    public void watchIds(boolean registers) {
        var _ = clock.scheduleWithFixedDelay(() -> checkIds(registers), CHECK_IDS_EVERY.toMillis(),
                CHECK_IDS_EVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether the ids have changed since this client was made. */
    public boolean wasRebuilt() {
        return rebuilt;
    }

    private void checkIds(boolean registers) {
        try {
            if (ids.entrySet().stream().anyMatch(known -> hasChanged(known.getKey(), known.getValue(), registers))) {
                ids.clear();
                byId.clear();
                rebuilt = true;
            }
        } catch (RegistryUnavailableException _) {
            // The known ids stay in use.
        }
    }

    private boolean hasChanged(SubjectSchema key, int id, boolean registers) {
        try {
            return ask(key, "") != id;
        } catch (RegistryAnswerException e) {
            return registers && MISSING.contains(e.code());
        }
    }

    /** Returns if a registry answers at all. */
    public void ping() {
        try {
            http.get("schemas/types");
        } catch (RegistryAnswerException _) {
            // Not every registry has this resource.
        }
    }

    public Schema schemaById(int id) {
        Schema known = byId.get(id);
        if (known != null) {
            return known;
        }
        var schema = parsed(http.get("schemas/ids/" + id).path("schema").asText(), id);
        byId.put(id, schema);
        return schema;
    }

    /** The id of a schema that is registered under the subject. */
    public int lookup(String subject, Schema schema) {
        return id(subject, schema, "");
    }

    boolean isRegistered(String subject, Schema schema) {
        try {
            lookup(subject, schema);
            return true;
        } catch (RegistryAnswerException e) {
            if (MISSING.contains(e.code())) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Registers a schema under the subject unless it is there already, and returns its id. It asks first, because a
     * registry may be read-only once it has everything.
     */
    public int register(String subject, Schema schema) {
        return id(subject, schema, isRegistered(subject, schema) ? "" : "/versions");
    }

    /** Sets which new versions a subject accepts, such as {@code FULL_TRANSITIVE}. */
    public void setCompatibility(String subject, String level) {
        http.send("PUT", "config/" + RegistryHttp.escaped(subject), Map.of("compatibility", level));
    }

    private int id(String subject, Schema schema, String resource) {
        var key = new SubjectSchema(subject, schema);
        Integer known = ids.get(key);
        if (known != null) {
            return known;
        }
        int id = ask(key, resource);
        ids.put(key, id);
        byId.putIfAbsent(id, published(schema));
        return id;
    }

    private int ask(SubjectSchema key, String resource) {
        String path = "subjects/" + RegistryHttp.escaped(key.subject()) + resource;
        return http.send("POST", path, Map.of("schemaType", "AVRO", "schema", published(key.schema()).toString()))
                .path("id")
                .asInt();
    }

    /**
     * A schema without {@code avro.java.string}, which the code generator adds for itself. Confluent's serializer
     * removes it too, with {@code avro.remove.java.properties=true}.
     */
    static Schema published(Schema schema) {
        return new Schema.Parser().parse(schema.toString()
                .replace("{\"type\":\"string\",\"avro.java.string\":\"String\"}", "\"string\"")
                .replace(",\"avro.java.string\":\"String\"", ""));
    }

    private static Schema parsed(String text, int id) {
        try {
            return new Schema.Parser().parse(text);
        } catch (AvroRuntimeException e) {
            throw new RegistryAnswerException(0,
                    "schema " + id + " of the registry is no Avro schema: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        http.close();
    }
}
