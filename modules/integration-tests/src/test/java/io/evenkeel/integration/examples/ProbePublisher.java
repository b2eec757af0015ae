package io.evenkeel.integration.examples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData.EnumSymbol;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;

/** An agent of your own: publishes what it saw of one node. */
public final class ProbePublisher implements AutoCloseable {

    private static final String BOOT_ID = UUID.randomUUID().toString();
    private static final String VANTAGE = "us-east-1a";
    private final String topic;
    private final Serializer<Object> avro;
    private final Mac hmac;
    private final Schema schema;
    private final KafkaProducer<String, byte[]> producer;
    private long counter;

    /**
     * @param schemas the directory {@code schemas/public} of Evenkeel's repository
     * @param avro Confluent's KafkaAvroSerializer, or Evenkeel's
     */
    public ProbePublisher(String topic, File schemas, Map<String, Object> settings, Serializer<Object> avro,
            String signingKey) throws IOException, GeneralSecurityException {
        var parser = new Schema.Parser();
        for (String type : new String[]{"ProbePurpose", "ProbeReason", "ProbeSource"}) {
            parser.parse(new File(schemas, "types/" + type + ".avsc"));
        }
        this.topic = topic;
        this.schema = parser.parse(new File(schemas, "ProbeResult.avsc"));
        this.avro = avro;
        avro.configure(settings, false);
        this.hmac = Mac.getInstance("HmacSHA256");
        hmac.init(new SecretKeySpec(signingKey.getBytes(UTF_8), "HmacSHA256"));
        this.producer = new KafkaProducer<>(settings);
    }

    /** Returns when Kafka has it. {@code reason}: NONE for a healthy node. */
    public void publish(String cluster, String node, String incarnation, String reason, long latencyMicros)
            throws ExecutionException, InterruptedException {
        var source = new GenericRecordBuilder(schema.getField("source").schema()).set("vantage", VANTAGE)
                .set("zone", "us-east-1a")
                .set("agent", "my-agent")
                .set("bootId", BOOT_ID)
                .set("counter", ++counter)
                .build();
        var result = new GenericRecordBuilder(schema).set("subject", symbol("subject", "NODE"))
                .set("cluster", cluster)
                .set("node", node)
                .set("incarnation", incarnation)
                .set("source", source)
                .set("purpose", symbol("purpose", "SCHEDULED"))
                .set("reason", symbol("reason", reason))
                .set("latencyMicros", latencyMicros)
                .set("ageAtSendMicros", 0L)
                .set("intervalMillis", 30_000L)
                .build();
        var record = new ProducerRecord<>(topic, cluster, avro.serialize(topic, result));
        record.headers()
                .add("evenkeel.vantage", VANTAGE.getBytes(UTF_8))
                .add("evenkeel.signature", HexFormat.of().formatHex(hmac.doFinal(record.value())).getBytes(UTF_8));
        producer.send(record).get();
    }

    private EnumSymbol symbol(String field, String name) {
        return new EnumSymbol(schema.getField(field).schema(), name);
    }

    @Override
    public void close() {
        producer.close();
        avro.close();
    }
}
