import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Prints each record of Evenkeel's Avro topics as JSON, and waits for new ones. It needs only kafka-clients, avro, and the
 * libraries that they depend on. Run these commands in this directory:
 *
 * <pre>
 * mvn -q dependency:copy-dependencies
 * java -cp 'target/dependency/*' Subscriber.java BROKERS REGISTRY_URL TOPIC...
 * </pre>
 */
public final class Subscriber {

    /** Confluent's wire format begins with a zero byte and the id of the schema. */
    private static final int HEADER_BYTES = 5;
    private static final Map<Integer, Schema> SCHEMAS = new HashMap<>();

    public static void main(String[] arguments) throws IOException {
        // A new group reads from the beginning. The role reader allows groups that begin with "reader-".
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "isolation.level", "read_committed",
                "group.id", "reader-" + UUID.randomUUID(), "auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(arguments).subList(2, arguments.length));
            while (true) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println(record.value() == null ? "null" : decode(record.value(), arguments[1]));
                }
            }
        }
    }

    private static GenericRecord decode(byte[] value, String registry) throws IOException {
        int id = ByteBuffer.wrap(value).getInt(1);
        if (!SCHEMAS.containsKey(id)) {
            try (var response = URI.create(registry + "/schemas/ids/" + id).toURL().openStream()) {
                var json = new ObjectMapper().readTree(response);
                SCHEMAS.put(id, new Schema.Parser().parse(json.get("schema").asText()));
            }
        }
        var body = DecoderFactory.get().binaryDecoder(value, HEADER_BYTES, value.length - HEADER_BYTES, null);
        return new GenericDatumReader<GenericRecord>(SCHEMAS.get(id)).read(null, body);
    }
}
