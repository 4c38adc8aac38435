import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.SchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import org.apache.flink.avro.shaded.org.apache.avro.Schema;
import org.apache.flink.avro.shaded.org.apache.avro.SchemaBuilder;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumReader;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumWriter;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecord;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecordBuilder;
import org.apache.flink.avro.shaded.org.apache.avro.io.DecoderFactory;
import org.apache.flink.avro.shaded.org.apache.avro.io.EncoderFactory;

/** Confluent's REST client for Java, as Flink carries it. It has only Avro. The arguments and the output are those of client.py. */
public class JavaClient {

    public static void main(String[] arguments) throws Exception {
        SchemaRegistryClient client = new CachedSchemaRegistryClient(
                arguments[0], 100, Map.of("basic.auth.credentials.source", "USER_INFO", "basic.auth.user.info", arguments[1]));
        for (String record : List.of(arguments).subList(2, arguments.length)) {
            byte[] bytes = HexFormat.of().parseHex(record.substring("avro=".length()));
            Schema schema = (Schema) client.getSchemaById(ByteBuffer.wrap(bytes).getInt(1)).rawSchema();
            GenericRecord value = new GenericDatumReader<GenericRecord>(schema)
                    .read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null));
            System.out.println("read avro " + value.get("item"));
        }

        Schema order = SchemaBuilder.record("shop.Order").fields().requiredString("item").endRecord();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(ByteBuffer.allocate(5).putInt(1, client.register("avro-value", new AvroSchema(order))).array());
        new GenericDatumWriter<>(order)
                .write(new GenericRecordBuilder(order).set("item", "java").build(), EncoderFactory.get().directBinaryEncoder(bytes, null));
        System.out.println("wrote avro=" + HexFormat.of().formatHex(bytes.toByteArray()));
        administer(client, new AvroSchema(order));
    }

    /** The calls of build tools. */
    private static void administer(SchemaRegistryClient client, AvroSchema order) throws Exception {
        AvroSchema other = new AvroSchema("\"int\"");
        int id = client.register("tools", order);
        require(client.getId("tools", order) == id && client.getLatestSchemaMetadata("tools").getId() == id, "look-up");
        require(client.getAllSubjects().contains("tools") && client.getAllSubjectsById(id).contains("tools"), "subjects");
        require(client.updateCompatibility("tools", "FULL").equals(client.getCompatibility("tools")), "level");
        require(client.setMode("READWRITE", "tools").equals(client.getMode("tools")), "mode");
        require(!client.testCompatibility("tools", other) && !client.testCompatibilityVerbose("tools", other).isEmpty(), "verdict");
        try {
            client.register("tools", other);
            require(false, "refusal");
        } catch (RestClientException refusal) {
            require(refusal.getStatus() == 409, "status");
        }
        require(client.deleteSubject("tools").equals(client.deleteSubject("tools", true)), "deletes");
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new AssertionError(what);
        }
    }
}
